package quorum

import (
	"slices"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

var localISO = problem.New(problem.LocalISO, "its ISO is on node-local storage and ties it to one node", "eject the ISO")

// nextSpec returns what the member's next VMI will be made from, or nil.
func nextSpec(m *Member) *kubevirtv1.VirtualMachineInstanceSpec { return member.TemplateOf(m.VM) }

// checkNextStart returns why a restart is not known to restore a running member.
func (o *Objects) checkNextStart(g *Group, m *Member) problem.Problem {
	if !m.MayVote() {
		return problem.None
	}
	if nextSpec(m) == nil {
		return problem.New(problem.NoVM, "no VM with the label "+markers.Cluster+"="+g.Name+" would start it again", "label its VM")
	}
	if p := o.checkNextDisks(m); p.Exists() {
		return p
	}
	// The quorum rule protects a stalled member less than an installed one.
	if o.OutOfScope && m.Phase == v1alpha1.MemberStalled {
		return problem.New(problem.InstallationUnrecorded, "its installation may have finished unrecorded, because "+outOfScope, addNamespace)
	}
	if p := o.checkNextBoot(g, m); p.Exists() {
		return p
	}
	// A rollout repairs this problem and therefore ignores it, so it comes last and hides no other.
	if detail := m.Evidence.Previous.UserDataProblem; detail != "" {
		return problem.New(problem.UserDataUnusable, detail, "create it again")
	}
	return problem.None
}

// checkNextBoot returns why the member would not start from its disks.
func (o *Objects) checkNextBoot(g *Group, m *Member) problem.Problem {
	if m.Started.IsZero() || m.Installer {
		return problem.None
	}
	if strategy := intentOf(m.VM, true).Strategy; strategy != record.Always {
		return problem.New(problem.RunStrategy, "with runStrategy "+string(strategy)+" it would stay off",
			"set the VM's runStrategy to Always, which does not restart it")
	}
	if member.BootSequence(nextSpec(m)).BootsInstallerFirst() {
		serverHasSetOrder := m.VM.Spec.Template.ObjectMeta.Annotations[record.BootRecordAnnotation] != ""
		hasVirtualMedia := member.MediumOf(nextSpec(m), markers.CdDisk) == bootorder.AnyContent
		remedy := "give its disk the lowest bootOrder"
		if serverHasSetOrder || hasVirtualMedia {
			remedy = "clear its boot override with `kubevirt-redfish eject vm/" + m.Name + " -n " + o.Namespace + " --clear-override`"
		}
		return problem.New(problem.BootsInstaller, "its next start would boot from CD or network", remedy)
	}
	// Without a spare node it waits for its own in any case.
	if o.isPinnedByISO(m) && o.Nodes.Spare(g, m) {
		return localISO
	}
	return problem.None
}

// checkNextDisks returns why the member's next start may lack data that it has now.
func (o *Objects) checkNextDisks(m *Member) problem.Problem {
	if o.ClaimsDenied {
		return problem.New(problem.DisksUnreadable, "its disks cannot be checked", "grant the permission to get and list persistentvolumeclaims")
	}
	if o.Claims == nil {
		return problem.None
	}
	if d := m.Evidence.Faulty(); d != nil {
		return o.lostDisk(m, d)
	}
	if d := m.Evidence.Copying(); d != nil {
		return problem.New(problem.DiskCopying, "its disk "+d.Name+" has yet to be copied to PersistentVolumeClaim "+d.Destination,
			"if the storage migration does not finish, cancel it by putting "+d.ClaimName+" back into the VM")
	}
	next := member.DisksOf(nextSpec(m))
	for _, d := range next {
		if claim := o.Claims[d.ClaimName]; claim == nil || claim.DeletionTimestamp != nil {
			detail := "its next start needs PersistentVolumeClaim " + d.ClaimName + ", which is missing or being deleted"
			return problem.New(problem.NextDiskMissing, detail, o.diskRemedy(m))
		}
	}
	for _, d := range m.Evidence.Disks {
		isKept := slices.ContainsFunc(next, func(other member.Disk) bool { return other.ClaimName == d.ClaimName })
		isSwapped := slices.ContainsFunc(next, func(other member.Disk) bool { return other.Name == d.Name })
		// A rollout removes a disk only after a confirmation.
		isConfirmed := o.hasNewTemplate(m) && !isSwapped
		if !isKept && !isConfirmed {
			return problem.New(problem.DiskRemoved, "its VM no longer has the PersistentVolumeClaim "+d.ClaimName,
				"put it back into the VM, unless you mean to restart the VM yourself without it")
		}
	}
	return problem.None
}

// isPinnedByISO reports whether a medium, and no disk, ties the member to a node.
func (o *Objects) isPinnedByISO(m *Member) (pinned bool) {
	next := nextSpec(m)
	if next == nil {
		return false
	}
	for _, v := range next.Volumes {
		if !o.PinnedClaims[vmpolicy.ClaimName(v)] {
			continue
		}
		if !slices.ContainsFunc(next.Domain.Devices.Disks, func(d kubevirtv1.Disk) bool { return d.Name == v.Name && d.CDRom != nil }) {
			return false
		}
		pinned = true
	}
	return pinned
}
