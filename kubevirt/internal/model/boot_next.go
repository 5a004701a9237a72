package model

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// NextBoot is what a start through Redfish can boot.
type NextBoot struct {
	// Devices are in the order in which the firmware tries them.
	Devices BootDevices
	// ArmedInstaller is the first CD or interface among them that a client has selected, with the override or by moving
	// the virtual CD ahead of the disks. It is nil if there is none.
	ArmedInstaller *BootDevice
}

// NextBoot counts an image that is still importing, because the start waits for it.
func (m *Machine) NextBoot() NextBoot {
	var next NextBoot
	if cd := m.currentCD(); cd.IsInserted() && !cd.IsAdopted() {
		next = m.devicesWithImage().WithDisabledCD(m.isCDDisabled(cd)).nextBoot(m.Override())
	} else {
		next = m.BootDevices().nextBoot(m.Override())
	}
	// KubeVirt.BootImage starts the VM by itself. It arms nothing until then, so another start would not boot its image.
	if m.BootAction().Is(ActionImporting) {
		next.Devices = m.NextBootWithImage(OnceFromCD).Devices
	}
	return next
}

// NextBootWithImage is NextBoot under the boot state b, with a new image in the virtual CD. It has at least that device.
func (m *Machine) NextBootWithImage(b *BootState) NextBoot { return m.devicesWithImage().nextBoot(b) }

// CanReachInsertedImage reports whether the firmware could start an image that a client inserts now, without another request.
func (m *Machine) CanReachInsertedImage() bool {
	armed := m.NextBootWithImage(m.Override()).ArmedInstaller
	isSelected := armed != nil && armed.VirtualCD || m.Override().CDPosition != nil
	cd := m.Medium(redfish.MediaCd)
	if isSelected || cd.isEnabledTray() {
		return true
	}
	takesDisc := m.HasTray(redfish.MediaCd) && !m.VMI.Hardware.Drive(redfish.MediaCd).IsFixed()
	return takesDisc && slices.Contains(m.VMI.Hardware.BootSequence(), VirtualCD) // a VMI keeps its boot order
}

func (m *Machine) devicesWithImage() BootDevices {
	return ListBootDevices(&m.VM.Template, m.Override(), true).WithImageIn(VirtualCD.ID)
}

func (l BootDevices) nextBoot(b *BootState) NextBoot {
	next := NextBoot{Devices: l.sequence(b).Filter((*BootDevice).CanBoot)}
	selected := l.SelectedBy(b)
	isAheadOfDisks := true
	for _, d := range next.Devices {
		if d.Kind == redfish.BootHdd {
			isAheadOfDisks = false
			continue
		}
		if slices.Contains(selected, d) || d.VirtualCD && isAheadOfDisks {
			next.ArmedInstaller = d
			break
		}
	}
	return next
}

// InstallerTargets returns the allowable override targets that select a CD or the network.
func (m *Machine) InstallerTargets() []redfish.BootSource {
	return slices.DeleteFunc(m.BootTargets(), func(target redfish.BootSource) bool {
		b := BootState{Target: target, Next: m.Override().Next}
		return target == redfish.BootNone || b.TargetsDisk()
	})
}

// CanBoot is false if the firmware is certain to pass over the device.
func (d *BootDevice) CanBoot() bool { return d.device().CanBoot() }

func (d *BootDevice) isBootableDisk() bool { return d.Kind == redfish.BootHdd && d.CanBoot() }

func (d *BootDevice) device() bootorder.Device {
	return bootorder.Device{Name: d.Name, Kind: bootorder.Kind(d.Kind), Medium: d.medium, Order: d.Order}
}

func (d *Disk) medium() bootorder.Medium {
	switch d.VolumeKind {
	case "", volumeCloudInit, volumeMemoryDump:
		return bootorder.NoSystem
	case "emptyDisk":
		return bootorder.Scratch
	default:
		return bootorder.AnyContent
	}
}

// firmwareSequence returns what the firmware tries with this spec as it is.
func (h *Hardware) firmwareSequence() bootorder.Sequence {
	list := ListBootDevices(h, &noOverride, len(h.Drives) > 0)
	devices := make([]bootorder.Device, len(list))
	for i, d := range list {
		devices[i] = d.device()
	}
	return bootorder.Of(devices)
}

// BootSequence returns the devices in the order in which the firmware tries them, including those that cannot boot.
func (h *Hardware) BootSequence() (options []redfish.BootDevice) {
	for _, d := range h.firmwareSequence() {
		options = append(options, redfish.BootDevice{ID: d.Name, Source: redfish.BootSource(d.Kind)})
	}
	return options
}
