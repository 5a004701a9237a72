package plan

import (
	"slices"
	"strconv"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Template returns the patch that brings a VM's virtual media drives, boot orders and rebootPolicy to the desired
// state, and records the original values in the boot annotation and the template. The patch is empty if the template is
// up to date or the annotation has a newer format. The table testdata/template.txt specifies it.
//
// boot is the desired boot state, or nil for the current one. drives lists all desired drives. Empty trays and
// hotplugging are used only if caps allows them.
func Template(m *model.Machine, boot *model.BootState, drives []model.DesiredDrive, caps model.Capabilities) Patch {
	p := templatePlanner{m: m, h: &m.VM.Template, caps: caps}
	return p.plan(boot, drives)
}

// TemplateForBoot is [Template] for a request that sets the boot settings.
func TemplateForBoot(m *model.Machine, boot *model.BootState, caps model.Capabilities) Patch {
	p := templatePlanner{m: m, h: &m.VM.Template, caps: caps, occasion: forBootSettings}
	return p.plan(boot, m.DesiredDrives(caps))
}

// TemplateForStart is [Template] for a start or a restart.
func TemplateForStart(m *model.Machine, caps model.Capabilities) Patch {
	p := templatePlanner{m: m, h: &m.VM.Template, caps: caps, occasion: forStart}
	return p.plan(nil, m.DesiredDrives(caps))
}

// occasion is why a template is planned.
type occasion uint8

const (
	// forUpkeep never turns on the serial output of BIOS: nothing changes a VM's firmware in the background.
	forUpkeep occasion = iota
	forBootSettings
	forStart
)

func (p *templatePlanner) plan(boot *model.BootState, drives []model.DesiredDrive) Patch {
	m, caps := p.m, p.caps
	if m.Boot.IsNewerFormat() {
		return Patch{}
	}
	if boot == nil {
		boot = m.Override()
	}
	p.boot = *boot
	p.drives = p.ownDrives(drives)
	p.devices = model.ListBootDevices(p.h, boot, p.desiredDrive(redfish.MediaCd) != nil).WithImageIn(m.ImageDrive(drives))
	p.devices.WithDisabledCD(slices.ContainsFunc(drives, func(d model.DesiredDrive) bool { return d.Disabled }))
	p.isInstalling = slices.ContainsFunc(drives, func(d model.DesiredDrive) bool { return d.Installing })
	if medium := m.Medium(redfish.MediaCd); p.h.HasLegacyCD(medium) && !slices.ContainsFunc(drives, func(d model.DesiredDrive) bool { return d.Legacy }) {
		p.obsoleteCD = p.h.LegacyCD
		p.devices = slices.DeleteFunc(p.devices, func(d *model.BootDevice) bool { return d.Name == markers.LegacyDisk })
	}
	p.updateAfterDisk()
	p.devices.AssignOrders(&p.boot)
	p.avoidNICOrders()
	p.keepOrderOfEmptyTray()
	p.planBootOrders()
	p.planRebootPolicy()
	p.planSerialOutput()
	p.planVolumes()
	p.planDisks()
	p.planRecord()
	patch := Patch{Spec: slices.Concat(p.set, p.removed, p.added)}
	patch.SetAnnotation(m, markers.Boot, p.boot.String())
	if m.IsOverrideConsumed() { // the boot annotation no longer shows that
		patch.storeInstallation(m)
	}
	patch.storeCD(m, m.CDFor(caps))
	patch.completeBootAction(m)
	return patch
}

// ownDrives returns the drives that the patch writes, as they are under the desired boot state.
func (p *templatePlanner) ownDrives(drives []model.DesiredDrive) (own []model.DesiredDrive) {
	for _, d := range drives {
		if d.Detachable && !p.boot.SelectsVirtualCD() {
			d.Volume = ""
		}
		canBeEmpty := d.Device == redfish.MediaCd && p.caps.EmptyTray
		if !d.Legacy && (d.Volume != "" || canBeEmpty) {
			own = append(own, d)
		}
	}
	return own
}

// templatePlanner collects patch operations in an order that keeps list indexes valid: updates, then removals from last
// to first, then appends.
type templatePlanner struct {
	m        *model.Machine
	h        *model.Hardware
	caps     model.Capabilities
	drives   []model.DesiredDrive
	devices  model.BootDevices
	occasion occasion
	// isInstalling is true while the image of the virtual CD has an unfinished installation.
	isInstalling bool
	// obsoleteCD is the legacy implementation's drive, if it is to be removed.
	obsoleteCD *model.Drive
	// boot becomes the new annotation.
	boot                model.BootState
	set, removed, added []Operation
}

const (
	specPath    = "/spec/template/spec"
	domainPath  = specPath + "/domain"
	disksPath   = domainPath + "/devices/disks"
	nicsPath    = domainPath + "/devices/interfaces"
	PolicyPath  = domainPath + "/rebootPolicy"
	volumesPath = specPath + "/volumes"
)

// desiredDrive returns nil if the device should have no drive.
func (p *templatePlanner) desiredDrive(device redfish.MediaID) *model.DesiredDrive {
	for i := range p.drives {
		if p.drives[i].Device == device {
			return &p.drives[i]
		}
	}
	return nil
}

// currentDrive returns indexes of -1 if the device has no drive.
func (p *templatePlanner) currentDrive(device redfish.MediaID) model.Drive {
	for _, s := range p.h.Drives {
		if s.Device == device {
			return s
		}
	}
	return model.Drive{Device: device, DiskIndex: -1, VolumeIndex: -1}
}

// updateAfterDisk applies what has changed about the disk since the override was armed.
func (p *templatePlanner) updateAfterDisk() {
	m, boot := p.m, &p.boot
	annotated := boot.IsArmed() && (m.VM.DiskFirst || boot.DiskFirst)
	// A guest has run without the target and may have written to the disk.
	isApplied := func() bool { return boot.IsAppliedTo(p.h) || m.VMI != nil && boot.IsAppliedTo(&m.VMI.Hardware) }
	outdated := boot.AfterDisk && m.HasStarted() && !isApplied()
	if annotated || outdated {
		efi, _ := m.Firmware()
		boot.AfterDisk, boot.DiskFirst = m.ShouldBootAfterDisk(boot, p.caps, efi), m.VM.DiskFirst
	}
}

// keepOrderOfEmptyTray spares a running VM a change that is only about an empty tray, because KubeVirt would ask for a
// restart. The tray leaves the boot order when the VM is off, or with the next other change.
func (p *templatePlanner) keepOrderOfEmptyTray() {
	isRunning := p.m.IsActive() || p.m.WillStart()
	tray := p.desiredDrive(redfish.MediaCd)
	isEmpty := tray != nil && tray.Volume == "" && !tray.Detachable
	if !isRunning || !isEmpty || p.occasion == forStart {
		return
	}
	changed := p.devices.Filter(func(d *model.BootDevice) bool { return d.Order != d.DesiredOrder })
	onlyRemovesTray := len(changed) == 1 && changed[0].VirtualCD && changed[0].DesiredOrder == 0
	if onlyRemovesTray && slices.Index(p.h.BootSequence(), model.VirtualCD) > 0 {
		changed[0].DesiredOrder = changed[0].Order
	}
}

// planBootOrders sets the boot orders of the listed devices and records the original ones.
func (p *templatePlanner) planBootOrders() {
	p.boot.Disks, p.boot.NICs = map[string]model.OrderChange{}, map[string]model.OrderChange{}
	if p.desiredDrive(redfish.MediaCd) == nil {
		p.boot.CDPosition = nil
	}
	for _, d := range p.devices {
		explicit := p.mustList(d)
		path, changes := disksPath, p.boot.Disks
		if d.Kind == redfish.BootPxe {
			path, changes = nicsPath, p.boot.NICs
		}
		added := d.Implicit && explicit
		if !d.VirtualCD && (d.DesiredOrder != d.UserOrder || added) {
			changes[d.Name] = model.OrderChange{Original: d.UserOrder, Applied: d.DesiredOrder, Added: added}
		}
		if d.Index < 0 || d.Implicit && !explicit {
			continue
		}
		p.setOrder(path+"/"+strconv.Itoa(d.Index)+"/bootOrder", d)
	}
}

func (p *templatePlanner) setOrder(path string, d *model.BootDevice) {
	switch {
	case d.Order == d.DesiredOrder:
	case d.DesiredOrder == 0:
		p.set = append(p.set, Operation{Op: "remove", Path: path})
	default:
		p.set = append(p.set, Operation{Op: "add", Path: path, Value: d.DesiredOrder})
	}
}

// mustList reports whether the device needs an entry if it is implicit: for a boot order, or to stay ahead of the
// virtual media drives.
func (p *templatePlanner) mustList(device *model.BootDevice) bool {
	if device.MemoryDump {
		return false
	}
	return len(p.drives) > 0 || slices.ContainsFunc(p.devices, func(d *model.BootDevice) bool { return d.Implicit && d.DesiredOrder > 0 })
}

func (p *templatePlanner) hasTargetDevice() bool { return len(p.devices.SelectedBy(&p.boot)) > 0 }
