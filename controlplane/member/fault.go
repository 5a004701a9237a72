package member

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// findFaults compares the disks with those that the member ran on. A member that was never used has nothing to lose.
func (a *assessment) findFaults() {
	used := a.Data != v1alpha1.DataBlank || a.hasRun() || a.wasUsed() || a.Previous.Data == v1alpha1.DataFirstInstallation
	if !used || a.replaced {
		return
	}
	for i := range a.Disks {
		d := &a.Disks[i]
		if d.Fault = a.faultOf(d); d.Fault == Restored && a.RestoreVerified {
			d.accept()
		}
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
	case d.Claim.UID == d.known.UID, a.hasMigrated(d):
		return ""
	case d.isCopy():
		return Restored
	case d.isSameVolume():
		return ""
	default:
		return Replaced
	}
}

// faultOfUnlisted judges a disk for which no earlier claim is known. That is a new disk if the controller has been
// watching the VM. Otherwise the status may have been lost, and only the claims can tell.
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
	switch {
	case !a.isManaged(): // nobody could confirm its disks
		return ""
	case d.isCopy():
		return Restored
	case a.lacksRecord(d), d.assignment.isDoubtful():
		return Replaced
	default:
		return ""
	}
}

// lacksRecord reports whether only the member's other disks are recorded as used. They all get their records together,
// except during the upgrade that writes the first ones.
func (a *assessment) lacksRecord(d *Disk) bool {
	othersAreUsed := slices.ContainsFunc(a.Disks, func(other Disk) bool { return other.record.isUsed() && !other.IsTerminating() })
	return !a.hasOldStatus() && othersAreUsed && !d.record.isUsed()
}

// hasMigrated reports whether the VMI that ran on the known claim now runs on another. Only a storage migration does
// that, and until it has succeeded the disk's claim is its source.
func (a *assessment) hasMigrated(d *Disk) bool {
	return d.known.Instance != "" && d.known.Instance == a.vmiUID() && d.ClaimName != d.known.ClaimName
}

// isCopy reports whether the claim was filled from a snapshot, a backup or a clone, and has not been accepted since.
// Accepting it puts its own volume into its record.
func (d *Disk) isCopy() bool {
	describesOtherVolume := d.record.Volume == "" || d.record.Volume != d.Claim.Spec.VolumeName
	predatesRecords := d.record == Record{} && d.known.UID != ""
	return isRestored(d.Claim) && (d.record.isUsed() && describesOtherVolume || predatesRecords)
}

// isSameVolume reports whether the known claim was created again for its PersistentVolume. A record that describes
// another volume is void.
func (d *Disk) isSameVolume() bool {
	return d.ClaimName == d.known.ClaimName && d.record.isUsed() && !d.assignment.isDoubtful()
}

func (e *Evidence) hasLostDisks() bool {
	return slices.ContainsFunc(e.Disks, func(d Disk) bool { return d.isLost() })
}

// Faulty returns the first disk whose data is lost or about to be, or nil. A restored disk has data.
func (e *Evidence) Faulty() *Disk {
	return e.first(func(d Disk) bool { return d.Fault != "" && d.Fault != Restored })
}

// RestoredDisk returns the first disk with the fault [Restored], or nil.
func (e *Evidence) RestoredDisk() *Disk {
	return e.first(func(d Disk) bool { return d.Fault == Restored })
}

// IsWholeRestore reports whether every member that may hold etcd's data has been restored, so that none is ahead of
// another. It is false while a restore has yet to bring some member's disks.
func IsWholeRestore(members []*Evidence) bool {
	return !slices.ContainsFunc(members, func(e *Evidence) bool {
		mayBeAhead := e.objects.isManaged() && (e.Installed || e.hasLostDisks())
		return mayBeAhead && e.RestoredDisk() == nil
	})
}
