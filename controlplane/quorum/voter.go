package quorum

import (
	"cmp"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// IsCounted is false for a member that has left etcd, and for a VM that only has the control plane's label. If such a VM
// has a control plane Node, that is one of the [OtherNodes].
func (m *Member) IsCounted() bool { return !m.isStranger && m.Phase != v1alpha1.MemberLeaving }

// OtherNodes is what the target cluster says about its control plane Nodes that belong to no counted member. etcd knows
// nothing of the VirtualizedControlPlane, so they vote unless the target cluster shows otherwise.
type OtherNodes struct {
	// Members is how many members were counted in this check.
	Members int `json:"members,omitempty"`
	// Working counts those that vote and pass every check.
	Working int `json:"working,omitempty"`
	// Failing counts those that may vote and fail a check, and Unknown those whose checks are inconclusive.
	Failing int `json:"failing,omitempty"`
	Unknown int `json:"unknown,omitempty"`
	// Blocker is about one that may vote, and is not known to go on working.
	Blocker problem.Problem `json:"blocker,omitzero"`
	// Warning is about one that does not vote.
	Warning problem.Problem `json:"warning,omitzero"`
}

// readOtherNodes merges the members' verdicts. All have the same result, but they are written one after the other.
func (o *Objects) readOtherNodes(g *Group) (all OtherNodes) {
	if g.Target == nil || o.OutOfScope || o.haveVerdictsExpired(g.observedAt) {
		return OtherNodes{}
	}
	for _, m := range g.Members {
		others := m.storedVerdict.OtherNodes
		all.Members = max(all.Members, others.Members)
		all.Working = max(all.Working, others.Working)
		all.Failing = max(all.Failing, others.Failing)
		all.Unknown = max(all.Unknown, others.Unknown)
		all.Blocker = cmp.Or(all.Blocker, printable(others.Blocker))
		all.Warning = cmp.Or(all.Warning, printable(others.Warning))
	}
	// A drain that has waited for a member would otherwise go on between its departure and the next check.
	if all.Members > g.Size() && !all.Blocker.Exists() {
		all.Blocker = problem.New(problem.OtherVotersNotChecked, "a member has just left "+g.Name+", and its Node may still vote",
			"wait for the next target cluster health check")
	}
	return all
}

// voterBlocker is the quorum rule for the voters that are not members.
func (g *Group) voterBlocker(m *Member) *blocker {
	// Its restart costs no vote, and may bring one back.
	if m.isCertainlyDown() {
		return nil
	}
	reason := v1alpha1.ReasonEtcdVoterUnavailable
	if cause := g.OtherNodes.Blocker.Cause; cause == problem.OtherVoterUpdating || cause == problem.TargetNodeDegraded {
		reason = v1alpha1.ReasonTargetClusterUpdating
	}
	return g.blockedBy(reason, g.OtherNodes.Blocker)
}

// HasFailingVoter reports whether a voter that is not a member fails a check.
func (g *Group) HasFailingVoter() bool {
	return g.OtherNodes.Blocker.Cause == problem.OtherVoterFailing
}

// mayHaveKeptQuorum is for a control plane with too few working members by our count. A cluster that answers has quorum, so
// the members that were down at its last answer may never have joined etcd, or have left it.
func (g *Group) mayHaveKeptQuorum() bool {
	voters := g.OtherNodes.Working
	running := g.OtherNodes.Working
	for _, m := range g.Members {
		verdict := &m.storedVerdict
		if !verdict.isAnswer() {
			continue
		}
		isSameGuest := verdict.VMIUID == m.VMIUID
		mayHaveComeUpSince := m.MayVote() && !isSameGuest || m.Phase == v1alpha1.MemberStarting
		if verdict.showsDown() && !mayHaveComeUpSince {
			continue
		}
		switch {
		case isSameGuest || mayHaveComeUpSince:
			voters++
			running++
		case m.IsCounted(): // one that has left etcd since that answer is not missed
			voters++
		}
	}
	return running >= record.Majority(voters)
}

// hasLeftEtcd also applies to a VM that Plane does not own, because counting it as a voter would let a real one go.
func (o *Objects) hasLeftEtcd(m *Member) bool {
	isBeyondReplicas := o.Plane != nil && vmpolicy.IndexOf(o.Plane, m.Name) >= int(o.Plane.Spec.Replicas)
	if !isBeyondReplicas || m.VM == nil {
		return false
	}
	// It has never been an etcd member.
	if m.Evidence.Data == v1alpha1.DataBlank && m.Node == "" && !m.MayVote() {
		return true
	}
	if generation := VerdictOf(m.VM).Left; generation != 0 && generation == o.Plane.Generation {
		return true
	}
	return m.VM.Annotations[markers.LeftEtcd] == "true" && !m.MayStillWork()
}
