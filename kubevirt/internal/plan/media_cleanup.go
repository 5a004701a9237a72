package plan

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// HasInvalidDrive reports whether the template has a virtual media drive that:
//   - is empty or hotpluggable although KubeVirt no longer allows that, which blocks every update of the VM;
//   - has another volume than the annotation names; or
//   - is left over after its annotation was removed.
func HasInvalidDrive(m *model.Machine, caps model.Capabilities) bool {
	if m.Boot.IsNewerFormat() {
		return false
	}
	if medium := m.Medium(redfish.MediaCd); !medium.IsNewerFormat() && !medium.IsAdopted() && m.VM.Template.HasLegacyCD(medium) {
		return true
	}
	for i := range m.VM.Template.Drives {
		s := &m.VM.Template.Drives[i]
		medium := m.Medium(s.Device)
		if medium.IsNewerFormat() {
			continue
		}
		if !m.ExpectsDrive(s.Device) {
			return true
		}
		if !caps.EmptyTray && s.DiskIndex >= 0 && (s.PVC == "" || s.Hotpluggable) {
			return true
		}
		if s.PVC != "" && (!medium.Is(model.MediaReady) || s.PVC != m.AttachedVolumeName(s.Device, medium)) {
			return true
		}
	}
	return false
}

// isOrphaned reports whether the volume is unused. The cached VM may be older than the volume, which then has a higher
// sequence number than the cached medium.
func isOrphaned(m *model.Machine, v *model.Volume, now time.Time) (orphan bool, requeueAt time.Time) {
	if v.Share != nil {
		return canLeaveShare(m, v, now)
	}
	medium := m.Medium(v.Device)
	switch {
	case v.OwnerUID != m.VM.UID, !v.Deleted.IsZero(), medium.IsNewerFormat(), m.VM.Template.UsesVolume(v.Name), m.VMIUses(v.Name):
		return false, time.Time{}
	case medium == nil, v.Insertion > medium.Insertion:
		old := v.Created.Add(model.OrphanAge)
		return !now.Before(old), old
	case v.Insertion < medium.Insertion, v.Name != model.VolumeName(m.VM.UID, v.Device, medium): // replaced, or lost to a concurrent insertion
		return true, time.Time{}
	default:
		return medium.State == model.MediaFailed || medium.State == model.MediaEmpty || medium.State == model.MediaReady && medium.Shared > 0, time.Time{}
	}
}

// hasObsoletePod reports whether the importer pod must be deleted: its PVC is complete, terminating or recreated, or
// the pod has failed and needs a replacement.
func hasObsoletePod(m *model.Machine, v *model.Volume) bool {
	if v.Pod == nil || !v.Pod.Deleted.IsZero() || v.OwnerUID != m.VM.UID {
		return false
	}
	return m.IsImported(v) || !v.Deleted.IsZero() || v.Pod.PVCUID != v.UID || v.Pod.Phase == model.PodFailed && !v.Pod.Permanent
}

func isLegacyPVCUnused(m *model.Machine, medium *model.Medium) bool {
	return medium.LegacyPVCName() != "" && !medium.IsAdopted() && !m.VM.Template.HasLegacyCD(medium) && !(m.IsActive() && m.VMI.Hardware.HasLegacyCD(medium))
}
