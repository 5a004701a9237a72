package model

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// DiskUse says whether a guest that could write to the VM's disks has run.
type DiskUse uint8

const (
	DiskUseUnknown DiskUse = iota
	DiskUnused
	DiskUsed
)

// ShouldBootAfterDisk reports whether the target of a one-time override goes behind the disk, where rebootPolicy cannot end the
// override. Firmware skips the disk until the installer has written to it. UEFI skips any disk that does not boot, but
// SeaBIOS hangs on a partition table without boot code, so with BIOS the disk must be known to be blank.
func (m *Machine) ShouldBootAfterDisk(b *BootState, caps Capabilities, efi bool) bool {
	first := m.BootDevices().ForTarget(redfish.BootHdd)
	if !b.IsArmed() || !b.BootsInstallerOnce() || m.WantsTerminate(b, caps) || len(first) == 0 {
		return false
	}
	return m.VM.DiskFirst || !m.IsDiskUsed() && slices.ContainsFunc(m.VM.Template.Disks, func(d Disk) bool {
		return d.Name == first[0].Name && (d.content == contentBlank || d.content == contentUnknown && efi && !caps.RebootPolicy)
	})
}

// DiskFirstChanged reports whether [markers.BootDiskFirst] was set or removed while the override is armed.
func (m *Machine) DiskFirstChanged() bool {
	return m.Boot.IsArmed() && m.Boot.DiskFirst != m.VM.DiskFirst
}

// IsDiskUsed reports whether a guest may have written to the VM's disks.
func (m *Machine) IsDiskUsed() bool {
	return m.DiskUse == DiskUsed || m.canBootGuest() || m.DiskUse == DiskUseUnknown && !m.recordedUnused()
}

// recordedUnused reports whether the VM object itself shows that no guest has run.
func (m *Machine) recordedUnused() bool {
	return !m.VM.everStarted || m.UnusedAt() != 0 && m.UnusedAt() == m.VM.ObservedGeneration
}

func (m *Machine) UnusedAt() int64 {
	if m.Boot == nil {
		return 0
	}
	return m.Boot.Unused
}

// canBootGuest reports whether there is a VMI with anything to boot besides blank disks.
func (m *Machine) canBootGuest() bool {
	if m.VMI == nil {
		return false
	}
	h := &m.VMI.Hardware
	triesAll := h.EFI && !slices.ContainsFunc(h.Disks, func(d Disk) bool { return d.BootOrder > 0 })
	if m.VMI.Conditions.IsTrue("AgentConnected") || slices.ContainsFunc(h.NICs, func(n NIC) bool { return n.BootOrder > 0 || triesAll }) {
		return true
	}
	return slices.ContainsFunc(h.Disks, func(d Disk) bool {
		blank := slices.ContainsFunc(m.VM.Template.Disks, func(t Disk) bool { return t.Name == d.Name && t.content == contentBlank })
		return !blank && d.VolumeKind != "" && d.VolumeKind != volumeCloudInit
	})
}

// trackDiskUse updates DiskUse from the current VM and VMI.
func (m *Machine) trackDiskUse() {
	switch {
	case m.VM == nil, m.DiskUse == DiskUsed:
	case m.VMI != nil && m.VMI.HasRun() && m.canBootGuest():
		m.DiskUse = DiskUsed
	case m.recordedUnused():
		m.DiskUse = DiskUnused
	}
}

// DesiredUnused returns the value that BootState.Unused should have.
func (m *Machine) DesiredUnused() int64 {
	switch {
	case m.DiskUse == DiskUsed:
		return 0
	case m.DiskUse == DiskUnused && !m.canBootGuest() && (m.VMI != nil || !m.VM.HasVMI):
		return m.VM.ObservedGeneration
	default:
		return m.UnusedAt()
	}
}

// markBlank marks the DataVolumes of a control-plane member as blank, which is how the controller creates them.
func (h *Hardware) markBlank() {
	for i := range h.Disks {
		if d := &h.Disks[i]; d.VolumeKind == "dataVolume" && !d.CDROM && !h.isMediaDrive(d.Name) {
			d.content = contentBlank
		}
	}
}
