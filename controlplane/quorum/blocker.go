package quorum

import (
	"cmp"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/nodedrain"
)

// block is why a member may not go now. It either waits for a member, or has a text that ends with a remedy.
type block struct {
	group *Group
	// reason is one of the condition [v1alpha1.Drainable].
	reason  string
	awaited *Member
	text    string
}

// at returns the message with its durations at now, or "" if b is nil.
func (b *block) at(now time.Time) string {
	switch {
	case b == nil:
		return ""
	case b.awaited != nil:
		return (&Refusal{b.group, b.awaited}).At(now)
	default:
		return b.text
	}
}

// isLasting is false if b only waits for a member that is on its way back.
func (b *block) isLasting() bool { return b != nil && b.reason != v1alpha1.ReasonMemberRestarting }

func (g *Group) waitFor(m *Member) *block {
	b := &block{group: g, awaited: m, reason: v1alpha1.ReasonMemberUnavailable}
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

// Blocker returns why the member may not be restarted now, or "". It is the decision that rollouts and drains share:
// the quorum rule, whether the member would come back, and whether its PDBs can ever allow it.
func (g *Group) Blocker(m *Member) string { return g.restartBlock(m).at(time.Time{}) }

func (g *Group) restartBlock(m *Member) *block {
	switch refusal := g.Refusal(m); {
	case !m.MayVote():
		return nil
	case refusal == nil:
		return cmp.Or(g.hindranceBlock(m), g.budgetBlock())
	case refusal.isWaived(): // downtime is allowed, so the PDBs are bypassed
		return g.hindranceBlock(m)
	case refusal.Cause != nil:
		return g.waitFor(refusal.Cause)
	default:
		return &block{group: g, reason: v1alpha1.ReasonDowntimeNotAllowed, text: refusal.String()}
	}
}

func (g *Group) hindranceBlock(m *Member) *block {
	if m.Hindrance == "" {
		return nil
	}
	return &block{group: g, reason: v1alpha1.ReasonMemberCannotRestart, text: "member " + m.Name + " of " + g.Name + " cannot be restarted: " + m.Hindrance}
}

func (g *Group) budgetBlock() *block {
	if g.Obstacle == "" {
		return nil
	}
	return &block{group: g, reason: v1alpha1.ReasonDisruptionBudget, text: g.Obstacle}
}

// tolerationBlock applies if evicting the member would not get it off a cordoned node.
func (g *Group) tolerationBlock(m *Member) *block {
	if m.Override != nil || !m.MayVote() || !nodedrain.IgnoresDrains(m.Pod) {
		return nil
	}
	return &block{group: g, reason: v1alpha1.ReasonMemberCannotRestart, text: "member " + m.Name + " of " + g.Name + " " + nodedrain.IgnoresDrainsProblem}
}

// evictionBlock is restartBlock with the member's override applied.
func (g *Group) evictionBlock(m *Member) *block {
	if m.Override == nil {
		return g.restartBlock(m)
	}
	away := g.First(func(other *Member) bool { return other != m && other.isInTransit() })
	if m.Override.OneAtATime && m.MayVote() && away != nil {
		return g.waitFor(away)
	}
	return nil
}

// drainBlock returns why a drain could not evict the member now, as far as its own control plane decides that.
func (g *Group) drainBlock(m *Member) *block { return cmp.Or(g.evictionBlock(m), g.tolerationBlock(m)) }

// nodeBlock returns why the control plane keeps a drain of the node from finishing. Members that share the node go in
// turn, so waiting for one that is free to go does not count.
func (g *Group) nodeBlock(host string) *block {
	for _, m := range g.On(host) {
		b := g.drainBlock(m)
		if b != nil && b.awaited != nil && b.awaited.Host == host && g.drainBlock(b.awaited) == nil {
			b = nil
			if m.Override == nil {
				b = cmp.Or(g.hindranceBlock(m), g.tolerationBlock(m))
			}
		}
		if b != nil {
			return b
		}
	}
	return nil
}

// NodeBlocker returns why the control plane would keep a drain of the node from finishing, or "".
func (g *Group) NodeBlocker(host string) string { return g.nodeBlock(host).at(time.Time{}) }

// DrainBlocker is [Group.NodeBlocker] for all its nodes, with the reason of the condition [v1alpha1.Drainable]. It
// prefers a cause that does not end by itself. The message is empty if no drain would wait.
func (g *Group) DrainBlocker() (reason, message string) {
	var first *block
	for _, m := range g.Members {
		if b := g.nodeBlock(m.Host); first == nil || b.isLasting() && !first.isLasting() {
			first = b
		}
	}
	if first == nil {
		return v1alpha1.ReasonNoMemberBlocked, ""
	}
	return first.reason, first.at(time.Time{})
}

// DisruptionAllowed reports whether a member is healthy, and none would block a drain.
func (g *Group) DisruptionAllowed() bool {
	_, blocker := g.DrainBlocker()
	return blocker == "" && g.First((*Member).Healthy) != nil
}
