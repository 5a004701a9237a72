package quorum

import (
	"cmp"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

const justWait = "wait until it is healthy"

// phaseProblems complete a member's problem that has no cause or no remedy of its own.
var phaseProblems = map[v1alpha1.MemberPhase]problem.Problem{
	v1alpha1.MemberMissing:    problem.New(problem.VMMissing, "", "see the Provisioned and Progressing conditions"),
	v1alpha1.MemberOff:        problem.New(problem.PoweredOff, "", "power it on, or install it if it is new"),
	v1alpha1.MemberPending:    problem.New(problem.Pending, "", justWait),
	v1alpha1.MemberStopping:   problem.New(problem.Stopping, "", justWait),
	v1alpha1.MemberMigrating:  problem.New(problem.Migrating, "", justWait),
	v1alpha1.MemberInstalling: {Remedy: "wait until the installation has finished"},
	v1alpha1.MemberStalled:    {Remedy: "its installation has timed out, so repair or reinstall it"},
	v1alpha1.MemberUnhealthy:  {Remedy: "check its etcd, API server and kubelet in the target cluster"},
	v1alpha1.MemberUnknown:    {Remedy: "restore the controller's access to the target cluster"},
}

// Cause returns why the member is not healthy. It is empty for a member that is healthy or leaving.
func (m *Member) Cause() problem.Cause {
	return cmp.Or(m.HealthProblem().Cause, phaseProblems[m.Phase].Cause)
}

func (g *Group) nameOf(m *Member) string { return "member " + m.Name + " of " + g.Name }

// Describe returns text such as "member b of prod is starting (for 40s): guest agent not connected". A zero now omits
// the duration.
func (g *Group) Describe(m *Member, now time.Time) string { return g.describe(m, m.Problem, now) }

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
	detail := g.describe(m, m.HealthProblem().Detail, now)
	switch {
	case m.Evicting:
		return problem.New(problem.Evicting, detail, justWait)
	case m.isStranger:
		return problem.New(problem.NotAMember, detail,
			"it only has the control plane's label, as a clone does, so stop it or remove the label "+markers.Cluster+" from its VM and VMI")
	case m.Healthy():
		return problem.New(problem.TargetUpdating, detail, "wait until the target cluster has finished its update, or uncordon the node there")
	default:
		return problem.New(cmp.Or(m.Cause(), problem.Unspecified), detail, g.remedy(m))
	}
}

func (g *Group) remedy(m *Member) string {
	if own := m.HealthProblem().Remedy; own != "" {
		return own
	}
	if m.Phase == v1alpha1.MemberUnhealthy && m.failsGuestCheck() {
		return g.guestRemedy(m)
	}
	return cmp.Or(phaseProblems[m.Phase].Remedy, justWait)
}

// guestRemedy names the restart first, because it is the commonest repair, unless the member would not come back from it.
func (g *Group) guestRemedy(m *Member) string {
	check := "check the guest and its readiness probe"
	if m.Cause() == problem.AgentDisconnected {
		check = "check that the guest has booted and runs qemu-guest-agent"
	}
	if p := m.RestartProblem(); p.Exists() {
		return check + "; if it hangs, a restart would not restore it: " + p.String()
	}
	command := "power restart --force vm/" + m.Name
	if g.Managed && !g.OutOfScope && g.phaseBlocker(m) == nil { // otherwise the rollout would wait for other members
		command = "rolling-restart " + g.Name + " --member " + m.Name
	}
	remedy := "if the guest hangs, restart it with `kubevirt-redfish " + command + " -n " + g.Namespace + "`, and otherwise " + check
	if restarted := m.Evidence.Previous.RestartedInstance; restarted != "" && restarted != m.Instance {
		return remedy + "; the controller has restarted it once, so it may have to be replaced"
	}
	return remedy
}
