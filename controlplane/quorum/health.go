package quorum

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// outOfScope is the cause of what is unknown about a control plane with [Objects.OutOfScope].
const outOfScope = "the controller is limited to other namespaces"

const addNamespace = "add this one to the chart value managedNamespaces"

// pausedByIOError is a reason of a VMI's Paused condition.
const pausedByIOError = "PausedIOError"

// currentVerdict returns what the target cluster says about the member's VMI, or nil if no target cluster is connected.
func (o *Objects) currentVerdict(g *Group, m *Member, now time.Time) *Verdict {
	if g.Target == nil {
		return nil
	}
	verdict := m.storedVerdict
	if verdict.NotConnected {
		return nil
	}
	if o.OutOfScope {
		p := problem.New(problem.TargetOutOfScope, "its target cluster is not checked: "+outOfScope, addNamespace)
		return &Verdict{VMIUID: m.VMIUID, Unknown: true, Problem: p}
	}
	if o.haveVerdictsExpired(now) {
		p := problem.New(problem.TargetCheckExpired, "the last target cluster health check is too old", "check that the controller runs and can update the VMs")
		return &Verdict{VMIUID: m.VMIUID, Unknown: true, Problem: p}
	}
	if verdict.VMIUID != m.VMIUID {
		// With a verdict about an earlier VMI, the member is starting and not unknown.
		p := problem.New(problem.TargetNotChecked, "waiting for the first target cluster health check", justWait)
		return &Verdict{Unknown: verdict.Version == 0, Problem: p}
	}
	return &verdict
}

func (o *Objects) haveVerdictsExpired(now time.Time) bool {
	return !o.VerdictsExpire.IsZero() && !now.Before(o.VerdictsExpire)
}

// Stabilization returns how long a member must pass every check before it is healthy. It needs only Plane and VMs.
func (o *Objects) Stabilization() time.Duration {
	return o.healthConfig(&Group{}).Stabilization.Value()
}

// checkHealth sets a running member's Ready if all checks pass, or else the problem that the first one finds.
func (m *Member) checkHealth(verdict *Verdict, t Timing, now time.Time) {
	isConnected := verdict != nil
	m.Agent = condition(m.VMI, kubevirtv1.VirtualMachineInstanceAgentConnected).Status == corev1.ConditionTrue
	becomesAgentless := isConnected && m.expectsNoAgent(t, now)
	m.Agentless = !m.Agent && (m.Agentless || becomesAgentless)
	m.checkBoot(isConnected)

	since, guestProblem := m.checkGuest(m.Agentless && isConnected)
	m.Ready = since
	m.HealthProblem = guestProblem
	if !isConnected {
		return
	}
	m.Updating = text.Excerpt(verdict.Updating)
	m.machineConfig = verdict.MachineConfig
	m.Failing = verdict.findsFault(m.VMIUID)
	// A guest that does not respond explains whatever the target cluster reports.
	if guestProblem.Exists() {
		return
	}
	if p := verdict.problem(); p.Exists() {
		// The Lease of a guest that boots is still that of its previous run, so nothing has stopped.
		if p.Cause == problem.APIServerSilent && !verdict.Inconclusive && m.mayBeBooting(t, now) {
			p.Detail = "waiting for its API server to start"
		}
		m.fail(p)
		m.Unknown = verdict.Unknown || verdict.Inconclusive
		return
	}
	m.Ready = later(m.Ready, verdict.Since)
}

// checkMigration sets Failing if a migrating member is known not to work, and Unknown if that is in doubt. verdict may be nil.
func (m *Member) checkMigration(verdict *Verdict) {
	failsProbe := !m.Agentless && condition(m.VMI, kubevirtv1.VirtualMachineInstanceReady).Status == corev1.ConditionFalse
	m.Unknown = verdict.findsFault(m.VMIUID) && verdict.Inconclusive
	m.Failing = failsProbe || verdict.findsFault(m.VMIUID) && !m.Unknown
}

// expectsNoAgent is false for an installed guest that has lost its agent: that shows a hang or a reboot long before the
// target cluster does.
func (m *Member) expectsNoAgent(t Timing, now time.Time) bool {
	return m.VMI.Spec.ReadinessProbe == nil || !m.Installed && !now.Before(m.Started.Add(min(t.Start, t.Install)))
}

// checkGuest returns since when the checks of the hosting cluster pass, or the first failure.
func (m *Member) checkGuest(agentless bool) (time.Time, problem.Problem) {
	if paused := condition(m.VMI, kubevirtv1.VirtualMachineInstancePaused); paused.Status == corev1.ConditionTrue {
		if paused.Reason == pausedByIOError {
			return time.Time{}, problem.New(problem.IOError, "the VM is paused after an I/O error", "repair its storage, after which KubeVirt resumes it")
		}
		return time.Time{}, problem.New(problem.Paused, "the VM is paused", "unpause it")
	}
	if !m.Agent && !agentless {
		return time.Time{}, problem.New(problem.AgentDisconnected, "guest agent not connected", "")
	}
	// Such a probe can never pass without an agent, so its failure says nothing.
	probe := m.VMI.Spec.ReadinessProbe
	probeNeedsAgent := probe != nil && (probe.GuestAgentPing != nil || probe.Exec != nil)
	if agentless && probeNeedsAgent && m.Pod != nil {
		return m.Started, problem.None
	}
	ready := readiness(m.Pod)
	if ready.Status != corev1.ConditionTrue {
		return time.Time{}, problem.New(problem.ProbeFailing, "readiness probe is failing", "")
	}
	// virt-handler sets only LastProbeTime on this condition.
	agentSince := condition(m.VMI, kubevirtv1.VirtualMachineInstanceAgentConnected).LastProbeTime.Time
	return later(m.Started, later(agentSince, ready.LastTransitionTime.Time)), problem.None
}

// unverified returns why the members' health says nothing about etcd, or "".
func (g *Group) unverified() string {
	switch {
	case g.OutOfScope:
		return "etcd is not verified: " + outOfScope
	case !g.isConnected():
		return "etcd is not verified; once the cluster is installed, run " + g.ConnectCommand()
	case g.isConnectionLimited():
		return "etcd is not verified: the connection lacks permissions in the target cluster; connect it again with " + g.ConnectCommand()
	case g.showsOnlyNodes():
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
		return m.storedVerdict.Version != 0 && match(m.storedVerdict)
	})
}
