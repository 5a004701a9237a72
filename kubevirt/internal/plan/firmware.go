package plan

import (
	"cmp"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	firmwarePath   = domainPath + "/firmware"
	bootloaderPath = firmwarePath + "/bootloader"
	featuresPath   = domainPath + "/features"
)

// configureFirmware changes the firmware for the next start. Unlike an override, the change is permanent.
func configureFirmware(m *model.Machine, change redfish.Change) ([]Operation, error) {
	old, fixed := m.FirmwareSource(), m.FixedSecureBoot()
	efi, secure := requestedFirmware(old, fixed, change)
	architecture := cmp.Or(m.VM.Template.Architecture, model.ArchitectureAMD64)
	switch {
	case efi && change.SecureBoot != nil && fixed != nil && secure != *fixed:
		return nil, Conflict(m.SecureBootRemedy())
	case efi == old.EFI && secure == old.SecureBoot:
		return nil, nil
	case efi != old.EFI && architecture != model.ArchitectureAMD64:
		return nil, Invalid("The boot mode cannot be changed on architecture " + architecture + ".")
	case secure && !efi:
		return nil, Invalid("Secure Boot requires the boot mode UEFI.")
	case secure && architecture != model.ArchitectureAMD64:
		return nil, Invalid("Secure Boot is not available on architecture " + architecture + ".")
	}
	ops := bootloaderOps(m, efi, secure)
	if secure {
		ops = append(ops, enableSMMOps(m.VM.Template.Present)...)
	}
	return ops, nil
}

// setSecureBootRequest records or withdraws a request to disable a Secure Boot that the store keeps enabled. Ironic
// sends one at each teardown. It fails the teardown on an error, and newer releases reboot the guest and wait if
// SecureBootEnable does not read back.
func (p *Patch) setSecureBootRequest(m *model.Machine, enable *bool) {
	if enable == nil {
		return
	}
	record, fixed := m.RecordedEFIStore(), m.FixedSecureBoot()
	requested := !*enable && m.FirmwareSource().EFI && fixed != nil && *fixed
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
	if change.UEFI != nil && *change.UEFI != efi {
		efi = *change.UEFI
		secure = efi && fixed != nil && *fixed
	}
	if change.SecureBoot != nil {
		secure = *change.SecureBoot || efi && secure && fixed != nil && *fixed
	}
	return efi, secure
}

// bootloaderOps sets the bootloader and preserves other EFI settings.
func bootloaderOps(m *model.Machine, efi, secure bool) []Operation {
	present := m.VM.Template.Present
	if present.EFI && efi {
		return []Operation{{Op: "add", Path: bootloaderPath + "/efi/secureBoot", Value: secure}}
	}
	value := map[string]any{"bios": map[string]any{}}
	if efi {
		set := map[string]any{"secureBoot": secure}
		if m.FirmwareSource().Present.Persistent || m.Override().Persistent {
			set["persistent"] = true // from the preference, or from before the switch to BIOS
		}
		value = map[string]any{"efi": set}
	}
	if !present.Firmware {
		return []Operation{{Op: "add", Path: firmwarePath, Value: map[string]any{"bootloader": value}}}
	}
	return []Operation{{Op: "add", Path: bootloaderPath, Value: value}}
}

// enableSMMOps enables System Management Mode, which Secure Boot requires.
func enableSMMOps(present model.SpecFields) []Operation {
	on := map[string]any{"enabled": true}
	switch {
	case !present.Features:
		return []Operation{{Op: "add", Path: featuresPath, Value: map[string]any{"smm": on}}}
	case !present.SMM:
		return []Operation{{Op: "add", Path: featuresPath + "/smm", Value: on}}
	case present.SMMOff:
		return []Operation{{Op: "replace", Path: featuresPath + "/smm/enabled", Value: true}}
	default:
		return nil
	}
}
