package guest

import (
	"cmp"
	"slices"
	"time"
)

// Firmware is a VM's firmware type.
type Firmware string

// Firmware types. The zero value means BIOS, KubeVirt's default.
const (
	BIOS Firmware = "bios"
	UEFI Firmware = "uefi"
)

// networkTimeout returns how long the firmware waits for a PXE server. The UEFI value is an estimate: OVMF was still
// waiting after 60 s.
func (f Firmware) networkTimeout() time.Duration {
	if f == UEFI {
		return 75 * time.Second
	}
	return 20 * time.Second
}

// DeviceKind is the type of a boot device.
type DeviceKind string

// Boot device types.
const (
	Disk  DeviceKind = "disk"
	CDROM DeviceKind = "cdrom"
	NIC   DeviceKind = "nic"
)

// Device is a boot device.
type Device struct {
	Name string
	Kind DeviceKind
	// Order is the 1-based boot order, or 0 if unset.
	Order   uint
	Content Content
}

// Machine holds the VM settings that affect booting.
type Machine struct {
	Firmware Firmware
	// Devices are in the order of the VM's spec.
	Devices []Device
	// TerminateOnReboot makes any reset power off the VM.
	TerminateOnReboot bool
	// BIOSSerial makes BIOS write to the serial port, as UEFI always does.
	BIOSSerial bool
}

// Outcome is the result of a boot attempt.
type Outcome string

// Boot outcomes.
const (
	Booted  Outcome = "booted"
	Hung    Outcome = "hung"    // the firmware is stuck on a device
	Nothing Outcome = "nothing" // no device could be booted
)

// NothingBooted replaces the device name if no device is bootable or the firmware hangs.
const NothingBooted = "none"

// Boot is the result of the firmware's search.
type Boot struct {
	Outcome Outcome
	// Device is the device that booted or hung, if any.
	Device Device
	// After is how long the search took.
	After time.Duration
}

// From returns the name of the booted device, or NothingBooted.
func (b Boot) From() string {
	if b.Outcome != Booted {
		return NothingBooted
	}
	return b.Device.Name
}

// Boot selects a boot device the way SeaBIOS and OVMF were observed to. If any device has a boot order, only such
// devices are tried; otherwise only the first disk is. Empty and unbootable media are skipped, except that BIOS hangs
// on a partitioned disk without boot code. Skipping a NIC takes pxeTimeout (0 selects the firmware's default). Skipping
// other devices takes no time. If none of them boots, UEFI searches the other drives.
func (m Machine) Boot(pxeTimeout time.Duration) Boot {
	var elapsed time.Duration
	for _, d := range m.bootCandidates() {
		switch {
		case d.Content.isBootable(d.Kind):
			return Boot{Outcome: Booted, Device: d, After: elapsed}
		case d.Content.Kind == Labelled && d.Kind == Disk && m.Firmware != UEFI:
			return Boot{Outcome: Hung, Device: d, After: elapsed}
		case d.Kind == NIC:
			elapsed += m.pxeTimeout(pxeTimeout)
		}
	}
	for _, d := range m.Devices {
		if m.Firmware == UEFI && d.Kind != NIC && d.Content.isBootable(d.Kind) {
			return Boot{Outcome: Booted, Device: d, After: elapsed}
		}
	}
	return Boot{Outcome: Nothing, After: elapsed}
}

func (m Machine) pxeTimeout(configured time.Duration) time.Duration {
	return cmp.Or(configured, m.Firmware.networkTimeout())
}

func (m Machine) bootCandidates() []Device {
	var ordered []Device
	for _, d := range m.Devices {
		if d.Order > 0 {
			ordered = append(ordered, d)
		}
	}
	if len(ordered) > 0 {
		slices.SortStableFunc(ordered, func(a, b Device) int { return cmp.Compare(a.Order, b.Order) })
		return ordered
	}
	if i := slices.IndexFunc(m.Devices, func(d Device) bool { return d.Kind == Disk }); i >= 0 {
		return m.Devices[i : i+1]
	}
	return nil
}

// installTarget returns the index of the disk to install to, or -1. Without a name it selects the first disk that is
// not a data disk, such as a cloud-init seed.
func (m Machine) installTarget(name string) int {
	return slices.IndexFunc(m.Devices, func(d Device) bool {
		return d.Kind == Disk && d.Content.Kind != Empty && (d.Name == name || (name == "" && d.Content.Kind != Data))
	})
}
