package kubevirt

import (
	"cmp"
	"math"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// bootDevice is a device of a VM's template that firmware may boot from.
type bootDevice struct {
	kind redfish.BootSource // Hdd, Cd or Pxe
	name string
	// index is that in the spec's list of disks or of interfaces; -1 for one that stands in none.
	index int
	// order is the boot order that stands there, base the user's own, and want the one to be written; 0 is none.
	order, base, want int64
	// system disks can hold what boots: not those of cloud-init and the like.
	system bool
	ours   bool
	// implicit disks are added by KubeVirt, or by us in its place.
	implicit bool
}

// bootDevices are the devices that firmware may boot from: disks and CD-ROMs as the template lists them, our CD and
// the interfaces. The order of the user is told from ours by the intent.
type bootDevices []*bootDevice

// devicesOf are the devices of a template that is to have our CD, or not.
func devicesOf(h *hardware, b *bootIntent, withCD bool) bootDevices {
	var list bootDevices
	cd := &bootDevice{kind: redfish.BootCd, name: diskNames[redfish.MediaCd], index: -1, ours: true}
	for i := range h.disks {
		switch d := &h.disks[i]; {
		case !h.ours(d.name):
			list = append(list, d.bootDevice(i, b.Disks[d.name]))
		case d.name == cd.name && !d.implicit:
			cd.index, cd.order = i, d.bootOrder
		}
	}
	if withCD {
		list = append(list, cd)
	}
	for i, n := range h.nics {
		d := &bootDevice{kind: redfish.BootPxe, name: n.name, index: i, order: n.bootOrder}
		d.base = b.NICs[n.name].base(n.bootOrder)
		list = append(list, d)
	}
	if len(b.Disks)+len(b.NICs) > 0 {
		list.untie()
	}
	return list
}

// untie makes the user's numbers unique, for good: one that we remember of a device may have been given to another since.
func (l bootDevices) untie() {
	ordered := l.having(func(d *bootDevice) bool { return d.base > 0 }).candidates()
	for i, number := range ordered.numbers() {
		ordered[i].base = number
	}
}

func (d *disk) bootDevice(index int, r rewritten) *bootDevice {
	b := &bootDevice{kind: redfish.BootHdd, name: d.name, index: index, order: d.bootOrder, base: r.base(d.bootOrder), implicit: d.implicit}
	if d.cdrom {
		b.kind = redfish.BootCd
	}
	if d.implicit {
		b.index = -1
	}
	b.implicit = d.implicit || r.Added && r.Is == d.bootOrder && d.bare // else somebody has made the entry his
	b.system = !d.cdrom && d.volume != "" && d.volume != volumeCloudInit
	return b
}

// base is the user's order of a device that has the order now: what we have written over, unless the user has
// written since.
func (r rewritten) base(now int64) int64 {
	if r.Is == now {
		return r.Was
	}
	return now
}

// candidates are the devices that firmware tries by the user's definition, in its order. Without any order that is
// the first disk alone, which is libvirt's default.
func (l bootDevices) candidates() bootDevices {
	ordered := l.having(func(d *bootDevice) bool { return d.base > 0 })
	slices.SortStableFunc(ordered, func(a, b *bootDevice) int {
		// Of two with one number the user has written one since: that one has it, the other comes after it.
		return cmp.Or(cmp.Compare(a.base, b.base), -cmp.Compare(usersOwn(a), usersOwn(b)))
	})
	if len(ordered) > 0 {
		return ordered
	}
	for _, d := range l {
		if d.system {
			return bootDevices{d}
		}
	}
	return nil
}

// usersOwn is 1 for a device whose order is the user's.
func usersOwn(d *bootDevice) int {
	if d.order == d.base {
		return 1
	}
	return 0
}

func (l bootDevices) having(has func(*bootDevice) bool) bootDevices {
	var list bootDevices
	for _, d := range l {
		if has(d) {
			list = append(list, d)
		}
	}
	return list
}

// option is the device as clients know it.
func (d *bootDevice) option() redfish.BootDevice {
	return redfish.BootDevice{ID: d.name, Source: d.kind}
}

// options are the devices as clients know them.
func (l bootDevices) options() []redfish.BootDevice {
	var list []redfish.BootDevice
	for _, d := range l {
		list = append(list, d.option())
	}
	return list
}

// firstBy are the devices that the override puts first; none when it is not armed.
func (l bootDevices) firstBy(b *bootIntent) bootDevices {
	switch {
	case !b.armed():
		return nil
	case b.Target == redfish.BootNext:
		return l.having(func(d *bootDevice) bool { return b.aimsAt(d.option()) })
	default:
		return l.targets(b.Target)
	}
}

// targets returns the devices that the target of an override stands for: our CD, then the devices of that kind that the
// user has ordered, or all of them if the user has ordered none.
func (l bootDevices) targets(target redfish.BootSource) bootDevices {
	users := l.candidates().having(func(d *bootDevice) bool { return d.kind == target && d.base > 0 })
	if len(users) == 0 {
		users = l.having(func(d *bootDevice) bool {
			return d.kind == target && !d.ours && (d.system || target != redfish.BootHdd)
		})
	}
	return append(l.having(func(d *bootDevice) bool { return d.kind == target && d.ours }), users...)
}

// sequence is the order in which firmware is to try the devices.
func (l bootDevices) sequence(b *bootIntent) bootDevices {
	seq := l.candidates()
	rank := len(seq)
	if b.Rank != nil {
		rank = min(*b.Rank, rank)
	}
	for _, d := range l {
		if d.ours {
			seq = slices.Insert(slices.Clone(seq), rank, d)
		}
	}
	first := l.firstBy(b)
	if len(first) == 0 {
		return seq
	}
	if disks := l.targets(redfish.BootHdd); b.Yields && !b.ofDisk() && len(disks) > 0 {
		first = append(disks[:1], first...)
	}
	return append(first, seq.having(func(d *bootDevice) bool { return !slices.Contains(first, d) })...)
}

// arrange works out the order to be written for each device. Where nothing of ours is needed, that is the user's.
func (l bootDevices) arrange(b *bootIntent) {
	for _, d := range l {
		d.want = 0
	}
	seq := l.sequence(b)
	if len(l.firstBy(b)) == 0 {
		if !slices.ContainsFunc(l, func(d *bootDevice) bool { return d.base > 0 || d.ours }) {
			return // libvirt's default
		}
		seq.keep()
		return
	}
	for i, d := range seq {
		d.want = int64(i) + 1
	}
}

// keep numbers the devices in this order, leaving the user's numbers as they are as far as they grow.
func (l bootDevices) keep() {
	for i, number := range l.numbers() {
		l[i].want = number
	}
}

// numbers are the devices' own numbers as far as they grow, else the next larger ones; 1, 2, 3 when the user's leave
// no room for larger ones.
func (l bootDevices) numbers() []int64 {
	list := make([]int64, len(l))
	var last int64
	for i, d := range l {
		if last == math.MaxInt64 {
			for j := range list {
				list[j] = int64(j) + 1
			}
			return list
		}
		last = max(d.base, last+1)
		list[i] = last
	}
	return list
}

// tries are the devices that firmware tries, in its order.
func (h *hardware) tries() []redfish.BootDevice {
	list := devicesOf(h, &noOverride, len(h.slots) > 0)
	for _, d := range list {
		d.base = d.order
	}
	return list.candidates().options()
}
