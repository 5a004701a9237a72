package model

import (
	"cmp"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// GuestPVC returns the PVC that the guest has in the device, or "". For hotplugged volumes the VMI's status counts:
// the spec changes before the guest's tray opens.
func (r *VMI) GuestPVC(device redfish.MediaID) string {
	s := r.Hardware.Drive(device)
	if s == nil {
		return ""
	}
	if s.IsFixed() {
		return s.PVC
	}
	for _, v := range r.Volumes {
		if v.Name == DiskNames[device] && v.ready {
			return cmp.Or(v.pvc, s.PVC)
		}
	}
	return ""
}

// IsFixed reports whether the drive has a volume that cannot be changed while the VMI exists.
func (s *Drive) IsFixed() bool { return s != nil && s.PVC != "" && !s.Hotpluggable }

// IsInGuest reports whether the running guest has the device's present medium.
func (m *Machine) IsInGuest(device redfish.MediaID) bool {
	medium := m.Medium(device)
	if medium.IsAdopted() {
		return m.VMI.Hardware.HasLegacyCD(medium)
	}
	return medium.Is(MediaReady) && m.VMI.GuestPVC(device) == m.AttachedVolumeName(device, medium)
}

// VMIUses reports whether a live VMI has got the volume. Deleting it would block the VMI's migration, because no pod is
// scheduled with a terminating PVC.
func (m *Machine) VMIUses(volume string) bool {
	if !m.IsActive() || m.WaitsFor(volume) {
		return false
	}
	return m.VMI.Hardware.UsesVolume(volume) || slices.ContainsFunc(m.VMI.Volumes, func(v VolumeStatus) bool { return v.pvc == volume })
}

// WaitsFor reports whether the VMI needs the volume before it can run.
func (m *Machine) WaitsFor(volume string) bool {
	return slices.ContainsFunc(m.AwaitedDrives(), func(s Drive) bool { return s.PVC == volume })
}

// AwaitedDrives returns the virtual media drives whose volumes a starting VMI may still be waiting for.
func (m *Machine) AwaitedDrives() []Drive {
	if !m.IsActive() || m.IsStopping() || m.VMI.HasRun() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(m.VMI.Hardware.Drives), func(s Drive) bool {
		return s.PVC == "" || m.VMI.Node != "" && !s.Hotpluggable // a scheduled launcher has its plain volumes
	})
}

// IsStuckOnVolume reports whether the VMI waits for a media volume whose import has failed or that was ejected.
// KubeVirt would let it wait forever.
func (m *Machine) IsStuckOnVolume() bool {
	return slices.ContainsFunc(m.AwaitedDrives(), func(s Drive) bool {
		medium := m.Medium(s.Device)
		inserted := medium.Is(MediaReady) && s.PVC == m.AttachedVolumeName(s.Device, medium)
		if inserted {
			return s.Hotpluggable && !medium.Hotpluggable // see unpinStep
		}
		return !m.VM.Template.UsesVolume(s.PVC) && !slices.ContainsFunc(m.MediaVolumes(), func(v *Volume) bool {
			return v.Name == s.PVC && v.Deleted.IsZero() && v.Phase == VolumeSucceeded
		})
	})
}
