package member

import (
	"cmp"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// firstVMIWindow is how soon after its VM a VMI must be created to count as the first. No earlier one can have been
// scheduled, booted a system and ended in that time.
const firstVMIWindow = 10 * time.Second

// hasRun reports whether the VM may have run a guest, or may do so at any moment. KubeVirt sets observedGeneration from
// the first VMI and keeps it.
func (a *assessment) hasRun() bool {
	hadVMI := a.VM != nil && (a.VM.Status.Created || a.VM.Status.ObservedGeneration > 0)
	if a.VMI == nil && !hadVMI {
		return false
	}
	return !a.awaitsFirstRootDisk() && !a.wasDeletedBlank()
}

// awaitsFirstRootDisk reports whether the VM has never had a root disk to run on, as while the import of its image fails.
func (a *assessment) awaitsFirstRootDisk() bool {
	wasBlank := a.Previous.Data == v1alpha1.DataBlank || a.replaced
	if !wasBlank || !a.isOwnVM() || a.isRunning() {
		return false
	}
	imageClaim := ImageClaim(a.Plane, a.Name)
	root := cmp.Or(
		a.first(func(d Disk) bool { return d.ClaimName == imageClaim }),
		a.first(func(d Disk) bool { return d.isRoot }), // a template has put another volume in its place
	)
	if root == nil {
		return false
	}
	isListed := root.known.Name != ""
	if root.Claim == nil {
		return !isListed
	}
	return root.Unpopulated && (!isListed || root.known.UID == root.Claim.UID)
}

// awaitsFirstNode reports whether the only VMI that has had a disk with this record has never had a node. KubeVirt sets
// nodeName before it starts a guest, and never clears it.
//
// Such a disk is blank. Its record says Installing nevertheless, because the guest may start while the controller is down.
func (a *assessment) awaitsFirstNode(r Record) bool {
	if a.VMI == nil || a.VMI.Status.NodeName != "" || a.isRunning() {
		return false
	}
	created := a.VMI.CreationTimestamp.Time
	if !r.Since.Equal(created) || !a.runsFirstGuest() {
		return false
	}
	// The record began with this VMI, but an earlier one may have come and gone while the controller was down.
	wasCreatedWithVM := a.VM != nil && created.Sub(a.VM.CreationTimestamp.Time) <= firstVMIWindow
	wasSeenBlank := a.Previous.Data == v1alpha1.DataBlank && a.Previous.Instance == a.VMI.UID
	return wasCreatedWithVM || wasSeenBlank
}

// wasDeletedBlank reports whether the VM is terminating, and the controller has recorded its disks as blank for that
// deletion. The VMI goes before the VM, and would otherwise look like one that ran unobserved.
func (a *assessment) wasDeletedBlank() bool {
	if a.VM == nil || a.VM.DeletionTimestamp == nil || a.VMI != nil {
		return false
	}
	wasSeenBlank := a.Previous.Data == v1alpha1.DataBlank && a.Previous.VM == a.VM.UID
	lacksRecord := func(d Disk) bool { return d.record.State != Blank || d.record.For != d.Claim.UID }
	return wasSeenBlank && !slices.ContainsFunc(a.Disks, lacksRecord)
}

// runsFirstGuest reports whether there is a VMI, and the server has recorded nothing that ran before its present guest.
func (a *assessment) runsFirstGuest() bool {
	if a.VMI == nil {
		return false
	}
	installation := InstallationOf(a.VM)
	if a.VM == nil || !installation.BelongsTo(string(a.VM.UID)) {
		return true
	}
	return installation.Describes(string(a.VMI.UID)) && !installation.Again && !installation.Disk
}
