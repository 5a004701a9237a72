package quorum

import (
	"cmp"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// The problems that the hosting cluster sees in a running guest.
const (
	problemPaused  = "the VM is paused"
	problemIOError = "the VM is paused after an I/O error"
	problemNoAgent = "guest agent not connected"
	problemProbe   = "readiness probe is failing"
)

// The problems of a member without a current verdict.
const (
	problemNoCheck  = "waiting for the first target cluster health check"
	problemOldCheck = "the last target cluster health check is too old"
)

const problemNoNode = "no node is available"

const justWait = "wait until it is healthy"

var problemRemedies = map[string]string{
	problemPaused:   "unpause it",
	problemIOError:  "repair its storage, after which KubeVirt resumes it",
	problemNoAgent:  "check that the guest has booted and runs qemu-guest-agent",
	problemProbe:    "check the guest and its readiness probe",
	problemNoCheck:  justWait,
	problemOldCheck: "check that the controller runs and can update the VMs",
}

var phaseRemedies = map[v1alpha1.MemberPhase]string{
	v1alpha1.MemberMissing:    "see the Provisioned and Progressing conditions",
	v1alpha1.MemberOff:        "power it on, or install it if it is new",
	v1alpha1.MemberPending:    "see the Events of its VM",
	v1alpha1.MemberInstalling: "wait until the installation has finished",
	v1alpha1.MemberStalled:    "its installation has timed out, so repair or reinstall it",
	v1alpha1.MemberHealthy:    "wait until the target cluster has finished its update, or uncordon the node there",
	v1alpha1.MemberUnhealthy:  "check its etcd, API server and kubelet in the target cluster",
	v1alpha1.MemberUnknown:    "restore the controller's access to the target cluster",
}

// failsCheck is false for a member that only needs time to start.
func (m *Member) failsCheck() bool {
	return m.Phase == v1alpha1.MemberUnhealthy || m.Phase == v1alpha1.MemberUnknown
}

// remedy says what to do about a member that others wait for. It returns "" if Problem already does.
func (g *Group) remedy(m *Member) string {
	switch {
	case m.Evicting:
		return justWait
	case m.isStranger:
		return "it only has the control plane's label, as a clone does, so stop it or remove the label " + markers.Cluster + " from its VM and VMI"
	case strings.Contains(m.Problem, "; "):
		return ""
	case m.lacksDisk && g.Managed:
		return "restore the disk, or " + replaceAdvice(g.Namespace, m)
	case m.lacksDisk:
		return "restore the disk"
	case m.isPinned && !m.inTransit:
		return "it cannot be scheduled where its volumes' node affinity requires, so repair that node, free resources on it, or replace the member"
	case m.Unschedulable:
		return "uncordon the node that was drained before (release it if a HostMaintenance holds it), repair a lost one, or add a node"
	case m.failsCheck():
		return g.checkRemedy(m)
	case m.Phase == v1alpha1.MemberPending && m.inTransit:
		return justWait
	default:
		return cmp.Or(phaseRemedies[m.Phase], justWait)
	}
}

// checkRemedy is for a member that fails a check.
func (g *Group) checkRemedy(m *Member) string {
	if m.failsGuestCheck {
		return g.hangRemedy(m)
	}
	return cmp.Or(problemRemedies[m.Problem], phaseRemedies[m.Phase])
}

// hangRemedy names the restart first, because it is the commonest repair, unless the member would not come back from it.
func (g *Group) hangRemedy(m *Member) string {
	if m.Hindrance != "" {
		return problemRemedies[m.Problem] + "; if it hangs, a restart would not restore it: " + m.Hindrance
	}
	command := "power restart --force vm/" + m.Name
	if g.Managed && !g.OutOfScope && g.Refusal(m) == nil { // otherwise the rollout would wait for other members
		command = "rolling-restart " + g.Name + " --member " + m.Name
	}
	remedy := "if the guest hangs, restart it with `kubevirt-redfish " + command + " -n " + g.Namespace + "`, and otherwise " + problemRemedies[m.Problem]
	if restarted := m.Evidence.Previous.RestartedInstance; restarted != "" && restarted != m.Instance {
		return remedy + "; the controller has restarted it once, so it may have to be replaced"
	}
	return remedy
}
