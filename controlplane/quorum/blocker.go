package quorum

import (
	"cmp"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// blocker is why a member may not be taken down now. A nil blocker means that it may.
type blocker struct {
	group *Group
	// reason is one of the condition [v1alpha1.Drainable].
	reason string
	// awaited is the member to wait for. If it is nil, problem is set instead.
	awaited *Member
	problem problem.Problem
}

// explain returns the cause, detail and remedy. A zero now omits durations, so that the text is stable.
func (b *blocker) explain(now time.Time) problem.Problem {
	if b == nil {
		return problem.None
	}
	if b.awaited != nil {
		return b.group.Explain(b.awaited, now)
	}
	return b.problem
}

// isLasting is false if b only waits for a member that is on its way back.
func (b *blocker) isLasting() bool { return b != nil && b.reason != v1alpha1.ReasonMemberRestarting }

// blockedBy returns nil if there is no problem.
func (g *Group) blockedBy(reason string, p problem.Problem) *blocker {
	if !p.Exists() {
		return nil
	}
	return &blocker{group: g, reason: reason, problem: p}
}

// waitFor returns nil if m is nil.
func (g *Group) waitFor(m *Member) *blocker {
	if m == nil {
		return nil
	}
	b := &blocker{group: g, awaited: m, reason: v1alpha1.ReasonMemberUnavailable}
	switch {
	case m.Phase == v1alpha1.MemberInstalling && !m.Evicting:
		b.reason = v1alpha1.ReasonMemberInstalling
	case m.isInTransit():
		b.reason = v1alpha1.ReasonMemberRestarting
	case m.Healthy():
		b.reason = v1alpha1.ReasonTargetClusterUpdating
	}
	return b
}

// CheckRestart returns why the member may not be restarted now. It is the decision that rollouts and drains share.
func (g *Group) CheckRestart(m *Member) problem.Problem {
	return g.restartBlocker(m).explain(time.Time{})
}

func (g *Group) restartBlocker(m *Member) *blocker {
	// Its etcd is down already, so quorum loses nothing.
	if !m.MayVote() {
		return nil
	}
	b := g.phaseBlocker(m)
	if b == nil {
		return cmp.Or(g.etcdBlocker(m), g.nextStartBlocker(m), g.pdbBlocker())
	}
	// Whoever allows downtime also bypasses the PDBs, but still expects the member to come back.
	if g.acceptsDowntime(b) {
		return g.nextStartBlocker(m)
	}
	return b
}

// etcdBlocker applies if etcd may have no voter to spare, although the members' phases say that it has.
func (g *Group) etcdBlocker(m *Member) *blocker {
	return cmp.Or(g.replacementBlocker(m), g.voterBlocker(m), g.connectionBlocker(m))
}

// PhasesAllow reports whether the members' phases let m be taken down. The model checkers prove this part of the rule on
// its own. It is not enough to take a member down: ask [Group.CheckRestart].
func (g *Group) PhasesAllow(m *Member) bool { return g.phaseBlocker(m) == nil }

// phaseBlocker is the quorum rule for the members.
//
// A failed check does not prove that etcd is down; it may be just the guest agent. So any running member may go only
// while all others are healthy, with the exceptions in [Group.tolerates].
func (g *Group) phaseBlocker(m *Member) *blocker {
	if !m.MayVote() {
		return nil
	}
	// An installation or an update would be cut short, and the PDB counts a migrating member twice.
	if m.Phase == v1alpha1.MemberInstalling || m.isBeingUpdated() || m.Phase == v1alpha1.MemberMigrating {
		return g.waitFor(m)
	}
	// A failed installation must not block its node for ever.
	if !g.Redundant() && m.Phase != v1alpha1.MemberStalled {
		return g.noMemberToSpare()
	}
	return g.waitFor(g.First(func(other *Member) bool { return other != m && !g.tolerates(m, other) }))
}

// tolerates reports whether the state of other lets m be taken down.
func (g *Group) tolerates(m, other *Member) bool {
	if other.Phase == v1alpha1.MemberLeaving {
		return true
	}
	// It has no vote to be missed. Otherwise a scale-up that nobody finishes would hold the drains of all its nodes.
	if other.Unjoined && g.isJoinedRedundant() {
		return true
	}
	// An update in the target cluster does not protect a member that is certainly down, because it may be waiting for
	// just that one.
	mayBeUpdated := other.Updating != "" && !m.isCertainlyDown()
	if other.Evicting || mayBeUpdated {
		return false
	}
	switch other.Phase {
	case v1alpha1.MemberHealthy:
		return true
	case v1alpha1.MemberUnhealthy:
		// Otherwise two unhealthy members of five would block each other's repair.
		healthyHoldQuorum := g.Count((*Member).Healthy) >= g.Quorum()
		return m.Phase == v1alpha1.MemberUnhealthy && healthyHoldQuorum
	case v1alpha1.MemberStalled:
		return m.Phase == v1alpha1.MemberStalled && !other.Failing
	case v1alpha1.MemberOff, v1alpha1.MemberMissing:
		// A quorum of stalled members may be a working cluster without guest agents.
		mayHaveQuorum := g.Count((*Member).MayVote) >= g.Quorum()
		return m.Phase == v1alpha1.MemberStalled && !mayHaveQuorum
	default:
		return false
	}
}

func (g *Group) noMemberToSpare() *blocker {
	return g.blockedBy(v1alpha1.ReasonDowntimeNotAllowed, problem.New(problem.NoMemberToSpare,
		g.Name+" has no member to spare and would go down", "set allowDowntime in its spec or in a HostMaintenance"))
}

// acceptsDowntime reports whether AllowDowntime lifts b, a result of [Group.phaseBlocker].
func (g *Group) acceptsDowntime(b *blocker) bool {
	if !g.AllowDowntime {
		return false
	}
	if b.problem.Cause == problem.NoMemberToSpare {
		return true
	}
	// With so many members powered off, there is no quorum left to protect.
	isOn := func(m *Member) bool { return m.Phase != v1alpha1.MemberOff && m.Phase != v1alpha1.MemberMissing }
	return !isOn(b.awaited) && g.Count(isOn) < g.Quorum()
}

func (g *Group) nextStartBlocker(m *Member) *blocker {
	p := m.RestartProblem
	if !p.Exists() {
		return nil
	}
	return g.blockedBy(v1alpha1.ReasonMemberCannotRestart, p.Prefixed(g.nameOf(m)+" cannot be restarted: "))
}

// tolerationBlocker applies if evicting the member would not get it off a cordoned node.
func (g *Group) tolerationBlocker(m *Member) *blocker {
	p := CheckTolerations(m.Pod)
	if !p.Exists() || m.Override != nil || !m.MayVote() {
		return nil
	}
	return g.blockedBy(v1alpha1.ReasonMemberCannotRestart, p.Prefixed(g.nameOf(m)+" "))
}

// evictionBlocker is [Group.restartBlocker] with the member's override applied.
func (g *Group) evictionBlocker(m *Member) *blocker {
	if m.Override == nil {
		return g.restartBlocker(m)
	}
	if m.Override.IsUnconditional() || !m.MayVote() {
		return nil
	}
	// An override for all nodes gives up on members that have failed, but not on one that the last drain has evicted.
	return g.waitFor(g.First(func(other *Member) bool { return other != m && other.isInTransit() }))
}

// drainBlocker returns why a drain could not evict the member now, as far as its own control plane decides that.
func (g *Group) drainBlocker(m *Member) *blocker {
	return cmp.Or(g.evictionBlocker(m), g.tolerationBlocker(m))
}

// CheckNode returns why the control plane would keep a drain of the node from finishing.
func (g *Group) CheckNode(host string) problem.Problem {
	return g.nodeBlocker(host).explain(time.Time{})
}

func (g *Group) nodeBlocker(host string) *blocker {
	for _, m := range g.On(host) {
		if b := g.blockerInItsTurn(m); b != nil {
			return b
		}
	}
	return g.evacuationBlocker(host)
}

// blockerInItsTurn is [Group.drainBlocker] without the wait for a member on the same node that is free to go, because the
// drain evicts that one first.
func (g *Group) blockerInItsTurn(m *Member) *blocker {
	b := g.drainBlocker(m)
	waitsOnSameNode := b != nil && b.awaited != nil && b.awaited.Node == m.Node
	if !waitsOnSameNode || g.drainBlocker(b.awaited) != nil {
		return b
	}
	if m.Override != nil {
		return nil
	}
	return cmp.Or(g.etcdBlocker(m), g.nextStartBlocker(m), g.tolerationBlocker(m))
}

// CheckNodes is [Group.CheckNode] for all its nodes, with the reason of the condition [v1alpha1.Drainable]. It prefers a
// cause that does not end by itself.
func (g *Group) CheckNodes() (reason string, p problem.Problem) {
	var first *blocker
	for _, m := range g.Members {
		b := g.nodeBlocker(m.Node)
		if b.isLasting() {
			return b.reason, b.explain(time.Time{})
		}
		first = cmp.Or(first, b)
	}
	if first == nil {
		return v1alpha1.ReasonNoMemberBlocked, problem.None
	}
	return first.reason, first.explain(time.Time{})
}

// DisruptionAllowed reports whether a member is healthy, and none would block a drain.
func (g *Group) DisruptionAllowed() bool {
	_, p := g.CheckNodes()
	return !p.Exists() && g.First((*Member).Healthy) != nil
}
