package redfish

import (
	"cmp"
	"time"
)

// System describes a VM as its guest sees it. Unknown values are zero, and are rendered as null or omitted.
type System struct {
	ID           SystemID
	UUID         string // SMBIOS system UUID, lower case
	SerialNumber string
	AssetTag     string    // for the next start
	Indicator    Indicator // the zero value is IndicatorOff
	Manufacturer string
	Model        string
	SKU          string
	HostName     string // as the guest agent reports it
	Power        PowerState
	Status       Status
	Resets       []ResetType // what ComputerSystem.Reset accepts
	Boot         Boot
	Firmware     Firmware
	Processors   Processors
	MemoryMiB    int64              // 0 when unknown
	Interfaces   []NetworkInterface // in VM spec order
	Disks        []Disk             // likewise, without CD-ROMs
	LastReset    time.Time          // when the VMI started; zero when off
	Media        []VirtualMedia
	Tasks        []Task
	KubeVirt     KubeVirt
}

// Indicator is the state of the light that identifies a system.
type Indicator string

// The values of IndicatorLED.
const (
	IndicatorLit      Indicator = "Lit"
	IndicatorBlinking Indicator = "Blinking"
	IndicatorOff      Indicator = "Off"
)

var indicators = []Indicator{IndicatorLit, IndicatorBlinking, IndicatorOff}

// isActive returns the value of LocationIndicatorActive.
func (i Indicator) isActive() bool { return i != IndicatorOff }

func (m *System) indicator() Indicator { return cmp.Or(m.Indicator, IndicatorOff) }

// Firmware is a VM's firmware configuration.
type Firmware struct {
	UEFI       bool
	SecureBoot bool   // enabled in the VM spec; requires UEFI
	SecureNow  bool   // enabled in the running VMI
	Version    string // shown as BiosVersion
}

// Processors is the CPU topology. Unknown counts are zero.
type Processors struct {
	Sockets, CoresPerSocket, ThreadsPerCore int
	// Architecture is amd64, arm64 or s390x.
	Architecture string
	Model        string
}

// NetworkInterface is a NIC.
type NetworkInterface struct {
	ID        string // the name in the VM spec, URI-safe
	MAC       string // upper-case, colons; empty until known
	Connected bool   // the VM is running and the link is up
	Addresses []string
	BootOrder int // 0 if not bootable
}

// Disk is a drive that the guest sees.
type Disk struct {
	ID            string // the name in the VM spec, URI-safe
	Bus           Bus
	CapacityBytes int64 // 0 until known
	SerialNumber  string
	BootOrder     int // 0 if not bootable
	// Source describes the volume, such as "persistentVolumeClaim root".
	Source string
}

// Bus is how a disk is attached.
type Bus string

// The buses of KubeVirt's disks.
const (
	BusVirtio Bus = "virtio"
	BusSATA   Bus = "sata"
	BusSCSI   Bus = "scsi"
	BusUSB    Bus = "usb"
)

// KubeVirt holds the properties of Oem.KubeVirt.
type KubeVirt struct {
	Namespace       string
	Name            string
	RunStrategy     string
	PrintableStatus string
	Node            string // where the VMI runs
	InstanceUID     string // of the VMI
	Phase           string // of the VMI
	GuestAgent      bool   // connected
	GuestOS         string
	RestartRequired bool
	Instancetype    string
	Preference      string
	Conditions      []PlatformCondition
	ControlPlane    string // unique only within the namespace
}

// PlatformCondition is a VM or VMI condition.
type PlatformCondition struct {
	Type, Status, Reason, Message string
}

// PlatformEvent is a Kubernetes Event about a VM.
type PlatformEvent struct {
	// ID is the same on all replicas, and safe in a URI.
	ID string
	// Reason is one word, such as "Started". Message is free text.
	Reason, Message string
	// Component is the reporting component, if known.
	Component string
	Warning   bool
	// First and Last are when it happened; Count is how often.
	First, Last time.Time
	Count       int
}
