package model

import (
	"cmp"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// InstallerBoot returns the record of the last VMI that has consumed a one-time boot from a CD or the network, or has
// continued its installation, whether or not the record is stored yet.
func (m *Machine) InstallerBoot() record.Installation {
	installation := record.ParseInstallation(m.VM.Annotations.InstallerBoot)
	if installation.Version > record.InstallationVersion || !m.IsActive() && m.memberReport() == nil {
		return installation
	}
	if uid := m.unrecordedInstaller(installation); uid != "" {
		installation = record.Installation{Version: record.InstallationVersion, VM: m.VM.UID, VMI: uid, Again: installation.BelongsTo(m.VM.UID)}
	} else if m.continuesInstallation() && !installation.Describes(m.VMI.UID) {
		installation = m.ContinuedInstallation()
	}
	if m.VMI != nil && installation.Describes(m.VMI.UID) && installation.Since.IsZero() { // it is new, or from an earlier release
		installation.VM = m.VM.UID
		installation.Since = cmp.Or(m.VMI.RunningSince, m.VMI.Created).UTC()
	}
	if installation.BelongsTo(m.VM.UID) && installation.End == "" {
		installation.End = m.installerEnd(installation.VMI)
	}
	return installation
}

// ContinuedInstallation returns a new record for the active VMI, which has no one-time boot of its own.
func (m *Machine) ContinuedInstallation() record.Installation {
	return record.Installation{Version: record.InstallationVersion, VM: m.VM.UID, VMI: m.VMI.UID, Again: true, Continued: true}
}

// unrecordedInstaller returns the UID of a VMI that has consumed a one-time boot and is not the stored one, or "".
func (m *Machine) unrecordedInstaller(stored record.Installation) string {
	consumed := m.IsOverrideConsumed() && m.Boot.BootsInstallerOnce()
	if m.VMI == nil {
		isStored := stored.BelongsTo(m.VM.UID) && stored.End == "" // a follower of the log was quicker
		if consumed && !isStored {
			return deletedVMI
		}
		return ""
	}
	// A VMI that was created from a restored spec has the override, although the VM's annotation does not.
	restored := m.IsActive() && m.VMI.Hardware.installerOnce && m.VMI.HasRun()
	if (consumed || restored) && !stored.Describes(m.VMI.UID) {
		return m.VMI.UID
	}
	return ""
}

// installerEnd returns what has followed the VMI with that UID, or "" if that is still open.
func (m *Machine) installerEnd(uid string) record.InstallerEnd {
	if m.VMI != nil && m.VMI.UID != uid && m.VMI.HasRun() {
		return record.InstallerRestarted
	}
	if m.HasCrashed() && m.VMI.UID == uid {
		return record.InstallerStopped
	}
	if m.IsActive() || m.Intent().Power != record.Off {
		return ""
	}
	return record.InstallerStopped
}

// IsInstallerVMI reports whether the active VMI is the one of [Machine.InstallerBoot].
func (m *Machine) IsInstallerVMI() bool {
	return m.HasVM() && m.IsActive() && m.InstallerBoot().Describes(m.VMI.UID)
}

// Guest returns what the active VMI has booted.
func (m *Machine) Guest() bootorder.Guest {
	sequence := m.VMI.Hardware.firmwareSequence()
	if cd := m.Medium(redfish.MediaCd); cd != nil && cd.EjectedFrom == m.VMI.UID { // a live system survives that
		for i := range sequence {
			if sequence[i].Name == VirtualCD.ID {
				sequence[i].Medium = bootorder.AnyContent
			}
		}
	}
	return sequence.Guest(m.VMI.UID, m.InstallerBoot())
}

// MayRunInstaller reports whether the active VMI may still be running the installer of its one-time boot.
func (m *Machine) MayRunInstaller(now time.Time) bool {
	return m.IsActive() && m.InstallerBoot().MayRunInstaller(m.VMI.UID, now)
}

// IsInstallerBootOver reports whether the service should remove the stored record now. That of a member outlives its VMI,
// because the controller may have missed the VMI. So does the evidence that the disks are still blank.
func (m *Machine) IsInstallerBootOver() bool {
	installation := m.InstallerBoot()
	isForController := m.memberReport() != nil && installation.BelongsTo(m.VM.UID)
	return installation.VMI != "" && !m.IsInstallerVMI() && !isForController && !m.HasBootedNothing()
}
