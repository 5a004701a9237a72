package quorum

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// observeStart sets StartingSince while a control plane that was stopped is within its time to start. The members alone
// cannot show that, because they look the same after all have crashed.
func (o *Objects) observeStart(g *Group, timeout time.Duration) {
	if !o.keepsTime() || g.First((*Member).isPoweredOn) == nil {
		return
	}
	since := o.startTime(g)
	if deadline := since.Add(timeout); !since.IsZero() && g.observedAt.Before(deadline) {
		g.startingSince = since
		g.until = sooner(g.until, deadline)
	}
}

// startTime returns the zero time unless the last status says that the control plane is stopped or starting.
func (o *Objects) startTime(g *Group) time.Time {
	if stored := o.Plane.Status.StartingSince; stored != nil {
		return stored.Time
	}
	if State(o.Plane.Status.LastQuorum()) != Stopped {
		return time.Time{}
	}
	// The start may be long past, if the controller has been down.
	since := g.observedAt
	for _, m := range g.Members {
		if m.VMIUID != "" && m.isPoweredOn() {
			since = sooner(since, m.VMI.CreationTimestamp.Time)
		}
	}
	return since
}

// isPoweredOn is false for a member on a lost node, which may have been shutting down when the node's power was cut.
func (m *Member) isPoweredOn() bool {
	isRunning := m.MayVote() && m.Phase != v1alpha1.MemberLost
	return isRunning || m.Phase == v1alpha1.MemberPending
}

// StartingSince returns when the state became [Starting], or the zero time in any other state. It persists in the status.
func (g *Group) StartingSince() time.Time {
	if g.State() != Starting {
		return time.Time{}
	}
	return g.startingSince
}
