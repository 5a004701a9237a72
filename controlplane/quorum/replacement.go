package quorum

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// checkReplacement takes the old VM of a member that is being replaced for down, although it may run and pass every check
// until `replace` stops it. It has left etcd, or is about to.
func (m *Member) checkReplacement() {
	if !m.Evidence.Replacing || !m.MayVote() {
		return
	}
	m.Failing = true
	if !record.MemberPhase(m.Phase).IsUp() {
		return
	}
	m.fail(problem.New(problem.Replacing, "it is being replaced", finishReplacement))
	// A migration must still end before the member is evicted.
	if m.Phase != v1alpha1.MemberMigrating {
		m.Phase = v1alpha1.MemberUnhealthy
		m.Since = time.Time{}
	}
}

// replacementProblem exists from the first step of `replace --target-kubeconfig` until its last member votes. The members'
// phases do not cover that: a guest can be healthy before it has joined etcd, and all are healthy between two members.
func (o *Objects) replacementProblem() problem.Problem {
	if o.Plane == nil {
		return problem.None
	}
	replacement, _ := member.ReplacementOf(o.Plane) // status warns of a malformed record
	if replacement == nil || replacement.Target == nil {
		return problem.None
	}
	return problem.New(problem.ReplacementInProgress, "the command replace is replacing members of "+o.Name,
		"if it is no longer running, run it again, or abandon it with `"+member.AbandonCommand(o.Plane)+"`")
}

func (g *Group) replacementBlocker(m *Member) *blocker {
	// Its restart costs no vote, and the replacement may be waiting for it.
	if m.isCertainlyDown() {
		return nil
	}
	return g.blockedBy(v1alpha1.ReasonReplacementInProgress, g.replacement)
}
