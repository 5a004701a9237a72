package maintain

import (
	"context"
	"errors"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// ErrUnsafe is the error for a [DrainCheck] that is not safe.
var ErrUnsafe = errors.New("not safe to drain now")

// Check reports the control planes on the nodes and anything that blocks draining them together.
func (c Console) Check(ctx context.Context, nodes []string) (*DrainCheck, error) {
	cluster, err := c.readCluster(ctx, nodes)
	if err != nil {
		return nil, err
	}
	affected := slices.DeleteFunc(known(cluster.Groups), func(g *quorum.Group) bool {
		return g.First(func(m *quorum.Member) bool { return slices.Contains(nodes, m.Host) }) == nil
	})
	d := &DrainCheck{Nodes: nodes, ControlPlanes: describePlanes(affected, c.probeGuard(ctx, cluster)), Blockers: known(cluster.Check(nodes, false))}
	d.Safe, d.Warnings = len(d.Blockers) == 0, known(cluster.Warnings(nodes))
	return d, nil
}

// DryRun has the API server validate and default m without storing it. It prints the nodes in order, with their members
// and what would block each now.
func (c Console) DryRun(ctx context.Context, m *v1alpha1.HostMaintenance) error {
	cluster, err := c.readCluster(ctx, nil)
	if err != nil {
		return err
	}
	nodes, err := c.create(ctx, m, cluster.Hosts, client.DryRunAll)
	if err != nil {
		return err
	}
	m.ObjectMeta = metav1.ObjectMeta{Name: m.Name} // the rest describes an object that does not exist
	active, err := c.listActive(ctx, cluster.Hosts)
	if err != nil {
		return err
	}
	c.printOrder(cluster, nodes, m.Spec.AllowDowntime)
	c.probeGuard(ctx, cluster)
	for _, other := range active {
		c.printf("warning: HostMaintenance %s is active, and only one node is under maintenance at a time: %s", other.Name, describeProgress(other.Status))
	}
	c.printLines("warning: ", cluster.Warnings(nodes))
	c.printf("HostMaintenance %s is valid and was not created (dry run)", m.Name)
	return nil
}

func (c Console) printOrder(cluster *maintenance.Cluster, nodes []string, allowDowntime bool) {
	var rows [][]string
	for _, name := range nodes {
		n := describeNode(cluster, name, allowDowntime)
		rows = append(rows, []string{name, strings.Join(n.Members, ","), strings.Join(n.Blockers, "; ")})
	}
	c.printTable("HOST\tMEMBERS\tBLOCKED BY", rows)
}
