package virt

import (
	"cmp"

	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	instancetypev1beta1 "kubevirt.io/api/instancetype/v1beta1"
)

func (v *Virt) expandTemplate(vm *vmObject, s *kubevirtv1.VirtualMachineInstanceSpec) error {
	addDefaultDevices(s) // first, because the preference applies to them too
	if err := v.expandInstanceType(vm, s); err != nil {
		return err
	}
	return v.expandPreference(vm, s)
}

func (v *Virt) expandInstanceType(vm *vmObject, s *kubevirtv1.VirtualMachineInstanceSpec) error {
	m := instanceTypeOf(vm)
	if m == nil {
		return nil
	}
	var it instancetypev1beta1.VirtualMachineInstancetype // also decodes the cluster-scoped kind
	if err := v.resolveMatcher(vm, m, &it); err != nil {
		return err
	}
	preferred := s.Domain.CPU
	s.Domain.CPU = &kubevirtv1.CPU{Sockets: it.Spec.CPU.Guest, Cores: 1, Threads: 1}
	if preferred != nil {
		s.Domain.CPU.Model, s.Domain.CPU.Features = preferred.Model, preferred.Features
	}
	if it.Spec.CPU.Model != nil {
		s.Domain.CPU.Model = *it.Spec.CPU.Model
	}
	guest := it.Spec.Memory.Guest.DeepCopy()
	s.Domain.Memory = &kubevirtv1.Memory{Guest: &guest, Hugepages: it.Spec.Memory.Hugepages}
	if it.Spec.IOThreadsPolicy != nil {
		s.Domain.IOThreadsPolicy = it.Spec.IOThreadsPolicy
	}
	return nil
}

func (v *Virt) expandPreference(vm *vmObject, s *kubevirtv1.VirtualMachineInstanceSpec) error {
	m := preferenceOf(vm)
	if m == nil {
		return nil
	}
	var p instancetypev1beta1.VirtualMachinePreference // also decodes the cluster-scoped kind
	if err := v.resolveMatcher(vm, m, &p); err != nil {
		return err
	}
	applyPreference(&p.Spec, s)
	return nil
}

func applyPreference(p *instancetypev1beta1.VirtualMachinePreferenceSpec, s *kubevirtv1.VirtualMachineInstanceSpec) {
	d := &s.Domain
	if p.CPU != nil && p.CPU.PreferredCPUTopology != nil && d.CPU != nil {
		applyCPUTopology(*p.CPU.PreferredCPUTopology, d.CPU)
	}
	if p.Machine != nil && d.Machine == nil && p.Machine.PreferredMachineType != "" {
		d.Machine = &kubevirtv1.Machine{Type: p.Machine.PreferredMachineType}
	}
	if p.Firmware != nil {
		preferFirmware(p.Firmware, d)
	}
	if p.Devices != nil {
		preferDevices(p.Devices, &d.Devices)
	}
}

func preferFirmware(p *instancetypev1beta1.FirmwarePreferences, d *kubevirtv1.DomainSpec) {
	b := ensureBootloader(d)
	if b.BIOS == nil && b.EFI == nil {
		switch {
		case ptr.Deref(p.PreferredUseBios, false):
			b.BIOS = &kubevirtv1.BIOS{}
		case p.PreferredEfi != nil:
			b.EFI = p.PreferredEfi.DeepCopy()
			return
		case ptr.Deref(p.DeprecatedPreferredUseEfi, false):
			b.EFI = &kubevirtv1.EFI{}
		}
	}
	if b.BIOS != nil {
		b.BIOS.UseSerial = cmp.Or(b.BIOS.UseSerial, p.PreferredUseBiosSerial)
	}
	if b.EFI != nil {
		b.EFI.SecureBoot = cmp.Or(b.EFI.SecureBoot, p.DeprecatedPreferredUseSecureBoot)
	}
}

func preferDevices(p *instancetypev1beta1.DevicePreferences, d *kubevirtv1.Devices) {
	setDefaultBuses(d.Disks, buses{disk: p.PreferredDiskBus, cdrom: p.PreferredCdromBus, lun: p.PreferredLunBus})
	for i := range d.Interfaces {
		if d.Interfaces[i].Model == "" {
			d.Interfaces[i].Model = p.PreferredInterfaceModel
		}
	}
}

// applyCPUTopology converts an instance type's sockets to the preferred topology.
func applyCPUTopology(t instancetypev1beta1.PreferredCPUTopology, c *kubevirtv1.CPU) {
	switch t {
	case instancetypev1beta1.Cores, instancetypev1beta1.DeprecatedPreferCores:
		c.Sockets, c.Cores = c.Cores, c.Sockets
	case instancetypev1beta1.Threads, instancetypev1beta1.DeprecatedPreferThreads:
		c.Sockets, c.Threads = c.Threads, c.Sockets
	}
}
