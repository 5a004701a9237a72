package vmpolicy

import (
	"cmp"
	"fmt"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Firmware is what a machine boots with. The values are those of bootMode in install-config, ClusterInstance and
// BareMetalHost.
type Firmware string

// Firmware values.
const (
	FirmwareBIOS       Firmware = "legacy"
	FirmwareUEFI       Firmware = "UEFI"
	FirmwareSecureBoot Firmware = "UEFISecureBoot"
)

// Firmwares returns all values.
func Firmwares() []Firmware { return []Firmware{FirmwareUEFI, FirmwareSecureBoot, FirmwareBIOS} }

func (f Firmware) bootloader() *kubevirtv1.Bootloader {
	secure := f == FirmwareSecureBoot
	if f == FirmwareBIOS {
		return &kubevirtv1.Bootloader{BIOS: &kubevirtv1.BIOS{}}
	}
	return &kubevirtv1.Bootloader{EFI: &kubevirtv1.EFI{SecureBoot: &secure}}
}

func (f Firmware) fix() string {
	fix := "set " + specPath + "domain.firmware.bootloader to " + toJSON(f.bootloader())
	if f == FirmwareSecureBoot {
		fix += " and " + specPath + "domain.features.smm to {}"
	}
	return fix
}

// BootMode returns the firmware of a spec that has no preference, or "" on architectures with neither BIOS nor UEFI.
func BootMode(spec *kubevirtv1.VirtualMachineInstanceSpec) Firmware {
	return cmp.Or(firmwareOf(spec), defaultFirmware(spec.Architecture))
}

// firmwareOf returns the firmware that a spec sets explicitly, or "".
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

// checkFirmware compares the VM's firmware with the installer's bootMode. On a mismatch the installer rejects the VM or
// installs an unbootable system.
func (a *audit) checkFirmware(m *member) []problem {
	actual, explicit := m.firmware()
	want, reason := a.expectedFirmware(m, actual)
	switch {
	case actual == "":
		return nil
	case want != "":
		return []problem{{RuleFirmware, fmt.Sprintf("It boots with firmware %s, but %s.", actual, reason), want.fix()}}
	case !explicit && actual == FirmwareBIOS && a.options.Firmware == "":
		return []problem{{RuleFirmware, "It sets no firmware, so it boots with KubeVirt's default, BIOS, but installers document bootMode UEFI.",
			FirmwareUEFI.fix() + ", or to " + toJSON(FirmwareBIOS.bootloader()) + " with bootMode " + string(FirmwareBIOS)}}
	default:
		return nil
	}
}

// firmware returns the effective firmware, or "" if unknown, and whether the VM or its preference sets it.
func (m *member) firmware() (actual Firmware, explicit bool) {
	actual = firmwareOf(&m.template.Spec)
	if actual == "" && m.vm.Spec.Preference != nil { // the preference may set it
		if m.vmi == nil {
			return "", false
		}
		actual = firmwareOf(&m.vmi.Spec)
	}
	if actual == "" {
		return defaultFirmware(m.template.Spec.Architecture), false
	}
	return actual, true
}

// expectedFirmware returns what an installer or client expects instead of actual, or "".
func (a *audit) expectedFirmware(m *member, actual Firmware) (want Firmware, reason string) {
	if want = a.options.Firmware; want != "" {
		if want == actual {
			return "", ""
		}
		return want, "the installer uses bootMode " + string(want)
	}
	requested := m.vm.Annotations[markers.LegacyMode]
	switch {
	case requested == "UEFI" && actual == FirmwareBIOS:
		want = FirmwareUEFI
	case requested == "Legacy" && actual != FirmwareBIOS:
		want = FirmwareBIOS
	}
	return want, fmt.Sprintf("a Redfish client requested boot mode %s (annotation %s)", requested, markers.LegacyMode)
}

// defaultFirmware returns KubeVirt's default, or "" if that is neither BIOS nor UEFI.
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
