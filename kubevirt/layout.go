package kubevirt

import (
	"slices"
	"strconv"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// layout brings the devices of a VM's template, and the annotation that remembers what they were, to what the boot
// override and our drives want: the drives themselves with their volumes, the boot order of all devices, and the
// reboot policy. It is empty when all is right. The caller may add annotations of its own and sends the edit as one
// patch (actor.edit).
//
// boot is the override that is to be in force, nil for the one that the machine has; drives are all of ours that
// the template is to have, each with its volume or an empty tray. An empty tray is left out, and a volume is not
// hotpluggable, where KubeVirt cannot do that. Nothing is done while a newer format of the annotation stands.
func layout(m *machine, boot *bootIntent, drives []drive, can abilities) edit {
	if m.boot.foreign() {
		return edit{}
	}
	if boot == nil {
		boot = m.override()
	}
	p := planner{m: m, h: &m.vm.template, boot: *boot, can: can}
	p.drives = slices.DeleteFunc(slices.Clone(drives), func(d drive) bool {
		return d.earlier || d.volume == "" && (d.device != redfish.MediaCd || !can.emptyTray)
	})
	p.devices = devicesOf(p.h, boot, p.drive(redfish.MediaCd) != nil)
	if i := m.medium(redfish.MediaCd); p.h.hasEarlier(i) && !slices.ContainsFunc(drives, func(d drive) bool { return d.earlier }) {
		p.gone = p.h.earlier
		p.devices = slices.DeleteFunc(p.devices, func(d *bootDevice) bool { return d.name == markers.EarlierDisk })
	}
	p.updateYields()
	p.devices.arrange(&p.boot)
	p.orders()
	p.policy()
	p.volumes()
	p.disks()
	e := edit{spec: slices.Concat(p.set, p.removed, p.added)}
	e.note(m, markers.Boot, p.boot.String())
	return e
}

// planner gathers the operations of a layout: those on members of lists by their index, removals from the end of
// the lists on, additions at the end of the lists, in this order.
type planner struct {
	m       *machine
	h       *hardware
	can     abilities
	drives  []drive
	devices bootDevices
	// gone is the CD of the earlier product, when it is to go.
	gone *slot
	// boot becomes what is to be remembered.
	boot                bootIntent
	set, removed, added []operation
}

const (
	specPath    = "/spec/template/spec"
	domainPath  = specPath + "/domain"
	disksPath   = domainPath + "/devices/disks"
	nicsPath    = domainPath + "/devices/interfaces"
	policyPath  = domainPath + "/rebootPolicy"
	volumesPath = specPath + "/volumes"
)

const (
	// rebootPolicyReboot is KubeVirt's default: an instance lives on when its guest reboots.
	rebootPolicyReboot = "Reboot"
	// rebootPolicyTerminate lets an instance end when its guest reboots.
	rebootPolicyTerminate = "Terminate"
)

// drive is the device as it is to be; nil when it is not to be there.
func (p *planner) drive(device redfish.MediaID) *drive {
	for i := range p.drives {
		if p.drives[i].device == device {
			return &p.drives[i]
		}
	}
	return nil
}

// slot is the device as it is; without disk and volume when it is not there.
func (p *planner) slot(device redfish.MediaID) slot {
	for _, s := range p.h.slots {
		if s.device == device {
			return s
		}
	}
	return slot{device: device, disk: -1, volume: -1}
}

// updateYields applies what has changed about the disk since the override was armed.
func (p *planner) updateYields() {
	switch m, boot := p.m, &p.boot; {
	case boot.armed() && (m.vm.diskFirst || boot.DiskFirst):
		efi, _ := m.firmware()
		boot.Yields, boot.DiskFirst = m.yields(boot, p.can, efi), m.vm.diskFirst
	case boot.Yields && m.used() && !boot.carriedBy(p.h) && (m.vmi == nil || !boot.carriedBy(&m.vmi.hardware)):
		boot.Yields = false // a guest has run without the target and may have written to the disk
	}
}

// orders sets the boot orders of all devices that stand in the template, and remembers the user's.
func (p *planner) orders() {
	p.boot.Disks, p.boot.NICs = map[string]rewritten{}, map[string]rewritten{}
	if p.drive(redfish.MediaCd) == nil {
		p.boot.Rank = nil
	}
	explicit := p.explicit()
	for _, d := range p.devices {
		path, memory := disksPath, p.boot.Disks
		if d.kind == redfish.BootPxe {
			path, memory = nicsPath, p.boot.NICs
		}
		added := d.implicit && explicit
		if !d.ours && (d.want != d.base || added) {
			memory[d.name] = rewritten{Was: d.base, Is: d.want, Added: added}
		}
		if d.index < 0 || d.implicit && !explicit {
			continue
		}
		p.setOrder(path+"/"+strconv.Itoa(d.index)+"/bootOrder", d)
	}
}

func (p *planner) setOrder(path string, d *bootDevice) {
	switch {
	case d.order == d.want:
	case d.want == 0:
		p.set = append(p.set, operation{Op: "remove", Path: path})
	default:
		p.set = append(p.set, operation{Op: "add", Path: path, Value: d.want})
	}
}

// explicit reports whether disks that KubeVirt would add have to stand in the template: for their order, or so that
// ours come behind them as before.
func (p *planner) explicit() bool {
	return len(p.drives) > 0 || slices.ContainsFunc(p.devices, func(d *bootDevice) bool { return d.implicit && d.want > 0 })
}

// policy sets the reboot policy: with Terminate the guest's own reboot ends the instance, so that the next one is
// made of what the template is by then.
func (p *planner) policy() {
	is, was := p.h.rebootPolicy, p.h.rebootPolicy
	if p.boot.Policy != nil && is == rebootPolicyTerminate {
		was = *p.boot.Policy
	}
	p.boot.Policy = nil
	want := was
	if p.inForce() && p.m.wantsTerminate(&p.boot, p.can) {
		want = rebootPolicyTerminate
		if want != was {
			p.boot.Policy = &was
		}
	}
	switch {
	case is == want:
	case want == "":
		p.set = append(p.set, operation{Op: "remove", Path: policyPath})
	default:
		p.set = append(p.set, operation{Op: "add", Path: policyPath, Value: want})
	}
}

// inForce reports whether the override has a device to boot from.
func (p *planner) inForce() bool { return len(p.devices.firstBy(&p.boot)) > 0 }

// startsAlways reports whether the machine is always on once it is on.
func (m *machine) startsAlways() bool {
	return m.vm.strategy == always || m.vm.strategy == halted && m.startStrategy() == always
}

// volumes brings in and takes out the volumes of our drives.
func (p *planner) volumes() {
	l := list{path: volumesPath, exists: p.h.written.volumes, size: int(p.h.written.volumeCount)}
	if p.gone != nil {
		l.remove = append(l.remove, int(p.gone.volume))
	}
	for _, device := range mediaDevices {
		d, s := p.drive(device), p.slot(device)
		if d == nil || d.volume == "" {
			if s.volume >= 0 {
				l.remove = append(l.remove, int(s.volume))
			}
			continue
		}
		hot := d.hotpluggable && p.can.emptyTray
		volume := map[string]any{"name": diskNames[device], "dataVolume": dataVolumeSource(d.volume, hot)}
		switch {
		case s.volume < 0:
			l.add = append(l.add, volume)
		case s.claim != d.volume || s.hotpluggable != hot:
			p.set = append(p.set, operation{Op: "replace", Path: volumesPath + "/" + strconv.Itoa(int(s.volume)), Value: volume})
		}
	}
	p.change(l)
}

func dataVolumeSource(name string, hotpluggable bool) map[string]any {
	if hotpluggable {
		return map[string]any{"name": name, "hotpluggable": true}
	}
	return map[string]any{"name": name}
}

// disks brings in and takes out disks: those that KubeVirt would add, then our drives.
func (p *planner) disks() {
	l := list{path: disksPath, exists: p.h.written.disks, size: p.h.listed()}
	if p.gone != nil {
		l.remove = append(l.remove, int(p.gone.disk))
	}
	explicit := p.explicit()
	for _, d := range p.devices {
		switch {
		case d.ours || !d.implicit || explicit == (d.index >= 0):
		case explicit:
			l.add = append(l.add, ordered(map[string]any{"name": d.name}, d.want))
		default:
			l.remove = append(l.remove, d.index)
		}
	}
	for _, device := range mediaDevices {
		d, s := p.drive(device), p.slot(device)
		switch {
		case d == nil && s.disk >= 0:
			l.remove = append(l.remove, int(s.disk))
		case d != nil && s.disk < 0:
			l.add = append(l.add, ordered(p.entry(device), p.wantOf(device)))
		}
	}
	p.change(l)
}

func ordered(disk map[string]any, order int64) map[string]any {
	if order > 0 {
		disk["bootOrder"] = order
	}
	return disk
}

func (p *planner) wantOf(device redfish.MediaID) int64 {
	for _, d := range p.devices {
		if d.ours && d.name == diskNames[device] {
			return d.want
		}
	}
	return 0
}

// entry is one of our drives in the list of disks. The bus is always named: KubeVirt's default for CD-ROMs is one
// that arm64 and s390x cannot have.
func (p *planner) entry(device redfish.MediaID) map[string]any {
	if device == redfish.MediaUSB {
		return map[string]any{"name": diskNames[device], "disk": map[string]any{"bus": "usb", "readonly": true}}
	}
	bus := "scsi"
	if a := p.h.architecture; a == "" || a == architectureAMD64 {
		bus = "sata"
	}
	return map[string]any{"name": diskNames[device], "cdrom": map[string]any{"bus": bus}}
}

// list is a list of the template with the members that go, by index, and those that come.
type list struct {
	path   string
	exists bool
	size   int
	remove []int
	add    []any
}

// change takes members out of a list and puts others at its end. A list that would be empty goes as a whole, and one
// that is not there is made.
func (p *planner) change(l list) {
	if l.exists && len(l.remove) == l.size && len(l.remove) > 0 {
		p.removed = append(p.removed, operation{Op: "remove", Path: l.path})
		l.exists, l.remove = false, nil
	}
	slices.Sort(l.remove)
	for _, i := range slices.Backward(l.remove) {
		p.removed = append(p.removed, operation{Op: "remove", Path: l.path + "/" + strconv.Itoa(i)})
	}
	if !l.exists && len(l.add) > 0 {
		p.added = append(p.added, operation{Op: "add", Path: l.path, Value: l.add})
		return
	}
	for _, member := range l.add {
		p.added = append(p.added, operation{Op: "add", Path: l.path + "/-", Value: member})
	}
}
