package kubevirt

import (
	"context"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// diskUse says whether a guest that could write to the VM's disks has run.
type diskUse uint8

const (
	diskUseUnknown diskUse = iota
	diskUnused
	diskUsed
)

// yields reports whether the target of a one-time override goes behind the disk, where rebootPolicy cannot end the
// override. Firmware skips the disk until the installer has written to it. UEFI skips any disk that does not boot, but
// SeaBIOS hangs on a partition table without boot code, so with BIOS the disk must be known to be blank.
func (m *machine) yields(b *bootIntent, can abilities, efi bool) bool {
	first := m.bootDevices().targets(redfish.BootHdd)
	if !b.armed() || !b.bootsInstallerOnce() || m.wantsTerminate(b, can) || len(first) == 0 {
		return false
	}
	return m.vm.diskFirst || !m.used() && slices.ContainsFunc(m.vm.template.disks, func(d disk) bool {
		return d.name == first[0].name && (d.content == contentBlank || d.content == contentUnknown && efi && !can.rebootPolicy)
	})
}

// diskFirstChanged reports whether [markers.BootDiskFirst] was set or removed while the override is armed.
func (m *machine) diskFirstChanged() bool {
	return m.boot.armed() && m.boot.DiskFirst != m.vm.diskFirst
}

// used reports whether a guest may have written to the VM's disks.
func (m *machine) used() bool {
	return m.disks == diskUsed || m.canBootGuest() || m.disks == diskUseUnknown && !m.recordedUnused()
}

// recordedUnused reports whether the VM object itself shows that no guest has run.
func (m *machine) recordedUnused() bool {
	return !m.vm.started || m.unusedAt() != 0 && m.unusedAt() == m.vm.observed
}

func (m *machine) unusedAt() int64 {
	if m.boot == nil {
		return 0
	}
	return m.boot.Unused
}

// canBootGuest reports whether there is a VMI with anything to boot besides blank disks.
func (m *machine) canBootGuest() bool {
	if m.vmi == nil {
		return false
	}
	h := &m.vmi.hardware
	triesAll := h.efi && !slices.ContainsFunc(h.disks, func(d disk) bool { return d.bootOrder > 0 })
	if m.vmi.conditions.isTrue("AgentConnected") || slices.ContainsFunc(h.nics, func(n nic) bool { return n.bootOrder > 0 || triesAll }) {
		return true
	}
	return slices.ContainsFunc(h.disks, func(d disk) bool {
		blank := slices.ContainsFunc(m.vm.template.disks, func(t disk) bool { return t.name == d.name && t.content == contentBlank })
		return !blank && d.volume != "" && d.volume != volumeCloudInit
	})
}

// trackDiskUse updates m.disks from the current VM and VMI.
func (m *machine) trackDiskUse() {
	switch {
	case m.vm == nil, m.disks == diskUsed:
	case m.vmi != nil && m.vmi.ran() && m.canBootGuest():
		m.disks = diskUsed
	case m.recordedUnused():
		m.disks = diskUnused
	}
}

// resetDiskUse falls back to what the VM objects say. A watch that had to list again may have missed a whole VMI.
func (s *store) resetDiskUse(namespace string) {
	for _, k := range s.keys(namespace, func(m *machine) bool { return m.disks == diskUnused }) {
		s.mu.Lock()
		s.update(k, func(m *machine) { m.disks = diskUseUnknown })
		s.mu.Unlock()
	}
}

// wantedUnused returns the value that bootIntent.Unused should have.
func (m *machine) wantedUnused() int64 {
	switch {
	case m.disks == diskUsed:
		return 0
	case m.disks == diskUnused && !m.canBootGuest() && (m.vmi != nil || !m.vm.hasInstance):
		return m.vm.observed
	default:
		return m.unusedAt()
	}
}

// recordDiskUse stores on the VM whether its disk is still blank, if a one-time boot would depend on that.
func (b *Backend) recordDiskUse(ctx context.Context, m *machine) error {
	next := *m.override()
	if next.Unused = m.wantedUnused(); next.Unused == m.unusedAt() || m.spent() || m.boot.foreign() {
		return nil
	}
	can, err := b.abilities(ctx, m)
	efi, _ := m.firmware()
	if err != nil || next.Unused != 0 && !m.yields(&bootIntent{Enabled: redfish.BootOnce, Target: redfish.BootCd}, can, efi) {
		return err
	}
	return b.recordObservation(ctx, m, markers.Boot, next.String())
}

// markBlank marks the DataVolumes of a control-plane member as blank, which is how the controller creates them.
func (h *hardware) markBlank() {
	for i := range h.disks {
		if d := &h.disks[i]; d.volume == "dataVolume" && !d.cdrom && !h.ours(d.name) {
			d.content = contentBlank
		}
	}
}
