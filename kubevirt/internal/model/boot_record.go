package model

import (
	"maps"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// BootRecordAnnotation, on a VM's template, holds the part of the [BootState] that undoes this service's changes of the
// template. Snapshots, clones and backups move the spec without the VM's annotations, but the record travels with it.
// KubeVirt also copies it to each VMI, so it must never hold a URL.
//
// The VM's boot annotation has the override itself, and repeats the record. 0.6.0 takes a difference between the two
// for a restore, as [Machine.IsBootRecordOutdated] does, so both must be written.
const BootRecordAnnotation = record.BootRecordAnnotation

// Record returns the value of [BootRecordAnnotation] for a template whose devices get their desired orders, or "".
func (b *BootState) Record(devices BootDevices) string {
	record := b.changes()
	if b.BootsInstallerOnce() && len(devices.SelectedBy(b)) > 0 {
		record.Enabled, record.Target = b.Enabled, b.Target
	}
	for _, d := range devices {
		if d.VirtualCD && record.CDPosition != nil {
			record.CDOrder = d.DesiredOrder
		}
	}
	return record.String()
}

// changes returns only the fields that describe changes of the template.
func (b *BootState) changes() *BootState {
	changes := noOverride
	if b == nil {
		return &changes
	}
	changes.Disks, changes.NICs = b.Disks, b.NICs
	changes.CDPosition = b.CDPosition
	changes.OriginalPolicy = b.OriginalPolicy
	changes.Serial = b.Serial
	changes.Persistent, changes.Firmware = b.Persistent, b.Firmware
	return &changes
}

func (r *VM) bootRecord() *BootState { return ParseBootState(r.OptionalFields().BootRecord) }

// bootState returns the VM's boot state, or nil. The override always comes from the VM's annotation, so a restored spec
// does not arm one. Original values come from the record wherever the template still shows the change. Elsewhere the
// record is stale: another writer or an earlier release has changed the template since.
func (r *VM) bootState() *BootState {
	stored, record := ParseBootState(r.Annotations.Boot), r.bootRecord()
	switch {
	case record == nil && stored == nil, stored.IsNewerFormat():
		return stored
	case record.IsNewerFormat():
		return record
	case stored == nil:
		stored = &noOverride
	}
	merged := *stored
	merged.Firmware = stored.ShownFirmware(&r.Template)
	if record != nil {
		merged.addChanges(record, &r.Template)
	}
	return &merged
}

// addChanges takes over those changes of from that the template shows.
func (b *BootState) addChanges(from *BootState, h *Hardware) {
	b.Disks, b.NICs = maps.Clone(b.Disks), maps.Clone(b.NICs)
	for _, d := range h.Disks {
		if d.implicit {
			continue // a change would have given it an entry
		}
		b.Disks = addOrderChange(b.Disks, from.Disks, d.Name, d.BootOrder)
		if d.Name == DiskNames[redfish.MediaCd] && from.CDPosition != nil && from.CDOrder == d.BootOrder {
			b.CDPosition = from.CDPosition
		}
	}
	for _, n := range h.NICs {
		b.NICs = addOrderChange(b.NICs, from.NICs, n.Name, n.BootOrder)
	}
	if from.OriginalPolicy != nil && h.RebootPolicy == RebootPolicyTerminate {
		b.OriginalPolicy = from.OriginalPolicy
	}
	if from.Serial != "" && h.BIOSSerial {
		b.Serial = from.Serial
	}
	if firmware := from.ShownFirmware(h); firmware != nil {
		b.Firmware = firmware
	}
	b.Persistent = b.Persistent || from.Persistent && !h.EFI
}

// addOrderChange copies the change of a device that still has the applied order.
func addOrderChange(to, from map[string]OrderChange, device string, order int64) map[string]OrderChange {
	change, found := from[device]
	if !found || change.Applied != order {
		return to
	}
	if to == nil {
		to = map[string]OrderChange{}
	}
	to[device] = change
	return to
}

// IsBootRecordOutdated reports whether the template and the boot annotation were not written together: the spec was
// restored or copied, or an earlier release wrote it. A template that another writer has merely reverted does not count,
// to avoid fighting that writer.
func (m *Machine) IsBootRecordOutdated() bool {
	if m.Boot.IsNewerFormat() {
		return false
	}
	stored, record := ParseBootState(m.VM.Annotations.Boot), m.VM.bootRecord()
	switch {
	case record.IsArmed() && !stored.IsArmed(), m.hasStrayCDOrder():
		return true
	case record != nil:
		return record.changes().String() != stored.changes().String()
	case stored == nil:
		return false
	}
	shown := noOverride
	shown.addChanges(stored, &m.VM.Template)
	return shown.String() != ""
}

// hasStrayCDOrder reports whether the virtual CD boots first, or at all, although nothing asks for that. That needs no
// record: the drive's order is never the user's.
func (m *Machine) hasStrayCDOrder() bool {
	if m.Drive(redfish.MediaCd) == nil {
		return false
	}
	current := slices.Index(m.VM.Template.BootSequence(), VirtualCD)
	desired := slices.Index(m.BootDevices().sequence(m.Override()).Options(), VirtualCD)
	isFirstUnasked := current == 0 && desired != 0
	isTriedUnasked := current > 0 && desired < 0
	return isFirstUnasked || isTriedUnasked
}
