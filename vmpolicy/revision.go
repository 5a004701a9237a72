package vmpolicy

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// applied is the value of [markers.Applied].
type applied struct {
	Version int `json:"v"`
	// Machine holds the fields that the controller enforces.
	Machine object `json:"machine"`
	// Firmware is not enforced: Redfish clients may change it.
	Firmware Firmware `json:"firmware"`
	// Original is true if Machine is the template that an adopted VM came with.
	Original bool `json:"original,omitempty"`
}

const appliedVersion = 1

// recordApplied annotates a new VM with its revision and managed fields. Changing the hash restarts every member,
// so new defaults belong in [Defaults].
func recordApplied(vm *kubevirtv1.VirtualMachine) {
	managed := vm.Spec.Template.DeepCopy()
	firmware := firmwareOf(&managed.Spec)
	stripBMCFields(&managed.Spec.Domain)
	sum := sha256.Sum256([]byte(toJSON(managed) + string(firmware)))
	for _, template := range []*kubevirtv1.VirtualMachineInstanceTemplateSpec{managed, vm.Spec.Template} {
		metav1.SetMetaDataAnnotation(&template.ObjectMeta, markers.Revision, "r"+hex.EncodeToString(sum[:6]))
	}
	machine := object{"metadata": object{"labels": vm.Labels}, "spec": object{"template": managed}}
	metav1.SetMetaDataAnnotation(&vm.ObjectMeta, markers.Applied, toJSON(applied{appliedVersion, machine, firmware, false}))
}

// stripBMCFields clears the fields that the BMC server owns after creation.
func stripBMCFields(domain *kubevirtv1.DomainSpec) {
	domain.RebootPolicy, domain.Firmware.Bootloader = nil, nil
	devices := &domain.Devices
	devices.Disks = slices.DeleteFunc(devices.Disks, func(d kubevirtv1.Disk) bool { return d.Name == markers.CdDisk })
	for i := range devices.Disks {
		devices.Disks[i].BootOrder = nil
	}
	for i := range devices.Interfaces {
		devices.Interfaces[i].BootOrder = nil
	}
}

// Revision returns the hash of the template built by [Machine]. It changes whenever a restart is needed. VMIs carry it
// in the annotation [markers.Revision].
func Revision(vm *kubevirtv1.VirtualMachine) string {
	if vm.Spec.Template == nil {
		return ""
	}
	return vm.Spec.Template.ObjectMeta.Annotations[markers.Revision]
}
