package quorum

import (
	"math"
	"slices"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const pinnedISO = "its ISO is on node-local storage and ties it to one node; eject the ISO"

// nextSpec returns what the member's next VMI will be made from, or nil.
func nextSpec(m *Member) *kubevirtv1.VirtualMachineInstanceSpec {
	if m.VM == nil || m.VM.Spec.Template == nil {
		return nil
	}
	return &m.VM.Spec.Template.Spec
}

// hindrance returns why a restart would not restore a running member, or "".
func (o *Objects) hindrance(g *Group, m *Member) string {
	if m.Started.IsZero() || m.Installer || nextSpec(m) == nil {
		return ""
	}
	switch strategy, _ := m.VM.RunStrategy(); {
	case strategy != kubevirtv1.RunStrategyAlways:
		return "with runStrategy " + string(strategy) + " it would stay off"
	case bootsInstaller(nextSpec(m)):
		return "its next start would boot from CD or network"
	case o.isPinnedByISO(m) && o.Hosts.Spare(g, m): // without a spare node it waits for its own in any case
		return pinnedISO
	default:
		return ""
	}
}

// isPinnedByISO reports whether a medium, and no disk, ties the member to a node.
func (o *Objects) isPinnedByISO(m *Member) (pinned bool) {
	next := nextSpec(m)
	if next == nil {
		return false
	}
	for _, v := range next.Volumes {
		if !o.PinnedClaims[vmpolicy.ClaimName(v)] {
			continue
		}
		if !slices.ContainsFunc(next.Domain.Devices.Disks, func(d kubevirtv1.Disk) bool { return d.Name == v.Name && d.CDRom != nil }) {
			return false
		}
		pinned = true
	}
	return pinned
}

// bootsInstaller reports whether the network or a loaded CD-ROM precedes every disk in the boot order. A permanent
// override to disk, as Ironic leaves behind, does not count.
func bootsInstaller(spec *kubevirtv1.VirtualMachineInstanceSpec) (installer bool) {
	first := uint(math.MaxUint)
	for _, d := range spec.Domain.Devices.Disks {
		if isBootable(spec, d) && *d.BootOrder < first {
			first, installer = *d.BootOrder, d.CDRom != nil
		}
	}
	return installer || slices.ContainsFunc(spec.Domain.Devices.Interfaces, func(i kubevirtv1.Interface) bool { return i.BootOrder != nil && *i.BootOrder < first })
}

func hasDisc(spec *kubevirtv1.VirtualMachineInstanceSpec) bool {
	return slices.ContainsFunc(spec.Domain.Devices.Disks, func(d kubevirtv1.Disk) bool { return d.CDRom != nil && isBootable(spec, d) })
}

func isBootable(spec *kubevirtv1.VirtualMachineInstanceSpec, d kubevirtv1.Disk) bool {
	return d.BootOrder != nil && slices.ContainsFunc(spec.Volumes, func(v kubevirtv1.Volume) bool { return v.Name == d.Name })
}
