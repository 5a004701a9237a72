package model

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// OnceFromCD is the override with which the service boots an image.
var OnceFromCD = &BootState{Enabled: redfish.BootOnce, Target: redfish.BootCd}

// NextFirmware returns what an image must be bootable with. That is unknown until a preference has been applied, and on
// architectures whose default differs from that of amd64.
func (m *Machine) NextFirmware() iso.Firmware {
	switch {
	case m.awaitsPreference(), !m.VM.Template.IsAMD64():
		return ""
	case m.FirmwareSource().EFI:
		return iso.UEFI
	default:
		return iso.BIOS
	}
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
