package virt

import (
	"cmp"
	"slices"

	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// addDefaultDevices gives each volume without a device a disk, and a VM without a network the pod's.
func addDefaultDevices(s *kubevirtv1.VirtualMachineInstanceSpec) {
	d := &s.Domain.Devices
	for _, vol := range s.Volumes {
		isShared := slices.ContainsFunc(d.Filesystems, func(f kubevirtv1.Filesystem) bool { return f.Name == vol.Name })
		if diskNamed(d.Disks, vol.Name) == nil && !isShared && vol.MemoryDump == nil {
			d.Disks = append(d.Disks, kubevirtv1.Disk{Name: vol.Name})
		}
	}
	if len(d.Interfaces) == 0 && len(s.Networks) == 0 && ptr.Deref(d.AutoattachPodInterface, true) {
		d.Interfaces = []kubevirtv1.Interface{*kubevirtv1.DefaultMasqueradeNetworkInterface()}
		s.Networks = []kubevirtv1.Network{*kubevirtv1.DefaultPodNetwork()}
	}
}

// buses has one for each type of drive.
type buses struct{ disk, cdrom, lun kubevirtv1.DiskBus }

// setDefaultBuses also makes a drive without a type a disk.
func setDefaultBuses(disks []kubevirtv1.Disk, defaults buses) {
	for i := range disks {
		d := &disks[i]
		switch {
		case d.CDRom != nil:
			d.CDRom.Bus = cmp.Or(d.CDRom.Bus, defaults.cdrom)
		case d.LUN != nil:
			d.LUN.Bus = cmp.Or(d.LUN.Bus, defaults.lun)
		default:
			d.Disk = cmp.Or(d.Disk, &kubevirtv1.DiskTarget{})
			d.Disk.Bus = cmp.Or(d.Disk.Bus, defaults.disk)
		}
	}
}

// setArchitectureDefaults applies to a VMI, but not to the result of expand-spec (pkg/defaults).
func setArchitectureDefaults(s *kubevirtv1.VirtualMachineInstanceSpec) {
	bus := kubevirtv1.DiskBusSATA
	if s.Architecture != architecture {
		bus = kubevirtv1.DiskBusVirtio
	}
	setDefaultBuses(s.Domain.Devices.Disks, buses{disk: bus, cdrom: bus, lun: bus})
	if s.Architecture != "arm64" {
		return
	}
	firmware := s.Domain.Firmware
	if firmware.Bootloader == nil {
		firmware.Bootloader = &kubevirtv1.Bootloader{EFI: &kubevirtv1.EFI{}}
	}
	if efi := firmware.Bootloader.EFI; efi != nil && efi.SecureBoot == nil {
		efi.SecureBoot = new(false)
	}
}

func ensureBootloader(d *kubevirtv1.DomainSpec) *kubevirtv1.Bootloader {
	d.Firmware = cmp.Or(d.Firmware, &kubevirtv1.Firmware{})
	d.Firmware.Bootloader = cmp.Or(d.Firmware.Bootloader, &kubevirtv1.Bootloader{})
	return d.Firmware.Bootloader
}
