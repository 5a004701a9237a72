package quorum

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// outOfScope is the cause of what is unknown about a control plane with [Objects.OutOfScope].
const outOfScope = "the controller is limited to other namespaces"

// pausedByIOError is a reason of a VMI's Paused condition.
const pausedByIOError = "PausedIOError"

// currentVerdict returns what the target cluster says about the member's VMI, or nil if no target cluster is connected.
func (o *Objects) currentVerdict(g *Group, m *Member, now time.Time) *Verdict {
	if g.Target == nil {
		return nil
	}
	switch verdict := VerdictOf(m.VM); {
	case verdict.NotConnected:
		return nil
	case o.OutOfScope:
		return &Verdict{Instance: m.Instance, Unknown: true, Problem: "its target cluster is not checked: " + outOfScope}
	case !o.VerdictsExpire.IsZero() && !now.Before(o.VerdictsExpire):
		return &Verdict{Instance: m.Instance, Unknown: true, Problem: problemOldCheck}
	case verdict.Instance != m.Instance: // with a verdict about an earlier VMI, the member is starting
		return &Verdict{Unknown: verdict.Version == 0, Problem: problemNoCheck}
	default:
		return &verdict
	}
}

// checkHealth sets a running member's Ready if all checks pass, or Problem to the first failure.
func (m *Member) checkHealth(verdict *Verdict, t Timing, now time.Time) {
	m.Agent = condition(m.VMI, kubevirtv1.VirtualMachineInstanceAgentConnected).Status == corev1.ConditionTrue
	m.Agentless = !m.Agent && (m.Agentless || verdict != nil && m.expectsNoAgent(t, now))
	m.checkBoot(verdict != nil)
	m.Ready, m.Problem = m.checkGuest(m.Agentless && verdict != nil)
	m.failsGuestCheck = m.Problem == problemNoAgent || m.Problem == problemProbe
	if verdict == nil {
		return
	}
	m.targetCheck = checkOf(verdict, m.Instance)
	m.Updating = text.Excerpt(verdict.Updating)
	m.Failing = verdict.findsFault(m.Instance)
	switch {
	case m.Problem != "":
	case verdict.Problem != "":
		m.Ready = time.Time{}
		m.Problem = text.Excerpt(verdict.Problem)
		m.Unknown = verdict.Unknown || verdict.Inconclusive
	default:
		m.Ready = later(m.Ready, verdict.Since)
	}
}

// checkMigration sets Failing if a migrating member is known not to work, and Unknown if that is in doubt. verdict may be nil.
func (m *Member) checkMigration(verdict *Verdict) {
	failsProbe := !m.Agentless && condition(m.VMI, kubevirtv1.VirtualMachineInstanceReady).Status == corev1.ConditionFalse
	m.Unknown = verdict.findsFault(m.Instance) && verdict.Inconclusive
	m.Failing = failsProbe || verdict.findsFault(m.Instance) && !m.Unknown
}

// expectsNoAgent is false for an installed guest that has lost its agent: that shows a hang or a reboot long before the
// target cluster does.
func (m *Member) expectsNoAgent(t Timing, now time.Time) bool {
	return m.VMI.Spec.ReadinessProbe == nil || !m.Installed && !now.Before(m.Started.Add(min(t.Start, t.Install)))
}

// checkGuest returns since when the checks of the hosting cluster pass, or the first failure.
func (m *Member) checkGuest(agentless bool) (since time.Time, problem string) {
	agent, probe := condition(m.VMI, kubevirtv1.VirtualMachineInstanceAgentConnected), readiness(m.Pod)
	paused := condition(m.VMI, kubevirtv1.VirtualMachineInstancePaused)
	switch p := m.VMI.Spec.ReadinessProbe; {
	case paused.Status == corev1.ConditionTrue && paused.Reason == pausedByIOError:
		return time.Time{}, problemIOError
	case paused.Status == corev1.ConditionTrue:
		return time.Time{}, problemPaused
	case !m.Agent && !agentless:
		return time.Time{}, problemNoAgent
	case agentless && m.Pod != nil && p != nil && (p.GuestAgentPing != nil || p.Exec != nil): // these can never pass
		return m.Started, ""
	case probe.Status != corev1.ConditionTrue:
		return time.Time{}, problemProbe
	default: // virt-handler sets only LastProbeTime on the agent condition
		return slices.MaxFunc([]time.Time{m.Started, agent.LastProbeTime.Time, probe.LastTransitionTime.Time}, time.Time.Compare), ""
	}
}

// unverified returns why the members' health says nothing about etcd, or "".
func (g *Group) unverified() string {
	switch {
	case g.OutOfScope:
		return "etcd is not verified: " + outOfScope
	case g.Target == nil || g.hasVerdict(func(v Verdict) bool { return v.NotConnected }):
		return "etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`"
	case g.hasVerdict(func(v Verdict) bool { return v.Limited }):
		return "etcd is not verified: the connection lacks permissions in the target cluster; run `kubevirt-redfish connect` again"
	case g.hasVerdict(func(v Verdict) bool { return v.NodesOnly }):
		return "etcd is not verified: the target cluster does not show the health of etcd, so only its API server and nodes are checked"
	case !g.hasVerdict(func(v Verdict) bool { return !v.Unknown }):
		return "etcd is not verified: the target cluster has not answered the last check"
	default:
		return ""
	}
}

// hasVerdict reports whether a member has a stored verdict that matches.
func (g *Group) hasVerdict(match func(Verdict) bool) bool {
	return slices.ContainsFunc(g.Members, func(m *Member) bool {
		verdict := VerdictOf(m.VM)
		return verdict.Version != 0 && match(verdict)
	})
}
