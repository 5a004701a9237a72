package quorum

import (
	"cmp"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const justWait = "wait until it is healthy"

// phaseProblems complete a member's problem that has no cause or no remedy of its own.
var phaseProblems = map[v1alpha1.MemberPhase]problem.Problem{
	v1alpha1.MemberMissing:    problem.New(problem.VMMissing, "", "see the Provisioned and Progressing conditions"),
	v1alpha1.MemberOff:        problem.New(problem.PoweredOff, "", "power it on"),
	v1alpha1.MemberPending:    problem.New(problem.Pending, "", justWait),
	v1alpha1.MemberStopping:   problem.New(problem.Stopping, "", justWait),
	v1alpha1.MemberMigrating:  problem.New(problem.Migrating, "", justWait),
	v1alpha1.MemberInstalling: {Remedy: "wait until the installation has finished"},
	v1alpha1.MemberStalled:    {Remedy: "its installation has timed out, so look at its console"},
	v1alpha1.MemberUnhealthy:  {Remedy: "check its etcd, API server and kubelet in the target cluster"},
	v1alpha1.MemberUnknown:    {Remedy: "restore the controller's access to the target cluster"},
}

// Cause returns why the member is not healthy. It is empty for a member that is healthy or leaving.
func (m *Member) Cause() problem.Cause {
	return cmp.Or(m.HealthProblem.Cause, phaseProblems[m.Phase].Cause)
}

func (g *Group) nameOf(m *Member) string { return "member " + m.Name + " of " + g.Name }

// Describe returns text such as "member b of prod is starting (for 40s): guest agent not connected". A zero now omits
// the duration.
func (g *Group) Describe(m *Member, now time.Time) string {
	return g.describe(m, m.HealthProblem.String(), now)
}

func (g *Group) describe(m *Member, detail string, now time.Time) string {
	description := g.nameOf(m) + " is "
	switch {
	case m.Evicting:
		return description + "being evicted"
	case m.Healthy() && m.Updating != "":
		return description + "healthy, but " + m.Updating
	case m.Phase == v1alpha1.MemberUnknown:
		description += "in an unknown state"
	default:
		description += strings.ToLower(string(m.Phase))
	}
	if !m.Since.IsZero() && now.After(m.Since) {
		description += " (for " + now.Sub(m.Since).Round(time.Second).String() + ")"
	}
	if detail != "" {
		description += ": " + detail
	}
	return description
}

// Explain returns the blocker of those that wait for m. Unlike the member's own problem, it always has a cause and a remedy.
func (g *Group) Explain(m *Member, now time.Time) problem.Problem {
	detail := g.describe(m, m.HealthProblem.Detail, now)
	switch {
	case m.Evicting:
		return problem.New(problem.Evicting, detail, justWait)
	case m.isStranger:
		return problem.New(problem.NotAMember, detail,
			"it only has the control plane's label, as a clone does, so remove the label "+markers.Cluster+" from its VM and VMI")
	case m.Healthy():
		return explainUpdate(m.machineConfig, detail)
	default:
		return problem.New(cmp.Or(m.Cause(), problem.Unspecified), detail, g.remedy(m))
	}
}

// explainUpdate is for a healthy member that the target cluster may be about to take down.
func explainUpdate(state MachineConfigState, detail string) problem.Problem {
	if state == MachineConfigDegraded {
		return DegradedNode(detail, "master, or arbiter,")
	}
	remedy := "unless the target cluster is updating, uncordon the node there"
	if state == MachineConfigWorking {
		remedy = "wait until the target cluster has finished its update"
	}
	return problem.New(problem.TargetUpdating, detail, remedy)
}

// DegradedNode returns the problem of a voter that the machine-config operator has failed to update.
func DegradedNode(detail, pool string) problem.Problem {
	return problem.New(problem.TargetNodeDegraded, detail, "repair the error that the MachineConfigPool "+pool+" reports there")
}

func (g *Group) remedy(m *Member) string {
	if own := m.HealthProblem.Remedy; own != "" {
		return own
	}
	if m.Phase == v1alpha1.MemberUnhealthy && m.failsGuestCheck() {
		return g.guestRemedy(m)
	}
	needsInstaller := m.Evidence != nil && m.Evidence.Data == v1alpha1.DataBlank && !g.hasImage
	if m.Phase == v1alpha1.MemberOff && needsInstaller {
		return "install it, for example with `kubevirt-redfish boot " + g.Name + " --member " + m.Name + " -n " + g.Namespace + " --iso FILE`"
	}
	return cmp.Or(phaseProblems[m.Phase].Remedy, justWait)
}

// guestRemedy is for a guest that does not respond. Only the target cluster can tell a hang from a stopped agent.
func (g *Group) guestRemedy(m *Member) string {
	repair := "check the guest's readiness probe"
	if m.Cause() == problem.AgentDisconnected {
		repair = "start qemu-guest-agent in the guest"
	}
	if m.EtcdWorks() {
		return "its etcd works, so " + repair
	}
	if m.targetCheck == targetReportsUp {
		return "the target cluster reports it as ready, so " + repair
	}
	if p := m.RestartProblem; p.Exists() {
		return "a restart would not restore it: " + p.String()
	}
	if restarted := m.Evidence.Previous.RestartedInstance; restarted != "" && restarted != m.VMIUID {
		return "the controller has restarted it once without success, so look at its console"
	}
	if m.isCertainlyDown() {
		return "the guest hangs, so restart it with " + g.restartCommand(m)
	}
	return repair + ", or if the guest hangs, restart it with " + g.restartCommand(m)
}

// restartCommand prefers the rollout, which checks quorum once more, unless that would wait.
func (g *Group) restartCommand(m *Member) string {
	hasRollout := g.Managed && !g.OutOfScope
	rolloutWaits := g.isRolloutBusy || m.isNodeDraining || g.restartBlocker(m) != nil
	if hasRollout && !rolloutWaits {
		return "`kubevirt-redfish rolling-restart " + g.Name + " --member " + m.Name + " -n " + g.Namespace + "`"
	}
	return "`kubevirt-redfish power restart --force vm/" + m.Name + " -n " + g.Namespace + "`"
}
