package maintain

import (
	"context"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
)

// addBarePods makes the pods that nothing would create again block their nodes, as they do in the controller. If they may
// be deleted, it names them in warnings instead. A failure is only a warning too, because the controller makes its own check.
func (c runner) addBarePods(ctx context.Context, cluster *maintenance.Cluster, nodes []string, mayDelete bool) {
	warn := func(line string) { cluster.Others.Warnings = append(cluster.Others.Warnings, line) }
	bare, err := maintenance.ReadBarePods(ctx, c.Client, c.Client, nodes)
	if err != nil {
		warn("it was not checked whether the nodes have pods that nothing would create again: " + err.Error())
		return
	}
	if !mayDelete {
		cluster.BarePods = bare
		return
	}
	for _, node := range nodes {
		if names := bare[node]; len(names) > 0 {
			warn("the drain of " + node + " deletes these pods, and nothing will create them again: " + strings.Join(names, ", "))
		}
	}
}

// describeWaits tells the user at once what the maintenance would only report when a node's turn comes, perhaps hours later.
func describeWaits(bare maintenance.BarePods, nodes []string) (lines []string) {
	for _, node := range nodes {
		if names := bare[node]; len(names) > 0 {
			lines = append(lines, node+" cannot be drained yet: "+maintenance.DescribeBarePods(names))
		}
	}
	return lines
}
