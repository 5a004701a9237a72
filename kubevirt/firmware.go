package kubevirt

import "github.com/kubevirt-redfish/kubevirt-redfish/redfish"

const (
	firmwarePath   = domainPath + "/firmware"
	bootloaderPath = firmwarePath + "/bootloader"
	featuresPath   = domainPath + "/features"
)

// firmware is the firmware of the next start.
func (m *machine) firmware() (efi, secureBoot bool) {
	h := m.firmwareSource()
	return h.efi, h.secureBoot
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
	wasEFI, wasSecure := m.firmware()
	efi, secure := wasEFI, wasSecure
	if change.UEFI != nil {
		efi = *change.UEFI
		secure = secure && efi
	}
	if change.SecureBoot != nil {
		secure = *change.SecureBoot
	}
	architecture := m.vm.template.architecture
	switch {
	case efi == wasEFI && secure == wasSecure:
		return nil, nil
	case efi != wasEFI && architecture != "" && architecture != architectureAMD64:
		return nil, invalid("Machines with the architecture " + architecture + " have one firmware only.")
	case secure && !efi:
		return nil, invalid("Secure boot needs the boot mode UEFI.")
	case secure && architecture != "" && architecture != architectureAMD64:
		return nil, invalid("Machines with the architecture " + architecture + " have no secure boot.")
	}
	ops := bootloader(m, efi, secure)
	if secure {
		ops = append(ops, managementMode(m.vm.template.written)...)
	}
	return ops, nil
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
