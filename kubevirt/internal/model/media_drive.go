package model

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// MediaDevices lists the virtual media devices of every VM.
var MediaDevices = []redfish.MediaID{redfish.MediaCd, redfish.MediaUSB}

// DiskNames maps each device to the name of its disk and volume. The names must not change: KubeVirt uses them to find
// the drive of a running VMI.
var DiskNames = map[redfish.MediaID]string{
	redfish.MediaCd:  markers.CdDisk,
	redfish.MediaUSB: record.USBDisk,
}

// VirtualCD is the boot option of the virtual CD.
var VirtualCD = redfish.BootDevice{ID: markers.CdDisk, Source: redfish.BootCd}

// DesiredDrive is a virtual media drive that a template should have.
type DesiredDrive struct {
	Device redfish.MediaID
	// Volume is empty for an empty tray, which only a CD can have.
	Volume string
	// Hotpluggable is possible only for a CD.
	Hotpluggable bool
	// Legacy keeps the CD of the legacy implementation unchanged.
	Legacy bool
	// Installing is true for a CD whose image has an unfinished installation.
	Installing bool
	// Disabled is true for a CD that is in the boot order only if a client selects it.
	Disabled bool
	// Detachable is true for a CD that has its volume only if a client selects it.
	Detachable bool
}

// isMediaDrive reports whether the named disk is a virtual media drive.
func (h *Hardware) isMediaDrive(name string) bool {
	return slices.ContainsFunc(h.Drives, func(s Drive) bool { return DiskNames[s.Device] == name })
}

// ExpectsDrive reports whether the device has had a medium, or the controller created the VM with its drive.
func (m *Machine) ExpectsDrive(device redfish.MediaID) bool {
	return m.Medium(device) != nil || device == redfish.MediaCd && m.isCreatedByController()
}

func (m *Machine) isCreatedByController() bool {
	return m.VM.Labels[markers.ManagedBy] == markers.Product
}

// KeepsEmptyTray reports whether the drive of the virtual CD stays in the template without a volume. A VM that is off and
// has no use for it gets rid of it, because it conflicts with the manifest of whoever has created the VM.
func (m *Machine) KeepsEmptyTray() bool {
	if m.Drive(redfish.MediaCd) == nil || !m.ExpectsDrive(redfish.MediaCd) {
		return false
	}
	cd := m.Medium(redfish.MediaCd)
	hasImage := cd.IsInserted() || m.BootAction().IsRunning()
	isSelected := cd.isEnabledTray() || m.Override().SelectsVirtualCD()
	if hasImage || isSelected || m.isCreatedByController() {
		return true
	}
	isOff := !m.IsActive() && m.Intent().Power == record.Off
	awaitsVMIWatch := m.VMI == nil && m.VM.HasVMI
	return !isOff || awaitsVMIWatch
}

// Drive returns the device's drive in the template, or nil.
func (m *Machine) Drive(device redfish.MediaID) *Drive { return m.VM.Template.Drive(device) }

func (h *Hardware) Drive(device redfish.MediaID) *Drive {
	for i := range h.Drives {
		if h.Drives[i].Device == device {
			return &h.Drives[i]
		}
	}
	return nil
}

// HasUnsupportedBus reports whether the drive is a USB disk on an architecture without USB. KubeVirt admits the VM, but
// not its VMI.
func (h *Hardware) HasUnsupportedBus(s *Drive) bool {
	return !h.IsAMD64() && s.DiskIndex >= 0 && h.Disks[s.DiskIndex].Bus == "usb"
}

// AttachBlocker returns why a drive cannot be added to the template, or "".
func (m *Machine) AttachBlocker() string {
	if m.Boot.IsNewerFormat() {
		return NewerFormatReason
	}
	return ""
}

// DesiredDrives returns the virtual media drives that the template should have.
func (m *Machine) DesiredDrives(caps Capabilities) []DesiredDrive {
	var list []DesiredDrive
	for _, device := range MediaDevices {
		medium, volume := m.Medium(device), m.MediumVolume(device)
		drive := DesiredDrive{Device: device, Volume: volume}
		if device == redfish.MediaCd {
			cd := m.CDFor(caps)
			drive.Disabled = m.isCDDisabled(cd)
			drive.Installing = m.isUnfinished(cd) && !drive.Disabled
			drive.Detachable = m.canDetach(cd)
		}
		switch {
		case medium.IsAdopted():
			drive.Legacy = true
			list = append(list, drive)
		case volume != "":
			drive.Hotpluggable = medium.Hotpluggable && caps.EmptyTray
			list = append(list, drive)
		case device == redfish.MediaCd && caps.EmptyTray && m.KeepsEmptyTray():
			list = append(list, drive)
		}
	}
	return list
}

