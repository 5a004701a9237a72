package model

import (
	"cmp"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// InstallerBoot returns the record of the last VMI that has consumed a one-time boot from a CD or the network, or has
// continued its installation, whether or not the record is stored yet.
func (m *Machine) InstallerBoot() record.Installation { return m.installerBoot(m.currentCD()) }

func (m *Machine) installerBoot(cd *Medium) record.Installation {
	r := record.ParseInstallation(m.VM.Annotations.InstallerBoot)
	isNeeded := m.IsActive() || m.memberReport() != nil
	if !isNeeded || r.Version > record.InstallationVersion {
		return r
	}
	if uid := m.unrecordedInstaller(r); uid != "" {
		r = record.Installation{Version: record.InstallationVersion, VM: m.VM.UID, VMI: uid, Again: r.BelongsTo(m.VM.UID)}
	} else if m.continuesInstallation(cd) && !r.Describes(m.VMI.UID) {
		r = m.ContinuedInstallation()
	}
	if m.VMI != nil && r.Describes(m.VMI.UID) && r.Since.IsZero() { // it is new, or from an earlier release
		r.VM = m.VM.UID
		r.Since = cmp.Or(m.VMI.RunningSince, m.VMI.Created).UTC()
	}
	if r.BelongsTo(m.VM.UID) && r.End == "" {
		r.End = m.installerEnd(r.VMI)
	}
	return m.withDiskTried(r)
}

// continuesInstallation reports whether the guest may have booted the image of an unfinished installation without a one-time
// boot: by falling through to it, or with a Continuous override.
func (m *Machine) continuesInstallation(cd *Medium) bool {
	if !m.HasRunningGuest() || !m.isUnfinished(cd) || m.awaitsImageGuest() {
		return false
	}
	return imagePosition(&m.VMI.Hardware, cd) > 0 || m.runsContinuousImage()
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
