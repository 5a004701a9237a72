package vmpolicy

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// AdoptedTemplate returns a copy of the part of an unmanaged VM's template that adoption hands to the controller. It
// omits what stays with others: the BMC's fields, media, hotplugged volumes, the user's pod anti-affinity and
// Harvester's node requirements.
func AdoptedTemplate(vm *kubevirtv1.VirtualMachine) *kubevirtv1.VirtualMachineInstanceTemplateSpec {
	t := vm.Spec.Template.DeepCopy()
	t.ObjectMeta = metav1.ObjectMeta{Labels: t.ObjectMeta.Labels, Annotations: t.ObjectMeta.Annotations}
	delete(t.ObjectMeta.Annotations, record.BootRecordAnnotation)
	spec, original := &t.Spec, &vm.Spec.Template.Spec
	spec.Domain.Firmware = cmp.Or(spec.Domain.Firmware, &kubevirtv1.Firmware{})
	stripBMCFields(&spec.Domain)
	spec.Domain.Devices.Disks = slices.DeleteFunc(spec.Domain.Devices.Disks, func(d kubevirtv1.Disk) bool { return isRemovable(original, d.Name) })
	spec.Volumes = slices.DeleteFunc(spec.Volumes, func(v kubevirtv1.Volume) bool { return isRemovable(original, v.Name) })
	if spec.Affinity != nil {
		spec.Affinity.PodAntiAffinity = nil
	}
	stripRequirements(spec, func(r corev1.NodeSelectorRequirement) bool {
		// Without dedicated CPUs, only the user can have asked for a CPU manager.
		isUsers := kube.IsCPUManagerLabel(r.Key) && !ptr.Deref(spec.Domain.CPU, kubevirtv1.CPU{}).DedicatedCPUPlacement
		return isHarvesterRequirement(r) && !isUsers
	})
	return t
}

// isRemovable reports whether the named disk is an empty drive, a medium or hotplugged.
func isRemovable(spec *kubevirtv1.VirtualMachineInstanceSpec, name string) bool {
	v := volumeOf(spec, name)
	isCD := slices.ContainsFunc(spec.Domain.Devices.Disks, func(d kubevirtv1.Disk) bool { return d.Name == name && d.CDRom != nil })
	return v.Name == "" || strings.HasPrefix(name, markers.Product) || isCD && ClaimName(v) != "" || v.MemoryDump != nil ||
		v.DataVolume != nil && v.DataVolume.Hotpluggable || v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.Hotpluggable
}

// volumeOf returns the named volume, or the zero value.
func volumeOf(spec *kubevirtv1.VirtualMachineInstanceSpec, name string) kubevirtv1.Volume {
	if i := slices.IndexFunc(spec.Volumes, func(v kubevirtv1.Volume) bool { return v.Name == name }); i >= 0 {
		return spec.Volumes[i]
	}
	return kubevirtv1.Volume{}
}

// DiskClaims returns the names of the PersistentVolumeClaims of a VM's fixed disks, in boot order.
func DiskClaims(vm *kubevirtv1.VirtualMachine) (names []string) {
	spec := &vm.Spec.Template.Spec
	order := func(d kubevirtv1.Disk) uint { return ptr.Deref(d.BootOrder, 0) }
	for _, d := range bootorder.Sorted(spec.Domain.Devices.Disks, order) {
		if name := ClaimName(volumeOf(spec, d.Name)); name != "" && !isRemovable(spec, d.Name) {
			names = append(names, name)
		}
	}
	return names
}

// Adopt returns a copy of an unmanaged VM that records its template as the last applied one, so that [Drift] turns it
// into want, a result of [Machine]. It fails if that would change the VM's identity or disks.
func Adopt(want, vm *kubevirtv1.VirtualMachine) (*kubevirtv1.VirtualMachine, error) {
	if vm.Spec.Template == nil {
		return nil, errors.New("it has no template")
	}
	vm = vm.DeepCopy()
	machine := object{"spec": object{"template": AdoptedTemplate(vm)}}
	metav1.SetMetaDataAnnotation(&vm.ObjectMeta, markers.Applied, toJSON(applied{appliedVersion, machine, BootMode(&vm.Spec.Template.Spec), true}))
	if changes := IdentityChanges(want, vm); len(changes) > 0 {
		return nil, fmt.Errorf("the spec does not describe it: %s", strings.Join(changes, ", "))
	}
	return vm, nil
}

// HasOriginalTemplate reports whether vm was adopted and [Drift] has not been applied to it since.
func HasOriginalTemplate(vm *kubevirtv1.VirtualMachine) bool {
	return decode[applied](vm.Annotations[markers.Applied]).Original
}

// addMemberTemplate applies spec.members[].template. An adopted member's own disks come first, because guests name
// disks by their order.
func (b builder) addMemberTemplate(base *kubevirtv1.VirtualMachineInstanceTemplateSpec) (*kubevirtv1.VirtualMachineInstanceTemplateSpec, error) {
	t, err := applyOverlay(base, b.member.Template)
	if err != nil || !b.isAdopted() {
		return t, err
	}
	disks := t.Spec.Domain.Devices.Disks
	own := slices.DeleteFunc(slices.Clone(disks), func(d kubevirtv1.Disk) bool {
		return slices.ContainsFunc(base.Spec.Domain.Devices.Disks, func(added kubevirtv1.Disk) bool { return added.Name == d.Name })
	})
	restoreOrder(own, disks, func(d kubevirtv1.Disk) string { return d.Name })
	for n, volume := range b.member.Volumes {
		i := slices.IndexFunc(own, func(d kubevirtv1.Disk) bool { return ClaimName(volumeOf(&t.Spec, d.Name)) == volume.ClaimName })
		if i < 0 {
			return nil, fmt.Errorf("no disk uses the claim %s, or its disk has the name of one in spec.dataDisks", volume.ClaimName)
		}
		if n == 0 {
			disks[i].BootOrder = new(uint(1))
		}
	}
	return t, nil
}

func (b builder) isAdopted() bool { return len(b.member.Volumes) > 0 }