// ImageDrive names the drive that holds the image of the virtual CD in a template with these drives, or is about to get
// it. It returns "" if there is no image.
func (m *Machine) ImageDrive(drives []DesiredDrive) string {
	isLegacy := slices.ContainsFunc(drives, func(d DesiredDrive) bool { return d.Legacy })
	isAttached := slices.ContainsFunc(drives, func(d DesiredDrive) bool { return d.Device == redfish.MediaCd && d.Volume != "" })
	isAwaited := m.Medium(redfish.MediaCd).Is(MediaImporting) || m.IsWithheldFrom(redfish.MediaCd)
	switch {
	case isLegacy:
		return markers.LegacyDisk
	case isAttached, isAwaited:
		return DiskNames[redfish.MediaCd]
	default:
		return ""
	}
}

// DesiredVolume returns the volume that the device's drive should have in the template, or "".
func (m *Machine) DesiredVolume(device redfish.MediaID) string {
	if device == redfish.MediaCd && m.IsImageDetached() {
		return ""
	}
	return m.MediumVolume(device)
}

// MediumVolume returns the volume through which a guest gets the device's medium, or "".
//
// With updateVolumesStrategy Migration, KubeVirt takes another volume than the VMI's for the target of a storage
// migration. A drive then keeps its volume, which may be such a target, and an ejected one is not replaced until the VMI
// is gone.
func (m *Machine) MediumVolume(device redfish.MediaID) string {
	medium := m.Medium(device)
	if !medium.Is(MediaReady) || medium.IsAdopted() {
		return ""
	}
	volume := m.AttachedVolumeName(device, medium)
	if !m.VM.OptionalFields().MigratesVolumes || m.VMI == nil {
		return volume
	}
	current, inVMI := m.Drive(device).volume(), m.VMI.Hardware.Drive(device).volume()
	if current != "" || inVMI != "" && inVMI != volume {
		return current
	}
	return volume
}

// volume returns "" for an empty tray and for nil.
func (s *Drive) volume() string {
	if s == nil {
		return ""
	}
	return s.PVC
}

// IsMissingFromTemplate reports whether another writer has removed the volume of the device's medium.
func (m *Machine) IsMissingFromTemplate(device redfish.MediaID) bool {
	return m.DesiredVolume(device) != "" && m.Drive(device).volume() == "" && !m.Medium(device).Withheld
}

// IsMediumWithheld reports whether an inserted medium can go into the template only once the VMI is gone.
func (m *Machine) IsMediumWithheld() bool { return slices.ContainsFunc(MediaDevices, m.IsWithheldFrom) }

func (m *Machine) IsWithheldFrom(device redfish.MediaID) bool {
	medium := m.Medium(device)
	return medium.Is(MediaReady) && !medium.IsAdopted() && m.MediumVolume(device) != m.AttachedVolumeName(device, medium)
}

// UsesVolume reports whether a virtual media drive has the volume.
func (h *Hardware) UsesVolume(volume string) bool {
	return slices.ContainsFunc(h.Drives, func(s Drive) bool { return s.PVC == volume })
}

// HasTray reports whether a running VMI has the device's drive. A VMI without it gets the medium at the next start, and
// KubeVirt must not try to hotplug the volume before that.
func (m *Machine) HasTray(device redfish.MediaID) bool {
	return m.IsActive() && !m.IsStopping() && m.VMI.Hardware.Drive(device) != nil
}

// HotplugBlocker names the setting of the VM that keeps KubeVirt from changing the discs of its VMI, or returns "".
func (m *Machine) HotplugBlocker() string {
	h := m.Hardware() // a preference can disable hotplugging too
	switch {
	case m.VM.OptionalFields().MigratesVolumes:
		return "updateVolumesStrategy Migration"
	case m.VM.Template.NoHotplug, h != nil && h.NoHotplug:
		return "disableHotplug"
	default:
		return ""
	}
}

const NewerFormatReason = "A newer version of the service manages the VM's devices."

// CapabilitiesInUse returns capabilities that leave the template's drives and rebootPolicy unchanged.
func (m *Machine) CapabilitiesInUse() Capabilities {
	logged := m.Override().Serial != ""
	caps := Capabilities{RebootPolicy: m.OwnsTerminate(), ConsoleLog: logged, ReadLogs: logged, IsGuess: true}
	for _, s := range m.VM.Template.Drives {
		caps.EmptyTray = caps.EmptyTray || s.Hotpluggable || s.PVC == ""
	}
	return caps
}
