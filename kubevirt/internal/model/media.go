package model

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// MediaSet holds the virtual media of a VM. It is immutable.
type MediaSet struct {
	CD, usb *Medium
	action  *BootAction
	staged  bool // see [Machine.Staged]
	// Volumes are the media volumes owned by this VM or by a previous VM of the same name.
	Volumes []*Volume
}

// ParseMedia returns a VM's media without volumes, or nil.
func ParseMedia(vm *VM) *MediaSet {
	parse := func(device redfish.MediaID) *Medium {
		medium := ParseMedium(vm.Annotations.Value(MediaAnnotations[device]))
		if medium != nil && vm.matchesUID(medium.VM) {
			return medium
		}
		return vm.copiedMedium(device, medium)
	}
	all := MediaSet{CD: parse(redfish.MediaCd), usb: parse(redfish.MediaUSB), action: ParseBootAction(vm.Annotations.BootAction, vm.UID)}
	if all.isEmpty() {
		return nil
	}
	return &all
}

// WithVolumes returns a copy with the volumes, or nil if the copy would be empty.
func (s *MediaSet) WithVolumes(volumes []*Volume) *MediaSet {
	var next MediaSet
	if s != nil {
		next = *s
	}
	next.Volumes = volumes
	if next.isEmpty() {
		return nil
	}
	return &next
}

func (s *MediaSet) isEmpty() bool {
	hasMedium := s.CD != nil || s.usb != nil
	return !hasMedium && s.action == nil && len(s.Volumes) == 0
}

// HasMedia reports whether the VM has a medium, a media volume or a virtual media drive.
func (m *Machine) HasMedia() bool { return m.Media != nil || len(m.VM.Template.Drives) > 0 }

func (m *Machine) MediaVolumes() []*Volume {
	if m.Media == nil {
		return nil
	}
	return m.Media.Volumes
}

// Medium returns the device's medium, or nil.
func (m *Machine) Medium(device redfish.MediaID) *Medium {
	switch {
	case m.Media == nil:
		return nil
	case device == redfish.MediaCd:
		return m.Media.CD
	default:
		return m.Media.usb
	}
}

// Volume returns the volume of the device's medium, or nil. An import that was meant to be shared may use an exclusive
// volume instead. Attaching the volume makes that choice final.
func (m *Machine) Volume(device redfish.MediaID) *Volume {
	medium := m.Medium(device)
	if medium == nil || m.VM == nil {
		return nil
	}
	if v := m.exclusiveVolume(device, medium); v != nil && (medium.Shared == 0 || medium.Is(MediaImporting)) {
		return v
	}
	return m.sharedVolume(device, medium)
}

func (m *Machine) exclusiveVolume(device redfish.MediaID, medium *Medium) *Volume {
	name := VolumeName(m.VM.UID, device, medium)
	for _, v := range m.MediaVolumes() {
		if v.Name != name || v.OwnerUID != m.VM.UID {
			continue
		}
		if m.IsImported(v) {
			imported := *v
			imported.Phase, imported.Running = VolumeSucceeded, nil
			return &imported
		}
		return v
	}
	return nil
}

// HasVolume reports whether the volume of the device's medium exists.
func (m *Machine) HasVolume(device redfish.MediaID) bool {
	if medium := m.Medium(device); medium.IsAdopted() {
		return m.VM.Template.HasLegacyCD(medium)
	}
	return m.Volume(device) != nil || m.Medium(device).IsCopied() // a copied one is marked as failed once its volume is gone
}

// IsImported reports whether the built-in importer has completed the volume. The pod is deleted once the volume is
// attached, and only complete volumes are attached.
func (m *Machine) IsImported(v *Volume) bool {
	if !m.HasVM() || !v.BuiltIn {
		return false
	}
	medium := m.Medium(v.Device)
	return medium.Is(MediaReady) && v.Name == VolumeName(m.VM.UID, v.Device, medium) || m.VMIUses(v.Name)
}

// NextInsertion returns a sequence number above all those in the VM's annotations and the device's volumes.
func (m *Machine) NextInsertion(device redfish.MediaID) int64 {
	last := m.LastInsertion(device)
	for _, v := range m.MediaVolumes() {
		if v.Device == device && v.OwnerUID == m.VM.UID {
			last = max(last, v.Insertion)
		}
		last = max(last, v.Share.lastInsertion(m.VM.UID, device))
	}
	return min(last+1, maxInsertion) // at the limit, the ID still distinguishes insertions
}

// StepFailure is the first error in a series of failed virtual media steps.
type StepFailure struct {
	Reason string
	Since  time.Time
}

// message describes the failure to clients.
func (s StepFailure) message() string { return "The import is not progressing: " + s.Reason }

// CleanupFailure says why an unused volume or its importer pod has not been deleted.
type CleanupFailure struct {
	Device redfish.MediaID
	Reason string
	Since  time.Time
}

// HasFailedCleanup reports whether the volume has a [CleanupFailure]. m may be nil.
func (m *Machine) HasFailedCleanup(v *Volume) bool {
	return m != nil && m.CleanupFailures[v.Name].Reason != ""
}

// IsImporting reports whether a start must wait for an import. That includes a hotpluggable volume that is attached but
// incomplete, because KubeVirt waits only a few minutes for it.
func (m *Machine) IsImporting() bool { return slices.ContainsFunc(MediaDevices, m.IsImportingInto) }

func (m *Machine) IsImportingInto(device redfish.MediaID) bool {
	medium := m.Medium(device)
	v := m.Volume(device)
	isHotplugged := medium.Is(MediaReady) && medium.Hotpluggable
	isIncomplete := v != nil && v.Deleted.IsZero() && v.Phase != VolumeSucceeded
	return medium.Is(MediaImporting) || isHotplugged && isIncomplete
}

// EjectedMedium returns the device's medium, which must not be nil, as it is after an eject.
func (m *Machine) EjectedMedium(device redfish.MediaID, now time.Time) *Medium {
	medium := m.Medium(device)
	ejected := medium.AsEjected(now)
	if medium.Hotpluggable && m.IsActive() && m.VMI.Hardware.Drive(device).volume() != "" {
		ejected.EjectedFrom = m.VMI.UID
	}
	return ejected
}

// WithMedium returns a copy with another medium in the device.
func (m *Machine) WithMedium(device redfish.MediaID, medium *Medium) *Machine {
	next, all := *m, MediaSet{}
	if m.Media != nil {
		all = *m.Media
	}
	if device == redfish.MediaCd {
		all.CD = medium
	} else {
		all.usb = medium
	}
	next.Media = &all
	return &next
}
