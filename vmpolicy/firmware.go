package vmpolicy

import (
	"cmp"
	"fmt"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Firmware is what a machine boots with. The values are those of bootMode in install-config, ClusterInstance and
// BareMetalHost.
type Firmware string

// The firmwares.
const (
	FirmwareBIOS       Firmware = "legacy"
	FirmwareUEFI       Firmware = "UEFI"
	FirmwareSecureBoot Firmware = "UEFISecureBoot"
)

// Firmwares are all of them.
func Firmwares() []Firmware { return []Firmware{FirmwareUEFI, FirmwareSecureBoot, FirmwareBIOS} }

// bootloader is what makes a VM have the firmware.
func (f Firmware) bootloader() *kubevirtv1.Bootloader {
	secure := f == FirmwareSecureBoot
	if f == FirmwareBIOS {
		return &kubevirtv1.Bootloader{BIOS: &kubevirtv1.BIOS{}}
	}
	return &kubevirtv1.Bootloader{EFI: &kubevirtv1.EFI{SecureBoot: &secure}}
}

// fix says how a VM gets the firmware.
func (f Firmware) fix() string {
	fix := "set " + specPath + "domain.firmware.bootloader to " + literal(f.bootloader())
	if f == FirmwareSecureBoot {
		fix += " and " + specPath + "domain.features.smm to {}"
	}
	return fix
}

// BootMode is the firmware that a spec without a preference boots with; empty on architectures with something else.
func BootMode(spec *kubevirtv1.VirtualMachineInstanceSpec) Firmware {
	return cmp.Or(firmwareOf(spec), defaultFirmware(spec.Architecture))
}

// firmwareOf is the firmware that a spec asks for; empty when it leaves that to KubeVirt.
func firmwareOf(spec *kubevirtv1.VirtualMachineInstanceSpec) Firmware {
	firmware := spec.Domain.Firmware
	switch {
	case firmware == nil || firmware.Bootloader == nil:
		return ""
	case firmware.Bootloader.EFI != nil:
		if secure := firmware.Bootloader.EFI.SecureBoot; secure == nil || *secure {
			return FirmwareSecureBoot
		}
		return FirmwareUEFI
	case firmware.Bootloader.BIOS != nil:
		return FirmwareBIOS
	default:
		return ""
	}
}

// firmware compares what a VM boots with to what installers are told: a machine with the other firmware installs a
// system that it cannot boot, or is refused.
func (a *audit) firmware(m *member) []problem {
	has, named := m.firmware()
	want, why := a.wanted(m, has)
	switch {
	case has == "":
		return nil
	case want != "":
		return []problem{{RuleFirmware, fmt.Sprintf("It boots with the firmware %s, and %s.", has, why), want.fix()}}
	case !named && has == FirmwareBIOS && a.options.Firmware == "":
		return []problem{{RuleFirmware, "It names no firmware, so that it boots with KubeVirt's default, BIOS; the documented bootMode of installers is UEFI.",
			FirmwareUEFI.fix() + ", or to " + literal(FirmwareBIOS.bootloader()) + " with bootMode " + string(FirmwareBIOS)}}
	default:
		return nil
	}
}

// firmware is what the VM boots with, and whether it, or its preference, says so; empty when that is not known.
func (m *member) firmware() (has Firmware, named bool) {
	has = firmwareOf(&m.template.Spec)
	if has == "" && m.vm.Spec.Preference != nil { // which may choose it
		if m.instance == nil {
			return "", false
		}
		has = firmwareOf(&m.instance.Spec)
	}
	if has == "" {
		return defaultFirmware(m.template.Spec.Architecture), false
	}
	return has, true
}

// wanted is the firmware that somebody counts on in place of the one it has; empty when nobody does.
func (a *audit) wanted(m *member, has Firmware) (want Firmware, why string) {
	if want = a.options.Firmware; want != "" {
		if want == has {
			return "", ""
		}
		return want, "installers are told bootMode " + string(want)
	}
	asked := m.vm.Annotations[markers.EarlierMode]
	switch {
	case asked == "UEFI" && has == FirmwareBIOS:
		want = FirmwareUEFI
	case asked == "Legacy" && has != FirmwareBIOS:
		want = FirmwareBIOS
	}
	return want, fmt.Sprintf("a Redfish client has asked for the boot mode %s (annotation %s)", asked, markers.EarlierMode)
}

// defaultFirmware is what KubeVirt gives a VM that names none; empty on architectures with something else.
func defaultFirmware(architecture string) Firmware {
	switch architecture {
	case "", "amd64":
		return FirmwareBIOS
	case "arm64":
		return FirmwareUEFI
	default:
		return ""
	}
}
