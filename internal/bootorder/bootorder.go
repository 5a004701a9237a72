// Package bootorder says what a VM's firmware can boot, in which order, and what a running guest has booted. The server
// and the controller each describe a spec as a list of [Device], and decide with these rules.
//
// The package does no I/O, and imports only internal/record.
//
// Read first: [Tried], [Device.CanBoot], [Sequence.Guest], [FirstInstallation.DiskBoot].
package bootorder

import (
	"cmp"
	"math"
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

// Sorted returns the items by their bootOrder. Those without one, for which order returns 0, follow as they are listed.
func Sorted[T any, N int64 | uint](items []T, order func(T) N) []T {
	rank := func(item T) uint64 {
		if n := order(item); n > 0 {
			return uint64(n)
		}
		return math.MaxUint64
	}
	sorted := slices.Clone(items)
	slices.SortStableFunc(sorted, func(a, b T) int { return cmp.Compare(rank(a), rank(b)) })
	return sorted
}

// Tried returns the items that the firmware tries, in that order. Those have a bootOrder, and libvirt gives one to the
// first disk if no device has any. If all of them fail, OVMF may still search the other drives for a loader.
func Tried[T any](items []T, describe func(T) Device) []T {
	order := func(item T) int64 { return describe(item).Order }
	ordered := slices.DeleteFunc(Sorted(items, order), func(item T) bool { return order(item) <= 0 })
	if len(ordered) > 0 {
		return ordered
	}
	for _, item := range items {
		if d := describe(item); d.Kind == Disk && d.CanBoot() {
			return []T{item}
		}
	}
	return nil
}

// Of returns the sequence of a spec's devices.
func Of(devices []Device) Sequence {
	return Tried(devices, func(d Device) Device { return d })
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
