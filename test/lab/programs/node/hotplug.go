package node

import (
	"fmt"
	"log/slog"
	"time"

	v1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/reconcile"
)

// syncHotplug performs virt-handler's volumeStatus transitions. virt-controller sets AttachedToNode, which advances to
// MountedToPod and Ready. A volume removed from the spec goes to UnMountedFromPod, after which virt-controller detaches
// it and drops its status.
func (f *Fleet) syncHotplug(vmi *v1.VirtualMachineInstance) (changed bool, requeueAfter time.Duration) {
	names := diskTargets(vmi)
	for i := range vmi.Status.VolumeStatus {
		s := &vmi.Status.VolumeStatus[i]
		if s.HotplugVolume == nil {
			if vmi.Status.Phase == v1.Running && s.Target != names[s.Name] {
				s.Target, changed = names[s.Name], true
			}
			continue
		}
		next := f.nextVolumeStatus(vmi, s, names[s.Name])
		if next == nil {
			continue
		}
		key := fmt.Sprintf("hotplug/%s/%s", s.Name, next.Phase)
		if remaining := f.Delays.Hotplug - f.timers.elapsed(vmi.UID, key); remaining > 0 {
			requeueAfter = reconcile.Sooner(requeueAfter, remaining)
			continue
		}
		f.timers.reset(vmi.UID, key)
		slog.Info("volume", "vmi", vmi.Namespace+"/"+vmi.Name, "volume", s.Name, "from", s.Phase, "to", next.Phase)
		s.Phase, s.Reason, s.Message, s.Target = next.Phase, next.Reason, next.Message, next.Target
		changed = true
	}
	return changed, requeueAfter
}

// nextVolumeStatus returns a hotplugged volume's next status, or nil if it cannot advance.
func (f *Fleet) nextVolumeStatus(vmi *v1.VirtualMachineInstance, s *v1.VolumeStatus, target string) *v1.VolumeStatus {
	if volumeNamed(vmi, s.Name) == nil {
		return f.nextDetachStatus(vmi, s)
	}
	return nextAttachStatus(vmi, s, target)
}

// nextAttachStatus advances a volume that is in the spec.
func nextAttachStatus(vmi *v1.VirtualMachineInstance, s *v1.VolumeStatus, target string) *v1.VolumeStatus {
	switch s.Phase {
	case v1.HotplugVolumeAttachedToNode, v1.VolumeBound, v1.VolumePending:
		if s.HotplugVolume.AttachPodUID != "" {
			return &v1.VolumeStatus{Phase: v1.HotplugVolumeMounted, Reason: "VolumeMountedToPod",
				Message: fmt.Sprintf("Volume %s has been mounted in virt-launcher pod", s.Name)}
		}
	case v1.HotplugVolumeMounted:
		if vmi.Status.Phase == v1.Running {
			return &v1.VolumeStatus{Phase: v1.VolumeReady, Reason: "VolumeReady", Target: target,
				Message: fmt.Sprintf("Successfully attach hotplugged volume %s to VM", s.Name)}
		}
	}
	return nil
}

// nextDetachStatus advances a volume that was removed from the spec. A locked tray blocks it.
func (f *Fleet) nextDetachStatus(vmi *v1.VirtualMachineInstance, s *v1.VolumeStatus) *v1.VolumeStatus {
	switch s.Phase {
	case v1.HotplugVolumeAttachedToNode, v1.HotplugVolumeMounted, v1.VolumeReady:
	default:
		return nil
	}
	if isCDROM(vmi, s.Name) && vmi.Status.Phase == v1.Running && f.isTrayLocked(vmi) {
		return nil
	}
	return &v1.VolumeStatus{Phase: v1.HotplugVolumeUnMounted, Reason: "VolumeUnMountedFromPod",
		Message: fmt.Sprintf("Volume %s has been unmounted from virt-launcher pod", s.Name)}
}

func (f *Fleet) isTrayLocked(vmi *v1.VirtualMachineInstance) (locked bool) {
	f.withGuest(vmi, func(r *runningGuest, now time.Time) error {
		locked = r.HoldsTray(now)
		return nil
	})
	return locked
}
