package plan

import (
	"slices"
	"strconv"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// VolumeInDoubt returns the volume of the device's medium if only a live read can tell whether the VM can use it, or "".
// That applies to a copied medium, and to any for which a VMI waits. isBound looks up a PVC in the cache.
func VolumeInDoubt(m *model.Machine, device redfish.MediaID, isBound func(pvc string) bool) string {
	medium := m.Medium(device)
	if !isAttachedByService(medium) || CheckMutable(m, device) != nil || m.IsRestoring() {
		return ""
	}
	name := m.AttachedVolumeName(device, medium)
	owned := slices.ContainsFunc(m.MediaVolumes(), func(v *model.Volume) bool {
		return v.Name == name && v.Deleted.IsZero() && v.IsOwnedBy(m.VM.UID)
	})
	switch {
	case owned, name == model.NoPVC, m.VM.Template.CreatesPVC(name), !medium.IsCopied() && !m.WaitsFor(name):
		return ""
	case !model.VolumeNames.MatchString(name) && isBound(name):
		return ""
	default:
		return name
	}
}

// isAttachedByService reports whether the medium is ready, and not in the legacy implementation's drive.
func isAttachedByService(medium *model.Medium) bool {
	return medium.Is(model.MediaReady) && !medium.IsAdopted()
}

// VolumeVerdict says what becomes of a volume in a VM's drive.
type VolumeVerdict string

const (
	VolumeUsable VolumeVerdict = "usable"
	// VolumeNeedsOwner is a volume of this service that would otherwise outlive the VM, or be deleted under it.
	VolumeNeedsOwner VolumeVerdict = "needs owner"
	// VolumeLost is gone, or belongs to another VM, which may delete it or use it on another node.
	VolumeLost VolumeVerdict = "lost"
)

// JudgeVolume returns the verdict on a volume that exists.
func JudgeVolume(m *model.Machine, v *model.Volume, readWriteMany bool) VolumeVerdict {
	switch {
	case !v.Deleted.IsZero():
		return VolumeLost
	case v.IsOwnedBy(m.VM.UID), v.Share != nil && !v.Share.IsKnownFormat():
		return VolumeUsable
	case v.Unowned, v.Share != nil && readWriteMany:
		return VolumeNeedsOwner
	case v.Share != nil, v.OwnerUID != "":
		return VolumeLost
	default:
		return VolumeUsable
	}
}

// AddOwnerOps makes the VM an owner of the volume, if that is unchanged.
func AddOwnerOps(m *model.Machine, v *model.Volume) []Operation {
	add := Operation{Op: "add", Path: OwnersPath + "/-", Value: m.OwnerReference()}
	if v.Unowned {
		add = Operation{Op: "add", Path: OwnersPath, Value: []any{m.OwnerReference()}}
	}
	unchanged := Operation{Op: "test", Path: "/metadata/resourceVersion", Value: strconv.FormatUint(v.ResourceVersion, 10)}
	return []Operation{unchanged, testAbsent("/metadata/deletionTimestamp"), add}
}

// MustKeepLostVolume reports whether a lost volume stays in its drive for now. A running guest keeps its disc. A VMI that
// is about to be created must get its boot volume: it then waits and can be replaced, instead of booting from its disk.
func MustKeepLostVolume(m *model.Machine, device redfish.MediaID, volume string) bool {
	if m.IsActive() {
		return m.VMIUses(volume)
	}
	return m.WillStart() && device == redfish.MediaCd && m.Override().BootsVirtualCD()
}

// ShouldImportAgain reports whether a medium that has lost its volume is replaced rather than marked as failed: the VM
// is to boot from it, and it has a source that needs no password.
func ShouldImportAgain(m *model.Machine, device redfish.MediaID) bool {
	isBootDevice := device == redfish.MediaCd && m.Override().BootsVirtualCD()
	if !isBootDevice {
		return false
	}
	medium := m.Medium(device)
	hasSource := medium.Image != "" && !medium.IsUpload()
	return hasSource && medium.UserName == ""
}
