package model

import (
	"cmp"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// InstallerBoot returns the record of the last VMI that has consumed a one-time boot from a CD or the network, whether
// or not it is stored yet.
func (m *Machine) InstallerBoot() record.Installation {
	installation := record.ParseInstallation(m.VM.Annotations.InstallerBoot)
	if installation.Version > record.InstallationVersion || !m.IsActive() {
		return installation
	}
	if !installation.Describes(m.VMI.UID) && m.hasConsumedInstallerBoot() {
		installation = record.Installation{Version: record.InstallationVersion, VMI: m.VMI.UID}
	}
	if installation.Describes(m.VMI.UID) && installation.Since.IsZero() { // it is new, or from an earlier release
		installation.Since = cmp.Or(m.VMI.RunningSince, m.VMI.Created).UTC()
	}
	return installation
}

func (m *Machine) hasConsumedInstallerBoot() bool {
	if m.IsOverrideConsumed() && m.Boot.BootsInstallerOnce() {
		return true
	}
	// A VMI that was created from a restored spec has the override, although the VM's annotation does not.
	return m.IsActive() && m.VMI.Hardware.installerOnce && m.VMI.HasRun()
}

// InstallerBootValue returns the value of [record.InstallationAnnotation].
func InstallerBootValue(r record.Installation) string { return annotationValue(r) }

// IsInstallerVMI reports whether the active VMI has consumed a one-time boot from a CD or the network.
func (m *Machine) IsInstallerVMI() bool {
	return m.HasVM() && m.IsActive() && m.InstallerBoot().Describes(m.VMI.UID)
}

// MayRunInstaller reports whether the active VMI may still be running the installer of its one-time boot.
func (m *Machine) MayRunInstaller(now time.Time) bool {
	return m.IsActive() && m.InstallerBoot().MayRunInstaller(m.VMI.UID, now)
}

// IsInstallerBootOver reports whether the stored record is about a VMI that has ended.
func (m *Machine) IsInstallerBootOver() bool {
	return m.InstallerBoot().VMI != "" && !m.IsInstallerVMI()
}
