package virt

import (
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
)

func isHotplugDisabled(req *request) bool {
	return !req.virt.isGateEnabled(DeclarativeHotplugGate) && !req.virt.isGateEnabled(HotplugGate)
}

func rejectHotplug(*request) error {
	return apierrors.NewBadRequest("Enable DeclarativeHotplugVolumes or HotplugVolumes feature gate to use this API.")
}

func hasVolume(req *request) bool {
	return volumeNamed(req.vm.Spec.Template.Spec.Volumes, req.body.Name) != nil
}

func addVolume(req *request) error {
	switch {
	case req.body.Name == "":
		return apierrors.NewBadRequest("AddVolumeOptions requires name to be set")
	case req.body.Disk == nil:
		return apierrors.NewBadRequest("AddVolumeOptions requires disk to not be nil")
	case req.body.VolumeSource == nil:
		return apierrors.NewBadRequest("AddVolumeOptions requires VolumeSource to not be nil")
	}
	vol := kubevirtv1.Volume{Name: req.body.Name}
	vol.DataVolume, vol.PersistentVolumeClaim = req.body.VolumeSource.DataVolume, req.body.VolumeSource.PersistentVolumeClaim
	if vol.DataVolume != nil {
		vol.DataVolume.Hotpluggable = true
	}
	if vol.PersistentVolumeClaim != nil {
		vol.PersistentVolumeClaim.Hotpluggable = true
	}
	disk := *req.body.Disk
	disk.Name = req.body.Name
	return req.updateTemplate(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Volumes, s.Domain.Devices.Disks = append(s.Volumes, vol), append(s.Domain.Devices.Disks, disk)
	})
}

func removeVolume(req *request) error {
	return req.updateTemplate(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Volumes = slices.DeleteFunc(s.Volumes, func(vol kubevirtv1.Volume) bool { return vol.Name == req.body.Name })
		s.Domain.Devices.Disks = slices.DeleteFunc(s.Domain.Devices.Disks, func(d kubevirtv1.Disk) bool { return d.Name == req.body.Name })
	})
}

func (req *request) updateTemplate(f func(*kubevirtv1.VirtualMachineInstanceSpec)) error {
	if req.dryRun() {
		return nil
	}
	_, err := update(req.virt.Store, resource.VirtualMachines, req.key, spec, func(vm *vmObject) error {
		f(&vm.Spec.Template.Spec)
		return nil
	})
	return err
}
