package model

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// The server applies the controller's rule for the end of a first installation too, because the controller may be behind
// or down.

// mayHaveBootedDisk reports whether a system may have run from the disks that the controller has reported as unused.
func (m *Machine) mayHaveBootedDisk(unused *record.UnusedDisks) bool {
	if unused.Until.IsZero() { // the report is from before the first start, which ends it
		return m.HasStarted()
	}
	first := bootorder.FirstInstallation{HasImage: unused.Image}
	if r := m.InstallerBoot(); r.BelongsTo(m.VM.UID) {
		first.Record = r
	}
	if m.VMI != nil {
		cd := m.Medium(redfish.MediaCd)
		first.VMI = bootorder.VMI{
			UID: m.VMI.UID, Sequence: m.VMI.Hardware.firmwareSequence(), HasRun: m.VMI.HasRun(), IsFirst: !m.VMI.Created.After(unused.Since),
			IsOneTimeBoot: m.VMI.Hardware.installerOnce, WasEjected: cd != nil && cd.EjectedFrom == m.VMI.UID,
		}
	}
	return first.DiskBoot() != bootorder.DiskNotBooted
}

// MayRunFromDisk reports whether the active VMI of a managed member may run an installed system, healthy or not.
func (m *Machine) MayRunFromDisk() bool {
	r := m.memberReport()
	if r == nil || !m.IsActive() || m.Guest() == bootorder.GuestInstaller {
		return false
	}
	return r.Unused == nil || m.mayHaveBootedDisk(r.Unused)
}

// withDiskTried returns the current record with what the stored one is about to lose, and with a VMI that has followed it
// unrecorded. The controller may see neither.
func (m *Machine) withDiskTried(current record.Installation) record.Installation {
	if r := m.memberReport(); r == nil || r.Unused == nil || !current.BelongsTo(m.VM.UID) {
		return current
	}
	stored := record.ParseInstallation(m.VM.Annotations.InstallerBoot)
	replacesStored := stored.BelongsTo(m.VM.UID) && stored.VMI != current.VMI
	isFollowed := m.VMI != nil && m.VMI.HasRun() && !current.Describes(m.VMI.UID)
	if replacesStored && stored.MayHaveBootedDisk() {
		current.DiskTried = true
	}
	if isFollowed && !m.VMI.Hardware.firmwareSequence().BootsInstallerFirst() {
		current.DiskTried = true
	}
	return current
}
