package quorum

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// isUnjoined looks for evidence that a member has yet to join etcd. That it is not installed is no evidence: it may have
// joined without becoming healthy, or its blank disks may have taken the place of a voter's. verdict may be nil.
func (o *Objects) isUnjoined(m *Member, verdict *Verdict) bool {
	isUntouched := o.Controls(m) && m.Phase == v1alpha1.MemberOff && m.Evidence.Data == v1alpha1.DataBlank
	if !isUntouched || verdict == nil {
		return false
	}
	replacement, err := member.ReplacementOf(o.Plane)
	mayReplaceVoter := err != nil || replacement.IsReplacing(m.Name)
	// A boot ID remains from a Node that has been deleted, which does not remove it from etcd.
	hasNeverHadNode := verdict.Problem.Cause == problem.TargetNodeMissing && verdict.BootID == ""
	return hasNeverHadNode && !mayReplaceVoter
}

// joinedSize is [Group.Size] without the members that have yet to join etcd.
func (g *Group) joinedSize() int {
	return g.Count(func(m *Member) bool { return m.IsCounted() && !m.Unjoined })
}

// JoinedQuorum returns how many members etcd needs now. During a scale-up, that can be fewer than [Group.Quorum].
func (g *Group) JoinedQuorum() int { return record.Majority(g.joinedSize()) }

// isJoinedRedundant reports whether the members that have joined etcd can spare one of them. After a scale-up from three
// they can, and after one from a single member they cannot.
func (g *Group) isJoinedRedundant() bool { return g.joinedSize() > g.JoinedQuorum() }
