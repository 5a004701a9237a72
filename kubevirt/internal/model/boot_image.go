package model

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// OnceFromCD is the override with which the service boots an image.
var OnceFromCD = &BootState{Enabled: redfish.BootOnce, Target: redfish.BootCd}

// NextFirmware returns what an image must be bootable with. That is unknown until a preference has been applied, and on
// architectures whose default differs from that of amd64.
func (m *Machine) NextFirmware() iso.Firmware {
	template := &m.VM.Template
	awaitsPreference := m.VM.Preference != "" && !template.HasBootloader() && m.FirmwareSource() == template
	switch {
	case awaitsPreference, !template.IsAMD64():
		return ""
	case m.FirmwareSource().EFI:
		return iso.UEFI
	default:
		return iso.BIOS
	}
}

// TriesImage reports whether the active VMI has a one-time boot in which the virtual CD has an image, and is the first CD
// that the firmware tries. The log does not say which drive is which.
func (m *Machine) TriesImage() bool {
	if !m.IsInstallerVMI() || m.VMI.Hardware.Drive(redfish.MediaCd).volume() == "" {
		return false
	}
	return m.VMI.Hardware.firmwareSequence().OneTimeTarget().Name == DiskNames[redfish.MediaCd]
}

// HasPassedOverImage reports whether the firmware of the active VMI has failed to boot the image, which may have been
// ejected since.
func (m *Machine) HasPassedOverImage() bool {
	return m.IsInstallerVMI() && m.InstallerBoot().Image == record.ImagePassedOver
}

// retryWindow is how long a guest that the firmware has booted instead of an image counts as part of that attempt.
const retryWindow = time.Hour

// RunsOnlyFailedAttempt reports whether the VMI is what is left of a boot of an image that has just failed, so that
// another attempt interrupts nothing.
func (m *Machine) RunsOnlyFailedAttempt(now time.Time) bool {
	return m.HasPassedOverImage() && (m.HasBootedNothing() || now.Sub(m.VMI.RunningSince) < retryWindow)
}

// BootedBlankDisks reports whether KubeVirt.BootImage has started the active VMI, and the disks were blank until then.
func (m *Machine) BootedBlankDisks() bool {
	a := m.BootAction()
	isAboutToEnd := a.Is(ActionStarting) && m.IsOverrideConsumed() // the log can be quicker than the reconciler
	hasEndedWithVMI := a.Is(ActionDone) && !m.VMI.RunningSince.After(a.Ended)
	return (isAboutToEnd || hasEndedWithVMI) && a.Blank
}

// InstallationDisk returns the disk that an installer is expected to write to, or nil: the first persistent one in the
// boot order or else in the spec, and failing that the first of any kind.
func (m *Machine) InstallationDisk() *Disk {
	template, devices := &m.VM.Template, m.BootDevices()
	var first *Disk
	for _, device := range slices.Concat(devices.UserSequence(), devices) {
		if !device.isBootableDisk() {
			continue
		}
		d := template.Disk(device.Name)
		if template.IsPersistentDisk(d) {
			return d
		}
		if first == nil {
			first = d
		}
	}
	return first
}

// Disk returns the named disk, or nil.
func (h *Hardware) Disk(name string) *Disk {
	if i := slices.IndexFunc(h.Disks, func(d Disk) bool { return d.Name == name }); i >= 0 {
		return &h.Disks[i]
	}
	return nil
}

// MayNeedImage reports whether the guest may be running, or is about to run, an installer from the virtual CD.
func (m *Machine) MayNeedImage(now time.Time) bool {
	isOn := m.IsActive() || m.Intent().Power != record.Off
	if !isOn || !m.Medium(redfish.MediaCd).IsInserted() {
		return false
	}
	armed := m.NextBoot().ArmedInstaller
	isSelected := armed != nil && armed.Kind == redfish.BootCd
	if isSelected && !m.HasRunningGuest() {
		return true
	}
	if !m.IsActive() || m.HasPassedOverImage() || m.Guest() == bootorder.GuestOnDisk {
		return false
	}
	switch phase := m.MemberPhase(); {
	case m.currentReport() == nil:
	case phase == record.MemberHealthy:
		return false
	case phase == record.MemberInstalling, phase == record.MemberStalled:
		return true // for as long as that lasts: if the log shows nothing, the controller takes an eject for the end
	}
	hasBootedSelected := isSelected && m.Guest() == bootorder.GuestInstaller // as under Continuous
	return m.MayRunInstaller(now) || hasBootedSelected
}
