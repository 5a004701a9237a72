package plan

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// CleanupSteps returns the deletions of all that the VM's media no longer need, and when to ask again. They depend
// neither on each other nor on [NextMediaStep], because the cluster may refuse any of them for good.
func CleanupSteps(m *model.Machine, now time.Time) (steps []MediaStep, due time.Time) {
	if m.VM == nil || !m.VM.Deleted.IsZero() {
		return nil, time.Time{}
	}
	for _, v := range m.MediaVolumes() {
		orphan, requeueAt := isOrphaned(m, v, now)
		if orphan {
			steps = append(steps, MediaStep{Verb: MediaRelease, Device: deviceOf(m, v), Volume: v})
			continue
		}
		if hasObsoletePod(m, v) {
			steps = append(steps, MediaStep{Verb: MediaStopImporter, Device: v.Device, Volume: v})
		}
		due = earliest(due, requeueAt)
	}
	for _, device := range model.MediaDevices {
		if medium := m.Medium(device); !medium.IsNewerFormat() && isLegacyPVCUnused(m, medium) {
			steps = append(steps, MediaStep{Verb: MediaDeleteLegacy, Device: device})
		}
	}
	return steps, due
}

// deviceOf returns the device that had the volume. A clone owns a shared volume without a record of that.
func deviceOf(m *model.Machine, v *model.Volume) redfish.MediaID {
	if v.Share == nil {
		return v.Device
	}
	for _, u := range v.Share.Users {
		if u.VM == m.VM.UID {
			return u.Device
		}
	}
	return redfish.MediaCd
}

// IsMakingRoom reports whether a volume of the VM is about to give back its part of the namespace's quota.
func IsMakingRoom(m *model.Machine, now time.Time) bool {
	return slices.ContainsFunc(m.MediaVolumes(), func(v *model.Volume) bool {
		orphan, _ := isOrphaned(m, v, now)
		return orphan && !m.HasFailedCleanup(v) || !v.Deleted.IsZero()
	})
}

// GarbageCollectOps has the garbage collector delete a volume, by giving its owner a UID that no VM has. Removing the owner
// before a deletion would take two writes, and a crash between them would leave the volume behind for good.
func GarbageCollectOps(v *model.Volume) []Operation {
	const owner = OwnersPath + "/0/uid"
	return []Operation{TestUID(v.UID), {Op: "test", Path: owner, Value: v.OwnerUID}, {Op: "replace", Path: owner, Value: "ejected-" + v.UID}}
}

// HasInvalidDrive reports whether the template's virtual media drives must be corrected in the background. A drive that
// another writer has removed is added again only before a start, to avoid fighting that writer.
func HasInvalidDrive(m *model.Machine, caps model.Capabilities) bool {
	if m.Boot.IsNewerFormat() {
		return false
	}
	if medium := m.Medium(redfish.MediaCd); !medium.IsNewerFormat() && !medium.IsAdopted() && m.VM.Template.HasLegacyCD(medium) {
		return true
	}
	return slices.ContainsFunc(model.MediaDevices, func(device redfish.MediaID) bool {
		return !m.Medium(device).IsNewerFormat() && isDriveInvalid(m, device, caps)
	})
}

func isDriveInvalid(m *model.Machine, device redfish.MediaID, caps model.Capabilities) bool {
	s := m.Drive(device)
	if s == nil {
		return false
	}
	needsEmptyTray := s.DiskIndex >= 0 && (s.PVC == "" || s.Hotpluggable)
	switch {
	case !m.ExpectsDrive(device), m.VM.Template.HasUnsupportedBus(s):
		return true
	case needsEmptyTray && !caps.EmptyTray:
		return true // KubeVirt no longer allows that, and refuses every update of the VM
	case s.PVC == "":
		return needsEmptyTray && device == redfish.MediaCd && !m.KeepsEmptyTray()
	default:
		return s.PVC != m.DesiredVolume(device)
	}
}

// isOrphaned reports whether the volume is unused. The cached VM may be older than the volume, which then has a higher
// sequence number than the cached medium.
func isOrphaned(m *model.Machine, v *model.Volume, now time.Time) (orphan bool, requeueAt time.Time) {
	if m.IsKeptForBootAction(v.Name) {
		return false, time.Time{}
	}
	if v.Share != nil {
		return canLeaveShare(m, v, now)
	}
	medium := m.Medium(v.Device)
	switch {
	case v.OwnerUID != m.VM.UID, !v.Deleted.IsZero(), medium.IsNewerFormat(), m.VM.Template.UsesVolume(v.Name), m.VMIUses(v.Name):
		return false, time.Time{}
	case v.Insertion > m.LastInsertion(v.Device):
		old := v.Created.Add(model.OrphanAge)
		return !now.Before(old), old
	case medium == nil, v.Name != model.VolumeName(m.VM.UID, v.Device, medium): // replaced, never applied, or lost to a concurrent insertion
		return true, time.Time{}
	default:
		usesSharedVolume := medium.State == model.MediaReady && medium.Shared > 0
		return medium.State == model.MediaFailed || medium.State == model.MediaEmpty || usesSharedVolume, time.Time{}
	}
}

// hasObsoletePod reports whether the importer pod must be deleted: its PVC is complete, terminating or recreated, or
// the pod has failed and needs a replacement.
func hasObsoletePod(m *model.Machine, v *model.Volume) bool {
	if v.Pod == nil || !v.Pod.Deleted.IsZero() || v.OwnerUID != m.VM.UID {
		return false
	}
	hasLostPVC := !v.Deleted.IsZero() || v.Pod.PVCUID != v.UID
	needsReplacement := v.Pod.Phase == model.PodFailed && !v.Pod.Permanent
	return m.IsImported(v) || hasLostPVC || needsReplacement
}

func isLegacyPVCUnused(m *model.Machine, medium *model.Medium) bool {
	if medium.LegacyPVCName() == "" || medium.IsAdopted() {
		return false
	}
	isInVMI := m.IsActive() && m.VMI.Hardware.HasLegacyCD(medium)
	return !m.VM.Template.HasLegacyCD(medium) && !isInVMI
}
