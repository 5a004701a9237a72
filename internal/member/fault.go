package member

import (
	"slices"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// findFaults compares the disks with those that the member ran on. A member that was never used has nothing to lose.
func (a *assessment) findFaults() {
	used := a.Data != v1alpha1.DataBlank || a.hasRun() || a.wasUsed() || a.Previous.Data == v1alpha1.DataFirstInstallation
	if !used || a.replaced {
		return
	}
	for i := range a.Disks {
		a.Disks[i].Fault = a.faultOf(&a.Disks[i])
	}
}

func (a *assessment) faultOf(d *Disk) Fault {
	switch {
	case d.IsTerminating():
		return Terminating
	case d.known.Name == "":
		return a.faultOfUnlisted(d)
	case d.Claim == nil:
		return Missing
	case d.Claim.UID != d.known.UID && !a.isCopy(d):
		return Replaced
	default:
		return ""
	}
}

// faultOfUnlisted judges a disk that is not in the status. That is a new disk if the controller has been watching the
// VM. Otherwise the status may have been lost, and only the other disks can tell.
func (a *assessment) faultOfUnlisted(d *Disk) Fault {
	if a.Plane != nil && a.VM != nil && a.VM.UID == a.Previous.VM {
		return ""
	}
	if d.Claim == nil {
		if a.Plane == nil || a.Data == v1alpha1.DataUsed || a.wasUsed() || a.VM != nil && !a.isOwnVM() {
			return Missing
		}
		return ""
	}
	// A member's disks get their records together, except during the upgrade that writes the first ones.
	othersAreUsed := slices.ContainsFunc(a.Disks, func(other Disk) bool { return other.record.isUsed() && !other.IsTerminating() })
	if a.Plane != nil && !a.hasOldStatus() && othersAreUsed && !d.record.isUsed() {
		return Replaced
	}
	return ""
}

// isCopy reports whether another claim has the data of the known one, after a restore or a storage migration.
func (a *assessment) isCopy(d *Disk) bool {
	if a.VM == nil && d.ClaimName != d.known.ClaimName {
		return false // a new VM would go back to a claim that a restore has swapped out
	}
	fromOldBackup := d.record == Record{} && d.known.UID != "" && isRestored(d.Claim)
	migrated := a.VMI != nil && slices.ContainsFunc(a.VMI.Status.MigratedVolumes, func(v kubevirtv1.StorageMigratedVolumeInfo) bool {
		return v.VolumeName == d.Name && v.SourcePVCInfo != nil && v.SourcePVCInfo.ClaimName == d.known.ClaimName
	})
	return d.record.isUsed() || fromOldBackup || migrated
}

func (e *Evidence) hasLostDisks() bool {
	return slices.ContainsFunc(e.Disks, func(d Disk) bool { return d.isLost() })
}

// Faulty returns the first disk with a fault, or nil.
func (e *Evidence) Faulty() *Disk {
	if i := slices.IndexFunc(e.Disks, func(d Disk) bool { return d.Fault != "" }); i >= 0 {
		return &e.Disks[i]
	}
	return nil
}
