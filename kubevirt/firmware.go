package kubevirt

import (
	"cmp"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	firmwarePath   = domainPath + "/firmware"
	bootloaderPath = firmwarePath + "/bootloader"
	featuresPath   = domainPath + "/features"
)

// firmware is the firmware of the next start.
func (m *machine) firmware() (efi, secureBoot bool) {
	h := m.firmwareSource()
	return h.efi, m.secureBootOf(h)
}

// firmwareSource is the spec that chooses the firmware: the template, or what a preference has made of one that does
// not choose (pkg/instancetype/preference/apply: firmware.go).
func (m *machine) firmwareSource() *hardware {
	switch {
	case m.vm.template.written.bootloader || m.vm.preference == "":
		return &m.vm.template
	case m.expanded != nil:
		return m.expanded
	case m.vmi != nil:
		return &m.vmi.hardware
	default:
		return &m.vm.template
	}
}

// configureFirmware changes the firmware of the next start. That is a change of the user's definition, as in a
// machine's setup: nothing gives it back.
func configureFirmware(m *machine, change redfish.Change) ([]operation, error) {
	was, fixed := m.firmwareSource(), m.fixedSecureBoot()
	efi, secure := requestedFirmware(was, fixed, change)
	architecture := cmp.Or(m.vm.template.architecture, architectureAMD64)
	switch {
	case efi && change.SecureBoot != nil && fixed != nil && secure != *fixed:
		return nil, conflict(m.secureBootRemedy())
	case efi == was.efi && secure == was.secureBoot:
		return nil, nil
	case efi != was.efi && architecture != architectureAMD64:
		return nil, invalid("Machines with the architecture " + architecture + " have one firmware only.")
	case secure && !efi:
		return nil, invalid("Secure boot needs the boot mode UEFI.")
	case secure && architecture != architectureAMD64:
		return nil, invalid("Machines with the architecture " + architecture + " have no secure boot.")
	}
	ops := bootloader(m, efi, secure)
	if secure {
		ops = append(ops, managementMode(m.vm.template.written)...)
	}
	return ops, nil
}

// requestedFirmware applies the change to the spec's firmware. A return to UEFI gets the fixed Secure Boot state, if any.
func requestedFirmware(was *hardware, fixed *bool, change redfish.Change) (efi, secure bool) {
	efi, secure = was.efi, was.secureBoot
	if change.UEFI != nil && *change.UEFI != efi {
		efi = *change.UEFI
		secure = efi && fixed != nil && *fixed
	}
	if change.SecureBoot != nil {
		secure = *change.SecureBoot
	}
	return efi, secure
}

// bootloader writes the choice into the template. Where there is one already, only what differs is touched.
func bootloader(m *machine, efi, secure bool) []operation {
	there := m.vm.template.written
	if there.efi && efi {
		return []operation{{Op: "add", Path: bootloaderPath + "/efi/secureBoot", Value: secure}}
	}
	value := map[string]any{"bios": map[string]any{}}
	if efi {
		set := map[string]any{"secureBoot": secure}
		if m.firmwareSource().written.persistent || m.override().Persistent {
			set["persistent"] = true // as the preference has it, or the machine had
		}
		value = map[string]any{"efi": set}
	}
	if !there.firmware {
		return []operation{{Op: "add", Path: firmwarePath, Value: map[string]any{"bootloader": value}}}
	}
	return []operation{{Op: "add", Path: bootloaderPath, Value: value}}
}

// managementMode switches SMM on, which secure boot needs.
func managementMode(there written) []operation {
	on := map[string]any{"enabled": true}
	switch {
	case !there.features:
		return []operation{{Op: "add", Path: featuresPath, Value: map[string]any{"smm": on}}}
	case !there.smm:
		return []operation{{Op: "add", Path: featuresPath + "/smm", Value: on}}
	case there.smmOff:
		return []operation{{Op: "replace", Path: featuresPath + "/smm/enabled", Value: true}}
	default:
		return nil
	}
}
