package maintenance

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// view is the last observation of all control planes, which is costly. There may be a waiting maintenance for every node, so
// each view serves each of them once. A view that another step has read can only tell a maintenance to wait on.
type view struct {
	groups []*quorum.Group
	nodes  quorum.Nodes
	at     time.Time
	seenBy sets.Set[types.UID]
}

func (r *Reconciler) readView(ctx context.Context, now time.Time) error {
	groups, nodes, err := hosting.Groups(ctx, r.Client, now)
	if err == nil {
		r.view = view{groups: groups, nodes: nodes, at: now, seenBy: sets.New[types.UID]()}
	}
	return err
}

// serves reports whether the maintenance may try the view before it reads one of its own.
func (v view) serves(m *v1alpha1.HostMaintenance, now time.Time) bool {
	isRecent := v.seenBy != nil && now.Sub(v.at) < pollInterval
	return isRecent && !v.seenBy.Has(m.UID) && isWaiting(m)
}

// isWaiting reports whether a maintenance has yet to begin the drain of its current node. It is then reconciled again within
// pollInterval, so that it cannot miss a change.
func isWaiting(m *v1alpha1.HostMaintenance) bool {
	host := Current(m)
	if host == nil || m.Status.Phase.Ended() {
		return false
	}
	return host.Step == v1alpha1.HostQueued || host.Step == v1alpha1.HostChecking
}
