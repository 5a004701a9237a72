package quorum

import (
	"cmp"
	"slices"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const pinnedISO = "its ISO is on node-local storage and ties it to one node; eject the ISO"

// nextSpec returns what the member's next VMI will be made from, or nil.
func nextSpec(m *Member) *kubevirtv1.VirtualMachineInstanceSpec { return member.TemplateOf(m.VM) }

// hindrance returns why a restart is not known to restore a running member, or "".
func (o *Objects) hindrance(g *Group, m *Member) string {
	if !m.MayVote() {
		return ""
	}
	if nextSpec(m) == nil {
		return "no VM with the label " + markers.Cluster + "=" + g.Name + " would start it again; label its VM, or " + o.overrideAdvice(m)
	}
	if o.ClaimsDenied {
		return "its disks cannot be checked; grant the permission to get and list persistentvolumeclaims"
	}
	if problem := o.diskProblem(m); problem != "" {
		return problem
	}
	if o.OutOfScope && m.Phase == v1alpha1.MemberStalled { // the quorum rule protects it less than an installed member
		return "its installation may have finished unrecorded, because " + outOfScope + "; add this one, or " + o.overrideAdvice(m)
	}
	return cmp.Or(o.startProblem(g, m), o.userDataProblem(m)) // a rollout repairs the last, so that must hide no other
}

func (o *Objects) userDataProblem(m *Member) string {
	if problem := m.Evidence.Previous.UserDataProblem; problem != "" {
		return problem + "; create it again, or " + o.overrideAdvice(m)
	}
	return ""
}

// startProblem returns why the member would not start from its disks, or "".
func (o *Objects) startProblem(g *Group, m *Member) string {
	if m.Started.IsZero() || m.Installer {
		return ""
	}
	switch strategy := intentOf(m.VM, true).Strategy; {
	case strategy != record.Always:
		return "with runStrategy " + string(strategy) + " it would stay off; set the VM's runStrategy to Always, which does not restart it"
	case bootSequence(nextSpec(m)).BootsInstallerFirst():
		return "its next start would boot from CD or network; clear its boot override with `kubevirt-redfish eject vm/" + m.Name +
			" -n " + o.Namespace + " --clear-override`, or give its disk the lowest bootOrder"
	case o.isPinnedByISO(m) && o.Hosts.Spare(g, m): // without a spare node it waits for its own in any case
		return pinnedISO
	default:
		return ""
	}
}

// diskProblem returns why the member's next start would lack data that it has now, with a remedy, or "".
func (o *Objects) diskProblem(m *Member) string {
	if o.Claims == nil {
		return ""
	}
	if d := m.Evidence.Faulty(); d != nil {
		return "its " + d.String() + "; " + o.diskRemedies(m)
	}
	if d := m.Evidence.Copying(); d != nil {
		return "its disk " + d.Name + " has yet to be copied to PersistentVolumeClaim " + d.Destination +
			"; wait for the storage migration, or cancel it by putting " + d.ClaimName + " back into the VM"
	}
	next := member.DisksOf(nextSpec(m))
	for _, d := range next {
		if claim := o.Claims[d.ClaimName]; claim == nil || claim.DeletionTimestamp != nil {
			return "its next start needs PersistentVolumeClaim " + d.ClaimName + ", which is missing or being deleted; " + o.diskRemedies(m)
		}
	}
	isRollingOut := o.Controls(m) && vmpolicy.Revision(m.VM) != m.VMI.Annotations[markers.Revision]
	for _, d := range m.Evidence.Disks {
		isKept := slices.ContainsFunc(next, func(other member.Disk) bool { return other.ClaimName == d.ClaimName })
		isSwapped := slices.ContainsFunc(next, func(other member.Disk) bool { return other.Name == d.Name })
		if !isKept && (isSwapped || !isRollingOut) { // a rollout removes a disk only after a confirmation
			return "its VM no longer has the PersistentVolumeClaim " + d.ClaimName + "; put it back into the VM or, if you meant that, restart the VM yourself"
		}
	}
	return ""
}

func (o *Objects) diskRemedies(m *Member) string {
	remedies := "restore the disk, "
	if o.Controls(m) {
		remedies += replaceAdvice(o.Namespace, m) + ", "
	}
	return remedies + "or " + o.overrideAdvice(m)
}

func replaceAdvice(namespace string, m *Member) string {
	return "give it up with `kubevirt-redfish replace -n " + namespace + " " + m.Name + "`"
}

func (o *Objects) overrideAdvice(m *Member) string {
	return "free the node with `kubevirt-redfish override " + m.Host + " --control-plane " + o.Namespace + "/" + o.Name + " --reason TEXT`"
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
