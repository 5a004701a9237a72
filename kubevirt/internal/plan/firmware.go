package plan

import (
	"cmp"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// firmwarePlan is a change of the firmware for the next start. Unlike an override, it is permanent.
type firmwarePlan struct {
	ops []Operation
	// record is nil if there is nothing to undo.
	record *model.FirmwareChange
	// after is the machine with the new bootloader, or nil if that stays.
	after *model.Machine
}

// configureFirmware also runs for a change that names no firmware setting, to drop a stale record or finish a restoration.
func configureFirmware(m *model.Machine, change redfish.Change) (firmwarePlan, error) {
	old, fixed := m.FirmwareSource(), m.FixedSecureBoot()
	shown := m.Override().ShownFirmware(&m.VM.Template)
	record := *cmp.Or(shown, newFirmwareChange(m))
	efi, secure := requestedFirmware(old, fixed, change)
	isSecureBootOpen := fixed == nil && change.SecureBoot == nil // neither the store nor the request decides
	if efi && record.Suspended && isSecureBootOpen {
		secure = true
	}
	if err := checkFirmware(m, change, efi, secure); err != nil {
		return firmwarePlan{}, err
	}
	if shown == nil && efi == old.EFI && secure == old.SecureBoot {
		return firmwarePlan{}, nil
	}
	hadSecureBoot := old.SecureBoot || record.Suspended
	record.Suspended = !efi && change.SecureBoot == nil && hadSecureBoot
	return planFirmware(m, record, efi, secure), nil
}

// checkFirmware rejects a change that would lead to the given firmware.
func checkFirmware(m *model.Machine, change redfish.Change, efi, secure bool) error {
	old, fixed := m.FirmwareSource(), m.FixedSecureBoot()
	architecture := cmp.Or(m.VM.Template.Architecture, model.ArchitectureAMD64)
	contradictsStore := fixed != nil && secure != *fixed
	switch {
	case efi && change.SecureBoot != nil && contradictsStore:
		return Conflict(m.SecureBootRemedy())
	case efi != old.EFI && architecture != model.ArchitectureAMD64:
		return Invalid("The boot mode cannot be changed on architecture " + architecture + ".")
	case secure && !efi:
		return Invalid("Secure Boot requires the boot mode UEFI.")
	case secure && !old.SecureBoot && architecture != model.ArchitectureAMD64:
		return Invalid("Secure Boot is not available on architecture " + architecture + ".")
	default:
		return nil
	}
}

// newFirmwareChange describes the firmware as it is, before any change.
func newFirmwareChange(m *model.Machine) *model.FirmwareChange {
	source := m.FirmwareSource()
	record := &model.FirmwareChange{Original: m.VM.Template.Bootloader(m.Override().Serial), EFI: source.EFI, SecureBoot: source.SecureBoot}
	if m.LeavesToPreference(record.Original) && source == &m.VM.Template {
		// What the preference selects is unknown, so leaving the choice to it again might not give this firmware.
		record.Original = explicitBootloader(m, record.Original, source.EFI, source.SecureBoot)
	}
	return record
}

// planFirmware writes the original bootloader if that gives the firmware.
func planFirmware(m *model.Machine, record model.FirmwareChange, efi, secure bool) firmwarePlan {
	template := &m.VM.Template
	current := template.Bootloader(m.Override().Serial)
	record.Applied = explicitBootloader(m, record.Original, efi, secure)
	restored := efi == record.EFI && secure == record.SecureBoot && readsBack(m, record)
	if restored {
		record.Applied = record.Original
	}
	plan := firmwarePlan{ops: bootloaderOps(template.Present, current, record.Applied)}
	if record.Applied != current {
		plan.after = m.WithBootloader(record.Applied, secure)
	}
	switch {
	case !secure:
		plan.ops = append(plan.ops, restoreSMMOps(template.Present, record.SMM)...)
		record.SMM = ""
	case record.SecureBoot && m.VM.Preference != "" && !template.Present.SMM: // the original has SMM from its preference
	default:
		ops, written := enableSMMOps(template.Present)
		plan.ops = append(plan.ops, ops...)
		record.SMM = cmp.Or(written, record.SMM)
	}
	if !restored || record.Suspended {
		plan.record = &record
	}
	return plan
}

// readsBack reports whether the original firmware would be reported at once with the original bootloader. If that leaves
// the choice to the preference, the report comes from the last expanded spec or VMI, which may have the changed firmware.
func readsBack(m *model.Machine, record model.FirmwareChange) bool {
	if !m.LeavesToPreference(record.Original) { // it may have done so until the preference was removed
		return record.EFI == (record.Original.Kind == model.BootloaderEFI)
	}
	if m.NeedsExpansion() { // the expansion that is under way may have the changed firmware
		return false
	}
	if m.StatePVC != nil && m.HasPersistentEFI() && !record.Original.Persistent.IsTrue() {
		return false // nothing shows whether the preference still keeps the variables
	}
	restored := m.WithBootloader(record.Original, record.SecureBoot)
	source := restored.FirmwareSource()
	return source != &restored.VM.Template && source.EFI == record.EFI && source.SecureBoot == record.SecureBoot
}

// explicitBootloader returns a bootloader that gives the firmware whatever the preference says.
func explicitBootloader(m *model.Machine, original model.Bootloader, efi, secure bool) model.Bootloader {
	if !efi {
		return model.Bootloader{Kind: model.BootloaderBIOS}
	}
	b := model.Bootloader{Kind: model.BootloaderEFI, SecureBoot: model.NewOptionalBool(secure), Persistent: original.Persistent}
	if m.HasPersistentEFI() {
		b.Persistent = model.NewOptionalBool(true)
	}
	return b
}

// setSecureBootRequest records or withdraws a request to disable a Secure Boot that the store keeps enabled. Ironic
// sends one at each teardown. It fails the teardown on an error, and newer releases reboot the guest and wait if
// SecureBootEnable does not read back.
func (p *Patch) setSecureBootRequest(m *model.Machine, enable *bool) {
	if enable == nil {
		return
	}
	record, fixed := m.RecordedEFIStore(), m.FixedSecureBoot()
	isEnforced := fixed != nil && *fixed
	requested := !*enable && m.FirmwareSource().EFI && isEnforced
	if record.Version > model.EFIStoreVersion || !requested && !record.DisableRequested {
		return
	}
	next := cmp.Or(m.CurrentEFIStore(), &model.EFIStore{Version: model.EFIStoreVersion, SecureBoot: true, Assumed: true})
	next.DisableRequested = requested
	p.SetAnnotation(m, markers.EFIStore, next.String())
}

// requestedFirmware applies the change to the spec's firmware. A return to UEFI gets the fixed Secure Boot state, if any.
// A spec that has it enabled like the store keeps it, so that KubeVirt goes on choosing the firmware that suits the store.
func requestedFirmware(old *model.Hardware, fixed *bool, change redfish.Change) (efi, secure bool) {
	efi, secure = old.EFI, old.SecureBoot
	isEnforced := fixed != nil && *fixed
	if change.UEFI != nil && *change.UEFI != efi {
		efi = *change.UEFI
		secure = efi && isEnforced
	}
	if change.SecureBoot != nil {
		staysSecure := efi && secure && isEnforced
		secure = *change.SecureBoot || staysSecure
	}
	return efi, secure
}
