package model

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Edit is a difference between a VM's template and what the service's records on that VM ask for. It comes from another
// writer, such as a user, a GitOps tool or a restore.
type Edit struct {
	Kind EditKind
	// Device is set for an edit of a drive, and PVC for [ForeignVolume].
	Device redfish.MediaID
	PVC    string
}

// EditKind says what an [Edit] has changed.
type EditKind uint8

const (
	// ForeignVolume is in a reserved drive, but is not the volume of its medium.
	ForeignVolume EditKind = iota + 1
	// ForeignDrive is empty, and has the reserved name of a device that has never had a medium.
	ForeignDrive
	RemovedVolume
	ChangedBootOrder
	RemovedRebootPolicy
	RemovedUseSerial
)

// UndoneEdits returns the edits that a patch of the service has overwritten. patched is the VM after that patch.
func (m *Machine) UndoneEdits(patched *VM) []Edit {
	if patched.Generation == m.VM.Generation || !m.LegacySince.IsZero() { // a legacy VM has no records yet
		return nil
	}
	stored := m.WithVM(m.VM) // a plan may have been made for other media than the stored ones
	return slices.DeleteFunc(stored.edits(), func(e Edit) bool { return !e.isChangedBetween(&m.VM.Template, &patched.Template) })
}

func (m *Machine) edits() (list []Edit) {
	for _, device := range MediaDevices {
		switch pvc := m.Drive(device).volume(); {
		case m.IsMissingFromTemplate(device):
			list = append(list, Edit{Kind: RemovedVolume, Device: device})
		case pvc != "" && pvc != m.MediumVolume(device):
			list = append(list, Edit{Kind: ForeignVolume, Device: device, PVC: pvc})
		case m.Drive(device) != nil && !m.ExpectsDrive(device):
			list = append(list, Edit{Kind: ForeignDrive, Device: device})
		}
	}
	if m.hasEditedBootOrder() {
		list = append(list, Edit{Kind: ChangedBootOrder})
	}
	if m.Override().OriginalPolicy != nil && !m.OwnsTerminate() {
		list = append(list, Edit{Kind: RemovedRebootPolicy})
	}
	if m.Override().Serial != "" && !m.VM.Template.BIOSSerial {
		list = append(list, Edit{Kind: RemovedUseSerial})
	}
	return list
}

// hasEditedBootOrder is false while the service has changes of its own to make, which would look the same.
func (m *Machine) hasEditedBootOrder() bool {
	cd := m.Medium(redfish.MediaCd)
	hasProgressed := m.IsOverrideConsumed() || m.Installation().CD != cd || m.IsImageDetached() && m.Drive(redfish.MediaCd).volume() != ""
	awaitsImage := cd.Is(MediaImporting) || cd != nil && cd.Withheld
	if hasProgressed || awaitsImage || cd.IsAdopted() { // the legacy implementation orders its drive differently
		return false
	}
	current := m.VM.Template.BootSequence()
	desired := m.BootDevices().sequence(m.Override()).Options()
	if cd.IsInserted() {
		return !slices.Equal(current, desired)
	}
	// An empty drive may get its place only with the next image, and stays behind the disks while the VM runs.
	isFirstUnasked := slices.Index(current, VirtualCD) == 0 && slices.Index(desired, VirtualCD) != 0
	isCD := func(d redfish.BootDevice) bool { return d == VirtualCD }
	return isFirstUnasked || !slices.Equal(slices.DeleteFunc(current, isCD), slices.DeleteFunc(desired, isCD))
}

// isChangedBetween reports whether the field of the edit differs between two templates.
func (e Edit) isChangedBetween(a, b *Hardware) bool {
	switch e.Kind {
	case ForeignDrive:
		return b.Drive(e.Device) == nil
	case ChangedBootOrder:
		return !slices.Equal(a.BootSequence(), b.BootSequence())
	case RemovedRebootPolicy:
		return a.RebootPolicy != b.RebootPolicy
	case RemovedUseSerial:
		return a.BIOSSerial != b.BIOSSerial
	default:
		return a.Drive(e.Device).volume() != b.Drive(e.Device).volume()
	}
}
