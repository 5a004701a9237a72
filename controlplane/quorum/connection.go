package quorum

import (
	"cmp"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// isConnected is false without a target cluster, and while its Secret has yet to be created.
func (g *Group) isConnected() bool {
	return g.Target != nil && !g.hasVerdict(func(v Verdict) bool { return v.NotConnected })
}

func (g *Group) isConnectionLimited() bool {
	return g.hasVerdict(func(v Verdict) bool { return v.Limited })
}

func (g *Group) showsOnlyNodes() bool {
	return g.hasVerdict(func(v Verdict) bool { return v.NodesOnly })
}

// ConnectCommand returns the command that connects the target cluster, as the end of a message.
func (g *Group) ConnectCommand() string {
	return "`kubevirt-redfish connect " + g.Name + " -n " + g.Namespace + " --target-kubeconfig FILE`"
}

// checkConnection applies once there should be a target cluster to connect.
func (o *Objects) checkConnection(g *Group) problem.Problem {
	if !g.Managed || !g.IsInstalled() {
		return problem.None
	}
	return o.missingEvidence(g)
}

// PredictConnectionProblem returns the [Group.ConnectionProblem] that a control plane has once it is installed.
func PredictConnectionProblem(o *Objects) problem.Problem {
	return o.missingEvidence(Observe(o, time.Time{}))
}

// NeedsEvidence reports whether the drains and rollouts of a managed control plane wait while its etcd is not verified.
func (g *Group) NeedsEvidence(plane *v1alpha1.VirtualizedControlPlane) bool {
	return g.Redundant() && !vmpolicy.IsAccepted(plane, vmpolicy.RuleEtcdHealth)
}

// missingEvidence finds a problem if nothing shows whether etcd could spare a member, and nobody has accepted that.
func (o *Objects) missingEvidence(g *Group) problem.Problem {
	if !g.NeedsEvidence(o.Plane) {
		return problem.None
	}
	const consequence = ", so nothing shows whether etcd can spare a member"
	const accept = "add " + string(vmpolicy.RuleEtcdHealth) + " to its spec.acceptedRules"
	connect := "run " + g.ConnectCommand()
	if g.OutOfScope {
		connect = "add " + g.Namespace + " to the chart value managedNamespaces and " + connect
	}
	switch {
	case !g.isConnected():
		return problem.New(problem.TargetNotConnected, g.Name+" is not connected to its target cluster"+consequence,
			"unless you "+accept+" to rely on the guests alone, "+connect)
	case g.isConnectionLimited():
		return problem.New(problem.TargetConnectionLimited, "the connection of "+g.Name+" lacks permissions in its target cluster"+consequence,
			"unless you "+accept+" to rely on the checks that it has, "+connect)
	case g.showsOnlyNodes():
		return problem.New(problem.TargetShowsNoEtcd, "the target cluster of "+g.Name+" reports only on its API server and nodes"+consequence,
			accept+" to rely on those")
	default:
		return o.missedCheck(g)
	}
}

// missedCheck is for stalled members, which keep their phase while the target cluster gives no answer. Any other member
// becomes unknown, and holds drains back by that. The connection is sound, so the remedy is that of the failed check.
func (o *Objects) missedCheck(g *Group) problem.Problem {
	for _, m := range g.Members {
		if verdict := o.currentVerdict(g, m, g.observedAt); m.mayRunUnverifiedEtcd() && verdict.Unknown {
			p := verdict.problem().Prefixed("nothing shows whether the etcd of " + g.Name + " can spare a member: ")
			p.Remedy = cmp.Or(p.Remedy, phaseProblems[v1alpha1.MemberUnknown].Remedy)
			return p
		}
	}
	return problem.None
}

// mayRunUnverifiedEtcd reports whether a member that has never been healthy may work all the same. A guest without an agent
// stays stalled until its cluster is connected.
func (m *Member) mayRunUnverifiedEtcd() bool {
	return m.Phase == v1alpha1.MemberStalled && !m.Evidence.DiskNotBooted
}

// connectionBlocker lets a member go whose etcd cannot be working, or whose restart may be the repair. Its cluster may not be
// able to answer `connect`.
func (g *Group) connectionBlocker(m *Member) *blocker {
	if !g.ConnectionProblem.Exists() || m.Hangs() {
		return nil
	}
	hasNoQuorumToLose := g.Count((*Member).MayVote) < g.Quorum()
	if m.Phase == v1alpha1.MemberStalled && (m.Evidence.DiskNotBooted || m.awaitsRollout || hasNoQuorumToLose) {
		return nil
	}
	reason := v1alpha1.ReasonNoEvidenceAboutEtcd
	if g.ConnectionProblem.Cause == problem.TargetNotConnected {
		reason = v1alpha1.ReasonTargetClusterNotConnected
	}
	return g.blockedBy(reason, g.ConnectionProblem)
}

// CheckRollout is [Group.CheckRestart] for a member that a rollout is about to change. A stalled one needs no evidence about
// etcd for that, because the change may be its repair.
func (g *Group) CheckRollout(m *Member) problem.Problem {
	if m.Phase != v1alpha1.MemberStalled {
		return g.CheckRestart(m)
	}
	waived := *g
	waived.ConnectionProblem = problem.None
	return waived.CheckRestart(m)
}

// awaitsRollout reports whether the member has a new template, or its restart was requested. That is how the guard knows the
// eviction that follows [Group.CheckRollout].
func (o *Objects) awaitsRollout(m *Member) bool {
	return o.hasNewTemplate(m) || o.Controls(m) && vmpolicy.RestartRequested(o.Plane, m.VMIUID)
}

// hasNewTemplate reports whether the controller has changed the member's VM since its VMI was created.
func (o *Objects) hasNewTemplate(m *Member) bool {
	return o.Controls(m) && m.VMI != nil && vmpolicy.Revision(m.VM) != m.VMI.Annotations[markers.Revision]
}
