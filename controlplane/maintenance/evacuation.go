package maintenance

import (
	"context"
	"errors"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// evictLeaving evicts the members that have to leave their node, but that nobody else will evict. It takes at most one
// of each control plane, because all decisions of a round rest on one observation.
func (r *memberMover) evictLeaving(ctx context.Context, drains quorum.Drains) (err error) {
	for _, g := range drains.Groups {
		m := g.First(func(m *quorum.Member) bool { return isDueToLeave(drains, g, m) })
		if m == nil {
			continue
		}
		switch failure := r.Evict(ctx, r.core, g, m); {
		case failure == nil:
			message := "evicted " + m.Name + " for the drain of " + m.Node
			hosting.RecordEvent(r.recorder, m.VMI, corev1.Event{Type: corev1.EventTypeNormal, Reason: "EvictMember", Message: message})
		case !apierrors.IsTooManyRequests(failure):
			err = errors.Join(err, r.reportFailure(ctx, m, "failed to evict "+m.Name+" for the drain of "+m.Node, failure))
		}
	}
	return err
}

func isDueToLeave(drains quorum.Drains, g *quorum.Group, m *quorum.Member) bool {
	if !m.MayVote() || m.Pod == nil || !drains.Nodes.Draining(m.Node) {
		return false
	}
	// A running drain has listed the node's pods before a latecomer started. The guard holds that drain up meanwhile.
	if hostnode.IsLatecomer(m.Pod) {
		return !isDrainBlocked(drains, m.Node)
	}
	// KubeVirt answers its drain taint with live migrations only.
	return g.Guarded && hostnode.MustEvacuate(drains.Nodes[m.Node], m.Pod) && !drains.Check(g, m).Exists()
}
