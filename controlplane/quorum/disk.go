package quorum

import (
	"regexp"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const finishReplacement = "run the same replace command again to finish its replacement"

// claimNotFound matches KubeVirt's words for a VMI that gets no pod until its claim exists.
var claimNotFound = regexp.MustCompile(`PVC \S+ does not exist`)

// AwaitsConfirmedVM reports whether the member has no VM, and may not get one without a confirmation.
func (m *Member) AwaitsConfirmedVM() bool { return m.VM == nil && m.Evidence.Token != "" }

// checkDisks keeps a member that runs without its data, or with old data, from counting towards quorum. Its guest agent cannot tell.
func (o *Objects) checkDisks(m *Member) {
	for i := range m.Evidence.Disks {
		if d := &m.Evidence.Disks[i]; d.Fault == member.Replaced {
			m.fail(o.lostDisk(m, d))
			return
		}
	}
	if d := m.Evidence.RestoredDisk(); d != nil {
		m.fail(problem.New(problem.DiskRestored, "its "+d.String(), "check its etcd, and then confirm the disk as the Progressing condition describes"))
	}
}

func (o *Objects) lostDisk(m *Member, d *member.Disk) problem.Problem {
	return problem.New(problem.DiskLost, "its "+d.String(), o.diskRemedy(m))
}

func (o *Objects) diskRemedy(m *Member) string {
	if m.Evidence.Replacing {
		return finishReplacement
	}
	const giveUp = "unless you can restore the disk, give it up with "
	if o.Controls(m) && o.Plane.Spec.Replicas > 1 {
		return giveUp + "`kubevirt-redfish replace -n " + o.Namespace + " " + m.Name + "`"
	}
	// Nothing can replace an unmanaged or single member, but its node must not stay blocked.
	if m.MayVote() {
		return giveUp + "`kubevirt-redfish override " + m.Node + " --control-plane " + o.Namespace + "/" + o.Name + " --reason TEXT`"
	}
	return "restore the disk"
}

// explainDisks sets a problem that does not change the phase.
func (o *Objects) explainDisks(m *Member) {
	if p := o.missingClaim(m); p.Exists() {
		m.Unschedulable = false
		m.HealthProblem = p
		return
	}
	if m.Evidence.Replacing {
		return
	}
	faulty := m.Evidence.Faulty()
	if m.HealthProblem.Exists() {
		// Whatever else keeps it from starting, it would come back without its data.
		if faulty != nil && !m.MayVote() {
			m.HealthProblem = o.lostDisk(m, faulty)
		}
		return
	}
	// A restored disk matters only once the member runs.
	isOnlyRestored := faulty == nil && !m.Evidence.NeedsVM && m.Evidence.RestoredDisk() != nil
	if m.Evidence.Token != "" && !isOnlyRestored {
		m.HealthProblem = problem.New(problem.AwaitingConfirmation, "it waits for its VM or disks, or for a confirmation", "see the Progressing condition")
		return
	}
	if faulty != nil {
		m.HealthProblem = o.lostDisk(m, faulty)
	}
}

// missingClaim returns the real problem of a member that lacks a claim, which KubeVirt reports as a lack of nodes.
func (o *Objects) missingClaim(m *Member) problem.Problem {
	if !m.Unschedulable {
		return problem.None
	}
	if d := m.Evidence.Faulty(); d != nil && d.Fault != member.Replaced {
		return o.lostDisk(m, d)
	}
	if claimNotFound.MatchString(m.SchedulerMessage()) {
		return problem.New(problem.PVCNotFound, text.Excerpt(m.SchedulerMessage()), seeEvents)
	}
	return problem.None
}
