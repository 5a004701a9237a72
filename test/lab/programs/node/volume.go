package node

import (
	v1 "kubevirt.io/api/core/v1"
)

// volumeNamed returns nil when there is none.
func volumeNamed(vmi *v1.VirtualMachineInstance, name string) *v1.Volume {
	for i := range vmi.Spec.Volumes {
		if vmi.Spec.Volumes[i].Name == name {
			return &vmi.Spec.Volumes[i]
		}
	}
	return nil
}

// pvcName returns the name of a volume's PVC, or "".
func pvcName(volume *v1.Volume) string {
	switch {
	case volume.PersistentVolumeClaim != nil:
		return volume.PersistentVolumeClaim.ClaimName
	case volume.DataVolume != nil:
		return volume.DataVolume.Name
	}
	return ""
}

func isHotpluggable(volume *v1.Volume) bool {
	return (volume.PersistentVolumeClaim != nil && volume.PersistentVolumeClaim.Hotpluggable) ||
		(volume.DataVolume != nil && volume.DataVolume.Hotpluggable)
}

// allMounted reports whether all hotpluggable volumes are mounted, which virt-handler requires to start a domain.
func allMounted(vmi *v1.VirtualMachineInstance) bool {
	for i := range vmi.Spec.Volumes {
		if v := &vmi.Spec.Volumes[i]; isHotpluggable(v) && !isMounted(vmi, v.Name) {
			return false
		}
	}
	return true
}

func isMounted(vmi *v1.VirtualMachineInstance, name string) bool {
	s := volumeStatus(vmi, name)
	return s != nil && (s.Phase == v1.VolumeReady || s.Phase == v1.HotplugVolumeMounted)
}

func volumeStatus(vmi *v1.VirtualMachineInstance, name string) *v1.VolumeStatus {
	for i := range vmi.Status.VolumeStatus {
		if vmi.Status.VolumeStatus[i].Name == name {
			return &vmi.Status.VolumeStatus[i]
		}
	}
	return nil
}

// attachedVolume returns the volume that the guest sees in a device, or nil. A hotplugged volume is visible from mount
// to unmount, regardless of the spec.
func attachedVolume(vmi *v1.VirtualMachineInstance, name string) *v1.Volume {
	volume, s := volumeNamed(vmi, name), volumeStatus(vmi, name)
	switch {
	case s == nil || s.HotplugVolume == nil:
		if volume != nil && isHotpluggable(volume) {
			return nil
		}
		return volume
	case !isMounted(vmi, name) || s.PersistentVolumeClaimInfo == nil:
		return nil
	}
	pvc := &v1.PersistentVolumeClaimVolumeSource{}
	pvc.ClaimName = s.PersistentVolumeClaimInfo.ClaimName
	return &v1.Volume{Name: name, VolumeSource: v1.VolumeSource{PersistentVolumeClaim: pvc}}
}

// diskTargets maps disk names to guest device names, such as vda.
func diskTargets(vmi *v1.VirtualMachineInstance) map[string]string {
	out, count := map[string]string{}, map[string]int{}
	for _, d := range vmi.Spec.Domain.Devices.Disks {
		prefix := "sd"
		if bus := busOf(d); bus == v1.DiskBusVirtio || bus == "" {
			prefix = "vd"
		}
		out[d.Name] = prefix + string(rune('a'+count[prefix]))
		count[prefix]++
	}
	return out
}

func busOf(d v1.Disk) v1.DiskBus {
	switch {
	case d.CDRom != nil:
		return d.CDRom.Bus
	case d.LUN != nil:
		return d.LUN.Bus
	case d.Disk != nil:
		return d.Disk.Bus
	}
	return ""
}

func isCDROM(vmi *v1.VirtualMachineInstance, name string) bool {
	for _, d := range vmi.Spec.Domain.Devices.Disks {
		if d.Name == name {
			return d.CDRom != nil
		}
	}
	return false
}
