package vcp

import (
	"context"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/protection"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// planner compares the members with the spec.
type planner struct{ *scope }

// plan is the planner's result.
type plan struct {
	*rollout
	next step
	// awaitsRoom is true while it is not known whether a member would fit.
	awaitsRoom bool
}

// plan decides on the next step.
func (s planner) plan(ctx context.Context) (plan, error) {
	p, err := s.awaitRoom(ctx, plan{rollout: s.newRollout()})
	if p.awaitsRoom { // a later member must not overtake the one whose verdict is outstanding
		p.next.verb = ""
	}
	return p, err
}

// hasChange reports whether a member differs from the spec, or its restart has been requested.
func (p plan) hasChange() bool {
	return slices.ContainsFunc(p.members, func(c candidate) bool {
		comesOrGoes := !c.isControlled || c.surplus || c.deleting
		return comesOrGoes || c.oldTemplate || c.oldVMI || c.restart
	})
}

func (s planner) newRollout() *rollout {
	r := &rollout{
		group: s.Group, budget: protection.CurrentBudget(s.Scope), paused: s.Plane.Spec.Paused, underWay: s.last.State == restarting,
		addressHold: s.addressHold(), diskHold: s.diskHold(),
	}
	for _, m := range s.Group.Members {
		// An orphan is reclaimed, or no scale-down would remove it.
		isOurs := s.desired[m.Name] != nil || s.Surplus(m) || isOrphan(s.Plane, m.VM)
		if isOurs {
			r.members = append(r.members, s.newCandidate(m))
		}
	}
	r.identityHold = s.identityHold(r.members)
	return r
}

func (s planner) newCandidate(m *quorum.Member) candidate {
	c := candidate{Member: m, isControlled: s.Controls(m), surplus: s.Surplus(m), deleting: m.VM != nil && m.VM.DeletionTimestamp != nil}
	if c.surplus || c.deleting {
		return c
	}
	if !c.isControlled {
		c.absent = !m.AwaitsConfirmedVM()
		return c
	}
	revision := vmpolicy.Revision(s.desired[m.Name])
	c.oldTemplate = vmpolicy.Revision(m.VM) != revision
	c.oldVMI = m.VMIUID != "" && m.VMI.Annotations[markers.Revision] != revision
	c.restart = vmpolicy.RestartRequested(s.Plane, m.VMIUID)
	c.lostAddresses = s.hasLostAddresses(m)
	c.hung = s.isDueForRestart(m)
	c.blocker = s.checkRollout(m)
	return c
}

// checkRollout returns why the rollout should not restart the member, although quorum may allow that.
func (s planner) checkRollout(m *quorum.Member) problem.Problem {
	if s.Nodes.Draining(m.Node) {
		return problem.New(problem.OwnNodeCordoned, "its node is cordoned or tainted for a drain", "drain "+m.Node+", which restarts the member")
	}
	// Drains go first: the restart of a healthy member could make two of them wait for each other.
	drained := s.Group.First(func(other *quorum.Member) bool { return s.Nodes.Draining(other.Node) })
	if drained != nil && m.Healthy() {
		detail := "the node of " + drained.Name + " is cordoned or tainted for a drain"
		return problem.New(problem.PeerNodeCordoned, detail, "finish the maintenance of "+drained.Node)
	}
	if m.Pod == nil {
		return problem.New(problem.PodNotFound, "its launcher pod was not found", "see the Events of its VMI")
	}
	return userData(s).checkSpec(m)
}
