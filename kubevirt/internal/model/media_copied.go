package model

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// A clone, or a VM from a backup or a manifest, can have a volume in a virtual media drive without an annotation of its
// own. The guest may need that volume to boot, so it counts as an inserted medium until a client ejects it.

// copiedID stands for the insertion of a copied medium, and for the VM that it came from.
const copiedID = "copied"

// copiedMedium returns the medium for the volume in the device's drive, or nil if there is none. original is the
// annotation of the VM that was copied, or nil.
func (r *VM) copiedMedium(device redfish.MediaID, original *Medium) *Medium {
	drive := r.Template.Drive(device)
	if drive.volume() == "" {
		return nil
	}
	medium := &Medium{
		Version: MediumVersion, VM: r.UID, ID: copiedID, State: MediaReady, Verify: original.VerifySetting(),
		Hotpluggable: drive.Hotpluggable, copiedVolume: drive.PVC,
	}
	if original.Is(MediaReady) && !original.IsNewerFormat() {
		medium.Insertion = original.Insertion
		medium.Image, medium.UserName = original.Image, original.UserName
		medium.Unverified, medium.Inherited = original.Unverified, original.Inherited
		medium.HTTPBoot = original.HTTPBoot
		medium.BootPermit = original.BootPermit
	} else if d := r.Template.Disk(markers.CdDisk); d != nil && device == redfish.MediaCd {
		// Nothing shows that the image was selected for these disks.
		if d.BootOrder == 0 || r.Template.hasPersistentDisk() {
			medium.Phase = record.InstallationFinished
		}
	}
	return medium
}

// IsCopied reports whether the medium came with the VM's spec, and is still in its drive. m may be nil.
func (m *Medium) IsCopied() bool { return m.Is(MediaReady) && m.copiedVolume != "" }

// IsOwnedBy reports whether the volume is deleted together with the VM, or its last user.
func (v *Volume) IsOwnedBy(vmUID string) bool {
	if v.Share != nil {
		return v.Share.OwnerIndex(vmUID) >= 0
	}
	return v.OwnerUID == vmUID
}
