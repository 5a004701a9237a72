package model

import (
	"cmp"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

const (
	ArchitectureAMD64 = "amd64"
	architectureARM64 = "arm64"
	architectureS390X = "s390x"
)

// hardware returns what the guest sees, with KubeVirt's defaults applied.
func (w *wireSpec) hardware() Hardware {
	d := &w.Domain
	h := Hardware{
		Architecture: intern(w.Architecture), CPUModel: intern(d.CPU.Model),
		Topology: d.topology(), Memory: d.memory(), GracePeriod: -1, RebootPolicy: intern(d.RebootPolicy), Present: w.specFields(),
	}
	if d.Firmware != nil {
		h.UUID, h.Serial = d.Firmware.UUID, d.Firmware.Serial
	}
	if d.Chassis != nil {
		h.Asset, h.SKU = intern(d.Chassis.Asset), intern(d.Chassis.SKU)
	}
	h.EFI, h.SecureBoot = w.firmware()
	h.BIOSSerial = h.Present.UseSerial && *d.Firmware.Bootloader.BIOS.UseSerial
	h.consoleLog = d.consoleLog()
	h.NoHotplug = d.Devices.DisableHotplug
	if h.CPUModel == "" && w.Architecture == architectureARM64 {
		h.CPUModel = "host-passthrough"
	}
	if w.Grace != nil {
		h.GracePeriod = *w.Grace
	}
	h.Disks, h.Drives, h.LegacyCD = w.disks(), w.mediaDrives(), w.legacyCD()
	h.NICs = make([]NIC, 0, len(d.Devices.Interfaces))
	for _, n := range d.Devices.Interfaces {
		h.NICs = append(h.NICs, NIC{
			Name: intern(n.Name), MAC: n.MAC, BootOrder: n.BootOrder, Absent: n.State == "absent",
			Unbootable: bootorder.NetworkMedium(n.State, n.Passt != nil) == bootorder.NoSystem,
		})
	}
	return h
}

// firmware applies KubeVirt's defaults (pkg/defaults): UEFI implies Secure Boot on amd64, and arm64 always has UEFI
// without it.
func (w *wireSpec) firmware() (efi, secureBoot bool) {
	arm := w.Architecture == architectureARM64
	if f := w.Domain.Firmware; f == nil || f.Bootloader == nil || f.Bootloader.EFI == nil {
		return arm, false
	} else if set := f.Bootloader.EFI; set.SecureBoot != nil {
		return true, *set.SecureBoot
	}
	return true, !arm
}

func (d *wireDomain) consoleLog() consoleLog {
	attached, logged := d.Devices.SerialConsole, d.Devices.LogConsole
	switch {
	case attached != nil && !*attached, logged != nil && !*logged:
		return consoleLogOff
	case logged != nil:
		return consoleLogOn
	default:
		return consoleLogDefault
	}
}

func (w *wireSpec) specFields() SpecFields {
	d := &w.Domain
	present := SpecFields{Firmware: d.Firmware != nil, Features: d.Features != nil, Disks: d.Devices.Disks != nil, Volumes: w.Volumes != nil}
	present.Chassis = d.Chassis != nil
	present.VolumeCount = int16(len(w.Volumes)) //nolint:gosec // a VM has few volumes
	if present.Firmware && d.Firmware.Bootloader != nil {
		b := d.Firmware.Bootloader
		present.bootloader, present.EFI = b.BIOS != nil || b.EFI != nil, b.EFI != nil
		present.Persistent = present.EFI && b.EFI.Persistent != nil && *b.EFI.Persistent
		present.UseSerial = b.BIOS != nil && b.BIOS.UseSerial != nil
	}
	present.SMM = d.Features.hasSMM()
	present.Details = d.fieldDetails()
	return present
}

// disks returns the spec's disks, followed by those that KubeVirt adds for volumes without a disk (pkg/util:
// SetDefaultVolumeDisk).
func (w *wireSpec) disks() []Disk {
	devices := &w.Domain.Devices
	unused := make(map[string]*wireVolume, len(w.Volumes))
	for i := range w.Volumes {
		unused[w.Volumes[i].Name] = &w.Volumes[i]
	}
	list := make([]Disk, 0, max(len(devices.Disks), len(w.Volumes)))
	for i := range devices.Disks {
		d := devices.Disks[i].disk(unused, w.Architecture)
		d.bare = devices.Disks[i] == wireDisk{Name: devices.Disks[i].Name, BootOrder: d.BootOrder}
		list = append(list, d)
		delete(unused, devices.Disks[i].Name)
	}
	for _, f := range devices.Filesystems {
		delete(unused, f.Name)
	}
	for i := range w.Volumes {
		if unused[w.Volumes[i].Name] == nil || w.Volumes[i].MemoryDump != nil { // a VMI never gets a memory dump at its start
			continue
		}
		d := (&wireDisk{Name: w.Volumes[i].Name}).disk(unused, w.Architecture)
		d.implicit = true
		list = append(list, d)
	}
	return list
}

// mediaDrives returns the virtual media drives. A disk or volume with a reserved name is one, whatever backs it.
func (w *wireSpec) mediaDrives() []Drive {
	var list []Drive
	for _, device := range MediaDevices {
		s := Drive{Device: device, DiskIndex: -1, VolumeIndex: -1}
		for i := range w.Domain.Devices.Disks {
			if w.Domain.Devices.Disks[i].Name == DiskNames[device] {
				s.DiskIndex = int16(i)
			}
		}
		for i := range w.Volumes {
			if v := &w.Volumes[i]; v.Name == DiskNames[device] {
				_, pvc, _ := v.source()
				s.VolumeIndex = int16(i)
				s.PVC = cmp.Or(pvc, NoPVC)
				s.Hotpluggable = v.isHotpluggable()
			}
		}
		if s.DiskIndex >= 0 || s.VolumeIndex >= 0 {
			list = append(list, s)
		}
	}
	return list
}

func (v *wireVolume) isHotpluggable() bool {
	if v.DataVolume != nil && v.DataVolume.Hotpluggable {
		return true
	}
	return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.Hotpluggable
}

// topology returns the configured CPU topology. The default is one socket per CPU of the limits or requests, or else
// one CPU (pkg/virt-launcher/virtwrap/converter/vcpu).
func (d *wireDomain) topology() Topology {
	if t := topologyOf(d.CPU.Sockets, d.CPU.Cores, d.CPU.Threads); t.IsSet() {
		return t
	}
	for _, n := range []wireQuantity{d.Resources.Limits.CPU, d.Resources.Requests.CPU} {
		if n > 0 {
			return Topology{int32(min(n, 1<<16)), 1, 1}
		}
	}
	return Topology{1, 1, 1}
}

// memory returns the guest's memory in bytes, or 0 if the spec does not state it.
func (d *wireDomain) memory() int64 {
	for _, n := range []wireQuantity{d.Memory.Guest, d.Resources.Requests.Memory, d.Resources.Limits.Memory} {
		if n > 0 {
			return int64(n)
		}
	}
	return quantityValue(d.Memory.Hugepages.PageSize)
}

func (w *wireDisk) disk(volumes map[string]*wireVolume, architecture string) Disk {
	d := Disk{Name: intern(w.Name), Serial: w.Serial, BootOrder: w.BootOrder, CDROM: w.CDROM != nil, Bus: defaultBus(architecture)}
	for _, target := range []*wireTarget{w.Disk, w.LUN, w.CDROM} {
		if target != nil && target.Bus != "" {
			d.Bus = intern(target.Bus)
		}
	}
	if v := volumes[w.Name]; v != nil {
		d.VolumeKind, d.PVC, d.Bytes = v.source()
		switch {
		case v.EmptyDisk != nil:
			d.content = contentBlank
		case v.ContainerDisk != nil:
			d.content = contentImage
		}
	}
	return d
}

// defaultBus follows KubeVirt's pkg/defaults.
func defaultBus(architecture string) string {
	if architecture == "" || architecture == ArchitectureAMD64 {
		return "sata"
	}
	return "virtio"
}

const (
	// volumeCloudInit is the kind of NoCloud and ConfigDrive volumes.
	volumeCloudInit  = "cloudInit"
	volumeMemoryDump = "memoryDump"
)

// source returns the volume's kind, and its PVC and size if the spec states them.
func (v *wireVolume) source() (kind, pvc string, bytes int64) {
	switch {
	case v.DataVolume != nil:
		return "dataVolume", v.DataVolume.Name, 0
	case v.PersistentVolumeClaim != nil:
		return "persistentVolumeClaim", v.PersistentVolumeClaim.ClaimName, 0
	case v.Ephemeral != nil && v.Ephemeral.PersistentVolumeClaim != nil:
		return "ephemeral", v.Ephemeral.PersistentVolumeClaim.ClaimName, 0
	case v.EmptyDisk != nil:
		return "emptyDisk", "", int64(v.EmptyDisk.Capacity)
	case v.HostDisk != nil:
		return "hostDisk", "", int64(v.HostDisk.Capacity)
	case v.ContainerDisk != nil:
		return "containerDisk", "", 0
	case v.CloudInitNoCloud != nil, v.CloudInitConfig != nil:
		return volumeCloudInit, "", 0
	case v.MemoryDump != nil:
		return volumeMemoryDump, "", 0
	default:
		return "", "", 0
	}
}

// applyDataVolumeTemplates sets the size and content of the disks that are created from the templates.
func (h *Hardware) applyDataVolumeTemplates(templates []wireDataVolumeTemplate) {
	for i := range templates {
		t := &templates[i]
		size := max(int64(t.Spec.PVC.Resources.Requests.Storage), int64(t.Spec.Storage.Resources.Requests.Storage))
		for j := range h.Disks {
			if h.Disks[j].PVC != t.Metadata.Name {
				continue
			}
			h.Disks[j].Bytes, h.Disks[j].content = size, contentImage
			if t.isBlank() {
				h.Disks[j].content = contentBlank
			}
		}
	}
}

func (t *wireDataVolumeTemplate) isBlank() bool {
	return record.VolumeTemplate{
		Annotations:    t.Metadata.Annotations,
		HasBlankSource: t.Spec.Source != nil && t.Spec.Source.Blank != nil,
		SelectsVolume:  t.Spec.PVC.selectsVolume() || t.Spec.Storage.selectsVolume(),
	}.IsBlank()
}

func (s *wirePVCSpec) selectsVolume() bool { return s.VolumeName != "" || s.Selector != nil }

// Hardware returns the hardware of the VM's template.
func (w *WireVM) Hardware() *Hardware {
	h := w.Spec.Template.Spec.hardware()
	h.applyDataVolumeTemplates(w.Spec.DataVolumeTemplates)
	return &h
}
