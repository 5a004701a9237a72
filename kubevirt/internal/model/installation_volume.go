package model

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// When no boot entry works, UEFI searches all drives for a loader, also those without a bootOrder. So the image of an
// installation that has ended is detached: it stays inserted, but its volume is in the template only while a client selects
// the virtual CD. The service reads the log of a guest that has any other image, and stops that search.

// IsImageDetached reports whether the next VMI does not get the image of the virtual CD.
func (m *Machine) IsImageDetached() bool {
	return m.canDetach(m.currentCD()) && !m.Override().SelectsVirtualCD()
}

// AwaitsDetachment reports whether the image is detached as soon as the active VMI is gone.
func (m *Machine) AwaitsDetachment() bool {
	return m.awaitsDetachment(m.currentCD()) && !m.Override().SelectsVirtualCD()
}

func (m *Machine) canDetach(cd *Medium) bool { return m.mustDetach(cd) && !m.guestMayUse(cd) }

func (m *Machine) awaitsDetachment(cd *Medium) bool { return m.mustDetach(cd) && m.guestMayUse(cd) }

// mustDetach is false for a legacy or a copied medium, whose volume the service could not put back.
func (m *Machine) mustDetach(cd *Medium) bool {
	phase := cd.orderPhase()
	hasEnded := phase == record.InstallationFinished || phase == record.InstallationUnwatched
	isOwnVolume := cd.Is(MediaReady) && !cd.IsAdopted() && !cd.IsCopied() && !cd.IsNewerFormat()
	if !hasEnded || !isOwnVolume {
		return false
	}
	if m.awaitsPreference() { // as just after the start of a replica
		return m.Drive(redfish.MediaCd).volume() == ""
	}
	return m.FirmwareSource().EFI
}

// guestMayUse reports whether KubeVirt would take the disc from a guest that may be running from it. Only a hotplugged volume
// leaves the VMI together with the template.
func (m *Machine) guestMayUse(cd *Medium) bool {
	drive := m.Drive(redfish.MediaCd)
	if drive.volume() != m.AttachedVolumeName(redfish.MediaCd, cd) || !drive.Hotpluggable {
		return false
	}
	if m.VMI == nil {
		return m.VM.HasVMI // the VMI watch may be behind
	}
	last := m.lastInstaller()
	hasBootedDisk := last.Describes(m.VMI.UID) && last.Disk || m.healthyMemberVMI() == m.VMI.UID
	return m.IsActive() && !hasBootedDisk
}

// findableImages returns the devices whose images the search of the active VMI would start although nobody has selected them.
func (m *Machine) findableImages(cd *Medium) (devices []redfish.MediaID) {
	if !m.IsActive() || !m.VMI.Hardware.EFI {
		return nil
	}
	h := &m.VMI.Hardware
	isUnwanted := cd.orderPhase().IsLeftOut() && !m.Override().SelectsVirtualCD()
	if isUnwanted && (cd.IsAdopted() || h.Drive(redfish.MediaCd).volume() != "") {
		devices = append(devices, redfish.MediaCd)
	}
	if m.Medium(redfish.MediaUSB).Is(MediaReady) && h.Drive(redfish.MediaUSB).volume() != "" && m.hasStorage() {
		devices = append(devices, redfish.MediaUSB)
	}
	return devices
}
