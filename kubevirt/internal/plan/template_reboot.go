package plan

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// planRebootPolicy sets or restores rebootPolicy. With Terminate, a guest reboot creates a VMI from the template of
// that moment.
func (p *templatePlanner) planRebootPolicy() {
	current, original := p.h.RebootPolicy, p.h.RebootPolicy
	if p.boot.OriginalPolicy != nil && current == model.RebootPolicyTerminate {
		original = *p.boot.OriginalPolicy
	}
	p.boot.OriginalPolicy = nil
	desired := original
	if p.hasTargetDevice() && p.m.WantsTerminate(&p.boot, p.caps) {
		desired = model.RebootPolicyTerminate
		if desired != original {
			p.boot.OriginalPolicy = &original
		}
	}
	switch {
	case current == desired:
	case desired == "":
		p.set = append(p.set, Operation{Op: "remove", Path: PolicyPath})
	default:
		p.set = append(p.set, Operation{Op: "add", Path: PolicyPath, Value: desired})
	}
}

const useSerialPath = bootloaderPath + "/bios/useSerial"

// planSerialOutput makes BIOS announce its boots on the serial console while an override or an installation depends on that.
func (p *templatePlanner) planSerialOutput() {
	if !p.h.BIOSSerial { // the bootloader may have been replaced
		p.boot.Serial = ""
	}
	needed := (p.boot.NeedsBootLog() || p.isInstalling) && p.m.CanLogBoots(p.caps)
	// An expansion may stem from a VMI that had useSerial, so only the template tells whether the next one gets it.
	silent := !p.m.FirmwareSource().EFI && !p.h.BIOSSerial
	switch {
	case needed && p.occasion != forUpkeep && silent:
		p.addUseSerial()
	case !needed && p.boot.Serial != "":
		p.removeUseSerial()
	}
}

func (p *templatePlanner) addUseSerial() {
	bootloader := map[string]any{"bios": map[string]any{"useSerial": true}}
	p.boot.Serial = model.AddedBootloader
	switch {
	case p.h.HasBootloader():
		p.boot.Serial = model.AddedUseSerial
		p.set = append(p.set, Operation{Op: "add", Path: useSerialPath, Value: true})
	case p.h.Present.Firmware:
		p.set = append(p.set, Operation{Op: "add", Path: bootloaderPath, Value: bootloader})
	default:
		p.set = append(p.set, Operation{Op: "add", Path: firmwarePath, Value: map[string]any{"bootloader": bootloader}})
	}
}

// removeUseSerial leaves the field firmware, to which KubeVirt adds the UUID.
func (p *templatePlanner) removeUseSerial() {
	path := useSerialPath
	if p.boot.Serial == model.AddedBootloader {
		path = bootloaderPath
	}
	p.boot.Serial = ""
	p.set = append(p.set, Operation{Op: "remove", Path: path})
}
