// Package bootorder says what a VM's firmware can boot, in which order, and what a running guest has booted. The server
// and the controller each describe a spec as a list of [Device], and decide with these rules.
//
// The package does no I/O, and imports only internal/record.
//
// Read first: [Of], [Device.CanBoot], [Sequence.Guest].
package bootorder

import (
	"cmp"
	"slices"
)

// Kind is the kind of a device, by the name of its Redfish boot source.
type Kind string

// The kinds of devices.
const (
	Disk    Kind = "Hdd"
	CD      Kind = "Cd"
	Network Kind = "Pxe"
)

// Medium is what a device has behind it.
type Medium uint8

const (
	// NoSystem is an empty drive, a generated volume such as that of cloud-init, or an interface that firmware cannot use.
	NoSystem Medium = iota
	// Scratch is an emptyDisk, which each VMI gets anew.
	Scratch
	// AnyContent is any other volume or interface.
	AnyContent
)

// NetworkMedium returns the medium of an interface with that state. The binding passt ignores bootOrder.
func NetworkMedium(state string, isPasst bool) Medium {
	if state == "down" || state == "absent" || isPasst {
		return NoSystem
	}
	return AnyContent
}

// Device is a disk, CD-ROM drive or interface.
type Device struct {
	Name   string
	Kind   Kind
	Medium Medium
	// Order is its bootOrder, or 0.
	Order int64
}

// CanBoot is false if the firmware is certain to pass over the device.
func (d Device) CanBoot() bool {
	canBeInstalledOn := d.Medium == Scratch && d.Kind == Disk
	return d.Medium == AnyContent || canBeInstalledOn
}

// Sequence lists devices in the order in which the firmware tries them. It goes on to the next if one does not boot.
type Sequence []Device

// Of returns the sequence of a spec's devices. The firmware never tries one without a bootOrder, except that libvirt
// gives one to the first disk if no device has any.
func Of(devices []Device) Sequence {
	ordered := slices.DeleteFunc(slices.Clone(devices), func(d Device) bool { return d.Order <= 0 })
	if len(ordered) > 0 {
		slices.SortStableFunc(ordered, func(a, b Device) int { return cmp.Compare(a.Order, b.Order) })
		return ordered
	}
	for _, d := range devices {
		if d.Kind == Disk && d.CanBoot() {
			return Sequence{d}
		}
	}
	return nil
}

// BootsInstallerFirst reports whether a CD or the network can boot before any disk.
func (s Sequence) BootsInstallerFirst() bool {
	first := slices.IndexFunc(s, Device.CanBoot)
	return first >= 0 && s[first].Kind != Disk
}

// HasDisc reports whether a CD can boot, if only after the firmware has passed over the disks.
func (s Sequence) HasDisc() bool {
	return slices.ContainsFunc(s, func(d Device) bool { return d.Kind == CD && d.CanBoot() })
}

// OneTimeTarget returns the device that a one-time boot with this sequence is for, or the zero value. A blank disk may
// come before it.
func (s Sequence) OneTimeTarget() Device {
	if i := slices.IndexFunc(s, func(d Device) bool { return d.Kind != Disk }); i >= 0 {
		return s[i]
	}
	return Device{}
}
