package model

import (
	"math"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// BootDevice is a disk, CD-ROM drive or interface of a VM's template.
type BootDevice struct {
	Kind redfish.BootSource // Hdd, Cd or Pxe
	Name string
	// Index is the position in the spec's list of disks or interfaces, or -1.
	Index int
	// The current bootOrder, the one that the user set, and the one to write. 0 means unset.
	Order, UserOrder, DesiredOrder int64
	medium                         bootorder.Medium
	VirtualCD                      bool
	// disabled is true for the drive of an image that may start only if a client selects it.
	disabled bool
	// hasImage is true for the drive that holds the image of the virtual CD. That can be the legacy implementation's.
	hasImage bool
	// besideImage is true for the other CD-ROM drives of a VM whose virtual CD holds an image.
	besideImage bool
	// Implicit is true for a disk that the user did not list.
	Implicit bool
	// MemoryDump is true for a volume that must not have a disk. Earlier releases gave it one.
	MemoryDump bool
}

// BootDevices lists a template's disks and CD-ROM drives, then the virtual CD, then the interfaces.
type BootDevices []*BootDevice

// ListBootDevices returns the devices of a template. It recovers the user's boot orders from b.
func ListBootDevices(h *Hardware, b *BootState, withCD bool) BootDevices {
	var list BootDevices
	cd := &BootDevice{Kind: redfish.BootCd, Name: DiskNames[redfish.MediaCd], Index: -1, VirtualCD: true}
	for i := range h.Disks {
		switch d := &h.Disks[i]; {
		case !h.isMediaDrive(d.Name):
			list = append(list, d.bootDevice(i, b.Disks[d.Name]))
		case d.Name == cd.Name && !d.implicit:
			cd.Index = i
			cd.Order = d.BootOrder
			cd.medium = d.medium()
		}
	}
	if withCD {
		list = append(list, cd)
	}
	for i, n := range h.NICs {
		d := &BootDevice{Kind: redfish.BootPxe, Name: n.Name, Index: i, Order: n.BootOrder}
		d.UserOrder = b.NICs[n.Name].userOrder(n.BootOrder)
		if !n.Unbootable {
			d.medium = bootorder.AnyContent
		}
		list = append(list, d)
	}
	if len(b.Disks)+len(b.NICs) > 0 {
		list.resolveDuplicates()
	}
	return list
}

// WithImageIn notes that the named drive holds the image of the virtual CD, or will. An empty name is no image. It returns l.
func (l BootDevices) WithImageIn(drive string) BootDevices {
	for _, d := range l {
		if d.Kind != redfish.BootCd || drive == "" {
			continue
		}
		if d.Name == drive {
			d.medium = bootorder.AnyContent
			d.hasImage = true
		} else {
			d.besideImage = true
		}
	}
	return l
}

// WithDisabledCD notes [DesiredDrive.Disabled]. It returns l.
func (l BootDevices) WithDisabledCD(disabled bool) BootDevices {
	for _, d := range l {
		// The legacy implementation's drive is part of the user's order. Whoever has put it first has selected it.
		isLegacyFallback := d.hasImage && !d.VirtualCD && slices.Index(l.UserSequence(), d) > 0
		d.disabled = disabled && (d.VirtualCD || isLegacyFallback)
	}
	return l
}

// IsDisabled reports whether the firmware skips the device unless an override selects it. A client that has moved the
// virtual CD in the persistent order has selected whatever it holds.
func (d *BootDevice) IsDisabled(b *BootState) bool { return d.disabled && b.CDPosition == nil }

// resolveDuplicates renumbers the user's boot orders permanently if a saved one has since been given to another device.
func (l BootDevices) resolveDuplicates() {
	current := l.Filter(func(d *BootDevice) bool { return d.UserOrder > 0 && d.UserOrder == d.Order })
	saved := l.Filter(func(d *BootDevice) bool { return d.UserOrder > 0 && d.UserOrder != d.Order })
	// Of two equal boot orders, the one that the user has set most recently comes first.
	ordered := slices.Concat(current, saved).UserSequence()
	for i, number := range ordered.IncreasingOrders() {
		ordered[i].UserOrder = number
	}
}

func (d *Disk) bootDevice(index int, r OrderChange) *BootDevice {
	b := &BootDevice{Kind: redfish.BootHdd, Name: d.Name, Index: index, Order: d.BootOrder, UserOrder: r.userOrder(d.BootOrder), Implicit: d.implicit}
	if d.CDROM {
		b.Kind = redfish.BootCd
	}
	if d.implicit {
		b.Index = -1
	}
	isOurEntry := r.Added && r.Applied == d.BootOrder && d.bare // otherwise the user has edited it
	b.Implicit = d.implicit || isOurEntry
	b.MemoryDump = d.VolumeKind == volumeMemoryDump
	b.medium = d.medium()
	return b
}

// userOrder returns the original boot order, or the current one if the user has changed it since.
func (r OrderChange) userOrder(current int64) int64 {
	if r.Applied == current {
		return r.Original
	}
	return current
}

// UserSequence returns what the firmware would try with the user's own boot orders.
func (l BootDevices) UserSequence() BootDevices {
	return bootorder.Tried(l, func(d *BootDevice) bootorder.Device {
		device := d.device()
		device.Order = d.UserOrder
		return device
	})
}

func (l BootDevices) Filter(keep func(*BootDevice) bool) BootDevices {
	var list BootDevices
	for _, d := range l {
		if keep(d) {
			list = append(list, d)
		}
	}
	return list
}

func (d *BootDevice) option() redfish.BootDevice {
	return redfish.BootDevice{ID: d.Name, Source: d.Kind}
}

// Options converts the devices to Redfish boot options.
func (l BootDevices) Options() []redfish.BootDevice {
	var list []redfish.BootDevice
	for _, d := range l {
		list = append(list, d.option())
	}
	return list
}

// SelectedBy returns the devices that the override puts first.
func (l BootDevices) SelectedBy(b *BootState) BootDevices {
	switch {
	case !b.IsArmed():
		return nil
	case b.Target == redfish.BootNext:
		return l.Filter(func(d *BootDevice) bool { return b.Targets(d.option()) })
	default:
		return l.ForTarget(b.Target)
	}
}

// ForTarget returns the devices of an override target: the virtual CD, then the devices of that kind that have a
// user-defined boot order, or all of them if none has. An image is the target alone, because the VM's own CD may hold an
// installer that would run if the firmware passed over the image.
func (l BootDevices) ForTarget(target redfish.BootSource) BootDevices {
	candidates := l.Filter(func(d *BootDevice) bool { return d.Kind == target && !d.besideImage })
	own := candidates.Filter(func(d *BootDevice) bool { return d.UserOrder > 0 }).UserSequence()
	if len(own) == 0 {
		own = candidates.Filter(func(d *BootDevice) bool { return !d.VirtualCD && (d.CanBoot() || target != redfish.BootHdd) })
	}
	return append(candidates.Filter(func(d *BootDevice) bool { return d.VirtualCD }), own...)
}

// persistentOrder returns the user's sequence with the virtual CD, even if that is disabled.
func (l BootDevices) persistentOrder(b *BootState) BootDevices {
	seq := l.UserSequence()
	rank := len(seq)
	if b.CDPosition != nil {
		rank = min(*b.CDPosition, rank)
	}
	for _, d := range l {
		if d.VirtualCD {
			seq = slices.Insert(slices.Clone(seq), rank, d)
		}
	}
	return seq
}

// sequence returns the desired boot sequence.
func (l BootDevices) sequence(b *BootState) BootDevices {
	seq := slices.DeleteFunc(l.persistentOrder(b), func(d *BootDevice) bool { return d.IsDisabled(b) })
	first := l.SelectedBy(b)
	if len(first) == 0 {
		return seq
	}
	if disks := l.ForTarget(redfish.BootHdd); b.AfterDisk && !b.TargetsDisk() && len(disks) > 0 {
		first = append(disks[:1], first...)
	}
	return append(first, seq.Filter(func(d *BootDevice) bool { return !slices.Contains(first, d) })...)
}

// AssignOrders sets the desired boot order of each device. Without an override or a virtual CD, that is the user's.
func (l BootDevices) AssignOrders(b *BootState) {
	for _, d := range l {
		d.DesiredOrder = 0
	}
	seq := l.sequence(b)
	if len(l.SelectedBy(b)) == 0 {
		if !slices.ContainsFunc(l, func(d *BootDevice) bool { return d.UserOrder > 0 || d.VirtualCD }) {
			return // libvirt's default
		}
		seq.assignUserOrders()
		return
	}
	for i, d := range seq {
		d.DesiredOrder = int64(i) + 1
	}
}

// assignUserOrders numbers the devices in sequence, preserving the user's numbers where possible.
func (l BootDevices) assignUserOrders() {
	for i, number := range l.IncreasingOrders() {
		l[i].DesiredOrder = number
	}
}

// IncreasingOrders returns the user's boot orders, raised where needed to be strictly increasing. On overflow it
// returns 1, 2, 3 and so on.
func (l BootDevices) IncreasingOrders() []int64 {
	list := make([]int64, len(l))
	var last int64
	for i, d := range l {
		if last == math.MaxInt64 {
			for j := range list {
				list[j] = int64(j) + 1
			}
			return list
		}
		last = max(d.UserOrder, last+1)
		list[i] = last
	}
	return list
}
