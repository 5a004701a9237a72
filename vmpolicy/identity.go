package vmpolicy

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// IdentityChanges describes what [Drift] would change in have that an installed guest depends on: its networks, MAC
// addresses, firmware type and UUID, and persistent disks. Added networks and disks are no such change.
func IdentityChanges(want, have *kubevirtv1.VirtualMachine) (changes []string) {
	drift := Drift(want, have)
	if len(drift) == 0 || have.Spec.Template == nil {
		return nil
	}
	patched, err := applyDrift(have, drift)
	if err != nil {
		return []string{"the effect of the change is unknown: " + err.Error()}
	}
	before, after := identityOf(have), identityOf(patched)
	for _, part := range slices.Sorted(maps.Keys(before)) {
		if after[part] == nil {
			changes = append(changes, part+" is removed")
			continue
		}
		for _, name := range slices.Sorted(maps.Keys(before[part])) {
			if from, to := before[part][name], after[part][name]; from != to {
				changes = append(changes, fmt.Sprintf("the %s of %s changes from %q to %q", name, part, from, to))
			}
		}
	}
	return changes
}

func applyDrift(vm *kubevirtv1.VirtualMachine, drift []Operation) (*kubevirtv1.VirtualMachine, error) {
	drift = slices.DeleteFunc(slices.Clone(drift), func(o Operation) bool { return o.Op == "test" })
	text, err := decode[jsonpatch.Patch](toJSON(drift)).Apply([]byte(toJSON(vm)))
	return new(decode[kubevirtv1.VirtualMachine](string(text))), err
}

// identity maps a part of a VM, such as "disk etcd", to its properties by name.
type identity map[string]map[string]string

func identityOf(vm *kubevirtv1.VirtualMachine) identity {
	if vm.Spec.Template == nil {
		return nil
	}
	spec := &vm.Spec.Template.Spec
	parts := identity{"the firmware": {"type": "UEFI", "UUID": string(cmp.Or(spec.Domain.Firmware, &kubevirtv1.Firmware{}).UUID)}}
	if BootMode(spec) == FirmwareBIOS {
		parts["the firmware"]["type"] = "BIOS"
	}
	for _, nic := range spec.Domain.Devices.Interfaces {
		parts["network "+nic.Name] = map[string]string{
			"MAC address": canonicalMAC(nic.MacAddress), "binding": bindingName(nic), "attachment": attachmentName(vm, nic.Name),
		}
	}
	for _, disk := range spec.Domain.Devices.Disks {
		if claim := diskClaim(spec, disk); claim != "" {
			parts["disk "+disk.Name] = map[string]string{"volume": claim, "serial number": disk.Serial}
		}
	}
	return parts
}

func bindingName(nic kubevirtv1.Interface) string {
	if nic.Binding != nil {
		return nic.Binding.Name
	}
	return strings.Join(slices.Sorted(maps.Keys(decode[object](toJSON(nic.InterfaceBindingMethod)))), ",")
}

// diskClaim returns the name of the PersistentVolumeClaim behind a disk, or "" if it has none or is a CD-ROM.
func diskClaim(spec *kubevirtv1.VirtualMachineInstanceSpec, disk kubevirtv1.Disk) string {
	for _, v := range spec.Volumes {
		if v.Name == disk.Name && disk.CDRom == nil {
			return ClaimName(v)
		}
	}
	return ""
}

// RootClaim returns the name of the PersistentVolumeClaim of the disk named [RootDisk], or else of the first disk that
// has one. It returns "" if there is none or vm is nil.
func RootClaim(vm *kubevirtv1.VirtualMachine) (name string) {
	if vm == nil || vm.Spec.Template == nil {
		return ""
	}
	spec := &vm.Spec.Template.Spec
	for _, disk := range spec.Domain.Devices.Disks {
		if name == "" || disk.Name == RootDisk {
			name = diskClaim(spec, disk)
		}
	}
	return name
}
