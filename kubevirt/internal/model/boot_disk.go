package model

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// ShouldBootAfterDisk reports whether the target of a one-time override goes behind the disk, where rebootPolicy cannot end the
// override. Firmware skips the disk until the installer has written to it.
func (m *Machine) ShouldBootAfterDisk(b *BootState, caps Capabilities, efi bool) bool {
	first := m.BootDevices().ForTarget(redfish.BootHdd)
	isOneTimeBoot := b.IsArmed() && b.BootsInstallerOnce()
	if !isOneTimeBoot || m.WantsTerminate(b, caps) || len(first) == 0 {
		return false
	}
	// UEFI skips any disk that does not boot, but SeaBIOS hangs on a partition table without boot code. The guess skips
	// the installer if the disk does boot, so it is the last resort.
	mayGuess := efi && !caps.RebootPolicy && !m.CanLogBoots(caps)
	d := m.VM.Template.Disk(first[0].Name)
	if m.VM.DiskFirst || d.VolumeKind == "emptyDisk" { // each VMI gets a new emptyDisk
		return true
	}
	isUnused := !m.HasStarted() && !m.inheritsDisks()
	beganBlank := d.content == contentBlank || d.content == contentUnknown && mayGuess
	return isUnused && beganBlank
}

// MaybeBootableDisk names the disk that [BootState.AfterDisk] puts first, unless it does so because the disk is known to be
// blank. Then it returns "".
func (m *Machine) MaybeBootableDisk() string {
	first := m.BootDevices().ForTarget(redfish.BootHdd)
	if len(first) == 0 {
		return ""
	}
	d := m.VM.Template.Disk(first[0].Name)
	// Only the annotation puts a used disk first.
	mayBeUsed := m.VM.DiskFirst && (m.HasStarted() || m.inheritsDisks())
	if d.VolumeKind == "emptyDisk" || d.content == contentBlank && !mayBeUsed {
		return ""
	}
	return d.Name
}

// MayHaveSkippedInstaller reports whether the service has put a disk before the target of the active VMI's one-time boot, and
// nothing shows which of them has started.
func (m *Machine) MayHaveSkippedInstaller() bool {
	i := m.Installation()
	isOneTimeBoot := i.Target != NoInstaller && !i.Record.Continued
	return isOneTimeBoot && !m.VM.DiskFirst && !m.VMI.Hardware.TriesInstallerFirst() && !i.Record.HasShownBoot()
}

// inheritsDisks reports whether a member has a report that does not vouch for blank disks, as after it was recreated on
// retained ones, or if its root disk has an image.
func (m *Machine) inheritsDisks() bool {
	if report := m.memberReport(); report != nil {
		return report.Unused == nil || report.Unused.Image
	}
	return m.VM.OptionalFields().Member != nil // about another VM, from which this one was copied
}

// DiskFirstChanged reports whether [markers.BootDiskFirst] was set or removed while the override is armed.
func (m *Machine) DiskFirstChanged() bool {
	return m.Boot.IsArmed() && m.Boot.DiskFirst != m.VM.DiskFirst
}

// HasStarted reports whether the VM has ever had a VMI. Its disks may then hold a system, whatever its spec declares.
func (m *Machine) HasStarted() bool { return m.VM.everStarted || m.VMI != nil }

// AsStarted returns a copy for which HasStarted is true.
func (m *Machine) AsStarted() *Machine {
	vm, next := *m.VM, *m
	vm.everStarted = true
	next.VM = &vm
	return &next
}

// WithDiskHistory returns the machine as one that has been started if its dataVolumeTemplates do not say what its disks hold.
func (m *Machine) WithDiskHistory(claims Claims) *Machine {
	if claims != nil && !m.VM.everStarted && m.hasReusedVolume(claims) {
		return m.AsStarted()
	}
	return m
}

// hasReusedVolume reports whether a disk that the spec declares as blank has a volume that did not begin empty.
func (m *Machine) hasReusedVolume(claims Claims) bool {
	if m.isCreatedByController() { // the controller creates a member's disks, and reports on them
		return false
	}
	return slices.ContainsFunc(m.VM.Template.Disks, func(d Disk) bool {
		origin := m.originOf(&d, claims)
		return origin.HasBlankTemplate && !origin.BeganEmpty(m.VM.UID)
	})
}

// CreatesPVC reports whether KubeVirt creates the PVC from the VM's dataVolumeTemplates.
func (h *Hardware) CreatesPVC(name string) bool {
	return slices.ContainsFunc(h.Disks, func(d Disk) bool { return d.PVC == name && d.content != contentUnknown })
}

// markBlank marks the DataVolumes of a control-plane member as blank, because the VM has no dataVolumeTemplates that
// describe them. The root disk may have an image instead. Only the controller's report shows that, so
// [Machine.inheritsDisks] must be asked too.
func (h *Hardware) markBlank() {
	for i := range h.Disks {
		if d := &h.Disks[i]; d.VolumeKind == "dataVolume" && !d.CDROM && !h.isMediaDrive(d.Name) {
			d.content = contentBlank
		}
	}
}
