package model

import "github.com/kubevirt-redfish/kubevirt-redfish/redfish"

// Hardware is the virtual hardware in the spec of a VM or VMI. A zero value means unknown or unset.
type Hardware struct {
	UUID, Serial string
	Asset        string
	SKU          string
	Architecture string
	CPUModel     string
	Topology     Topology
	EFI          bool
	SecureBoot   bool
	BIOSSerial   bool // bios.useSerial
	consoleLog   consoleLog
	// NoHotplug is devices.disableHotplug.
	NoHotplug bool
	// installerOnce is true for a VMI whose [BootRecordAnnotation] has a one-time override.
	installerOnce bool
	Present       SpecFields
	Memory        int64  // bytes
	RebootPolicy  string // empty when unset
	GracePeriod   int64  // terminationGracePeriodSeconds, -1 when unset
	// Disks has the same indexes as the spec's list. Implicit disks follow.
	Disks []Disk
	NICs  []NIC
	// Drives are the virtual media drives.
	Drives []Drive
	// LegacyCD is the CD-ROM drive that the legacy implementation added, or nil.
	LegacyCD *Drive
}

// SpecFields records which optional fields a spec has, so that a JSON patch adds only the missing parents.
type SpecFields struct {
	Firmware, bootloader, EFI, Persistent bool
	Features, SMM, Chassis, UseSerial     bool
	Details                               FieldDetails
	Disks, Volumes                        bool
	Metadata                              TemplateMetadata
	VolumeCount                           int16
}

// TemplateMetadata is what a VM's template has besides its spec and the [BootRecordAnnotation].
type TemplateMetadata uint8

const (
	NoMetadata TemplateMetadata = iota
	NoOtherAnnotations
	OtherAnnotations
)

// Drive is a virtual media drive in a spec.
type Drive struct {
	Device redfish.MediaID
	// Positions in the spec's lists of disks and volumes, or -1.
	DiskIndex, VolumeIndex int16
	// PVC is also the name of the DataVolume. It is empty for an empty tray.
	PVC          string
	Hotpluggable bool
}

// NoPVC is the PVC of a drive with another kind of volume. No object can have this name.
const NoPVC = "(none)"

// Topology is sockets, cores per socket and threads per core.
type Topology struct{ Sockets, Cores, Threads int32 }

// topologyOf counts an omitted number as one, as KubeVirt does. The result is not set if all are omitted.
func topologyOf(sockets, cores, threads int32) Topology {
	if sockets == 0 && cores == 0 && threads == 0 {
		return Topology{}
	}
	return Topology{max(sockets, 1), max(cores, 1), max(threads, 1)}
}

func (t Topology) IsSet() bool { return t.Sockets > 0 }

// Disk is a disk, LUN or CD-ROM with its volume.
type Disk struct {
	Name, Bus, Serial string
	BootOrder         int64
	CDROM             bool
	// implicit is true for a disk that KubeVirt adds for a volume without one.
	implicit bool
	// bare is true if the disk's entry has only a name and a boot order.
	bare       bool
	content    diskContent
	VolumeKind string // such as "persistentVolumeClaim"
	PVC        string // empty for other kinds of volume
	Bytes      int64  // 0 if the spec states no size
}

// ListedDisks returns the length of the spec's list of disks.
func (h *Hardware) ListedDisks() int {
	n := 0
	for i := range h.Disks {
		if !h.Disks[i].implicit {
			n++
		}
	}
	return n
}

// diskContent is what a disk contained when its VM was created.
type diskContent uint8

const (
	contentUnknown diskContent = iota
	contentBlank
	contentImage
)

// NIC is a network interface.
type NIC struct {
	Name, MAC string
	BootOrder int64
	// Unbootable is true for an interface that is down or absent, or whose binding ignores bootOrder.
	Unbootable bool
	// Absent is true for an interface that a new VMI does not get.
	Absent bool
}

// Capabilities lists the optional features that the cluster offers.
type Capabilities struct {
	// RebootPolicy allows ending a VMI when its guest reboots.
	RebootPolicy bool
	// EmptyTray allows an empty CD-ROM drive, and changing the medium of a running VMI.
	EmptyTray bool
	// ConsoleLog is true if serial consoles are logged unless a VM says otherwise.
	ConsoleLog bool
	// ReadLogs is true if the service may read those logs in the VM's namespace.
	ReadLogs bool
	// IsGuess is true for the result of [Machine.CapabilitiesInUse], which does not prove that anything is missing.
	IsGuess bool
}

// UserPVCs returns the PVCs of all disks except virtual media.
func (h *Hardware) UserPVCs() (names []string) {
	for _, d := range h.Disks {
		if d.PVC != "" && !h.isMediaDrive(d.Name) {
			names = append(names, d.PVC)
		}
	}
	return names
}

func (h *Hardware) IsAMD64() bool { return h.Architecture == "" || h.Architecture == ArchitectureAMD64 }
