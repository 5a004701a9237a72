package maintain

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// describeStranded names the members that would stay down during each of the drains, which has one or more nodes. That never
// blocks a drain, so a failure to find out is a warning too.
func (c runner) describeStranded(ctx context.Context, cluster *maintenance.Cluster, drains ...[]string) (warnings []string) {
	if len(cluster.Groups) == 0 {
		return nil
	}
	room, err := hosting.ReadCapacity(ctx, c.Client, c.Client)
	if err != nil {
		return []string{"it was not checked whether the members can start on other nodes: " + err.Error()}
	}
	claims := hosting.NextClaims(cluster.Groups)
	for _, nodes := range drains {
		shortages := room.Failover(nodes, claims)
		var stranded text.Groups
		for _, g := range cluster.Groups {
			for _, m := range g.Members {
				if short := shortages[capacity.Member{Plane: g.Key(), VM: m.Name}]; short.Exists() {
					stranded.Add(g.Namespace+"/"+m.Name, describeStay(m.Node, short))
				}
			}
		}
		warnings = append(warnings, stranded.Lines()...)
	}
	return warnings
}

func describeStay(node string, short capacity.Shortage) string {
	verb := "would"
	if short.Cause == capacity.Contested {
		verb = "may"
	}
	return fmt.Sprintf("the member %s stay down until %s returns, because %s", verb, node, short)
}

// describeFailover returns "" for the ordinary causes, as the alert does.
func describeFailover(p *v1alpha1.VirtualizedControlPlane) string {
	failover := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.FailoverReady)
	if failover == nil || failover.Reason != v1alpha1.ReasonRoomUsedUp {
		return ""
	}
	return text.Printable(failover.Message)
}
