package redfish

import (
	"cmp"
	"encoding/json"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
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
	HostName     string // the name that the platform gives the guest, which may choose another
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
	VirtualCD    VirtualCD
	Tasks        []Task
	KubeVirt     oem.System

	// StaysOffAfterPowerLoss is true if nothing starts a running VM again after its node has failed.
	StaysOffAfterPowerLoss bool
}

// PowerState is Resource.PowerState.
type PowerState string

// The values of Resource.PowerState.
const (
	PowerOn          PowerState = "On"
	PowerOff         PowerState = "Off"
	PowerPoweringOn  PowerState = "PoweringOn"
	PowerPoweringOff PowerState = "PoweringOff"
	PowerPaused      PowerState = "Paused"
	// PowerUnknown is sent as null.
	PowerUnknown PowerState = ""
)

// MarshalJSON implements [json.Marshaler].
func (p PowerState) MarshalJSON() ([]byte, error) { return json.Marshal(optional(string(p))) }

// ResetType is Resource.ResetType, the parameter of ComputerSystem.Reset.
type ResetType string

// Supported reset types.
const (
	ResetOn               ResetType = "On"
	ResetForceOn          ResetType = "ForceOn"
	ResetForceOff         ResetType = "ForceOff"
	ResetGracefulShutdown ResetType = "GracefulShutdown"
	ResetGracefulRestart  ResetType = "GracefulRestart"
	ResetForceRestart     ResetType = "ForceRestart"
	ResetPowerCycle       ResetType = "PowerCycle"
	ResetPushPowerButton  ResetType = "PushPowerButton"
	ResetPause            ResetType = "Pause"
	ResetResume           ResetType = "Resume"
)

// State is Resource.Status.State.
type State string

// The reported states.
const (
	StateEnabled            State = "Enabled"
	StateDisabled           State = "Disabled"
	StateStarting           State = "Starting"
	StateUnavailableOffline State = "UnavailableOffline"
)

// Health is Resource.Health; it is also the severity of a [Condition].
type Health string

// The values of Resource.Health.
const (
	HealthOK       Health = "OK"
	HealthWarning  Health = "Warning"
	HealthCritical Health = "Critical"
)

// Worst returns the more severe value.
func (h Health) Worst(other Health) Health {
	rank := map[Health]int{HealthOK: 0, HealthWarning: 1, HealthCritical: 2}
	if rank[other] > rank[h] {
		return other
	}
	return h
}

// Status is a VM's state and health, with conditions that explain problems.
type Status struct {
	State      State
	Health     Health
	Conditions []Condition
}

// Condition explains a Status. It becomes a member of Status.Conditions.
type Condition struct {
	Severity Health
	// Message is shown to clients and must not contain secrets.
	Message string
	// Since is when the condition began; zero when that is unknown.
	Since time.Time
}

// BootSource is ComputerSystem.BootSource.
type BootSource string

// Supported boot sources.
const (
	BootNone BootSource = "None"
	BootPxe  BootSource = "Pxe"
	BootCd   BootSource = "Cd"
	BootHdd  BootSource = "Hdd"
	// BootNext boots [Boot].Next, once.
	BootNext BootSource = "UefiBootNext"
	// BootHTTP boots the ISO image at [Boot].HTTPURI.
	BootHTTP BootSource = "UefiHttp"
)

var bootSources = []BootSource{BootNone, BootCd, BootPxe, BootHdd, BootNext, BootHTTP}

// BootOverrideEnabled is Boot.BootSourceOverrideEnabled.
type BootOverrideEnabled string

// The values of Boot.BootSourceOverrideEnabled.
const (
	BootDisabled   BootOverrideEnabled = "Disabled"
	BootOnce       BootOverrideEnabled = "Once"
	BootContinuous BootOverrideEnabled = "Continuous"
)

var overrides = []BootOverrideEnabled{BootDisabled, BootOnce, BootContinuous}

// Boot is a VM's boot configuration. The override mode follows from [Firmware].
type Boot struct {
	Enabled BootOverrideEnabled
	Target  BootSource
	Next    BootDevice   // the device for BootNext, if any
	HTTPURI string       // the image for BootHTTP, if any
	Targets []BootSource // allowable
	Devices []BootDevice // in boot order
	// Disabled lists those of Devices that are skipped unless the override selects them.
	Disabled []BootDevice
}

// BootDevice is a boot candidate; it becomes a BootOption.
type BootDevice struct {
	ID     string // name of the disk or interface
	Source BootSource
}

// VirtualCD identifies the virtual CD, which is a boot device only at times. If-Match needs it to tell a change of the image
// from one of the boot order.
type VirtualCD struct {
	Drive     string // the ID that it has whenever it is in [Boot].Devices
	Insertion string // differs for each insertion, and is no secret
}

func (cd VirtualCD) device() BootDevice { return BootDevice{ID: cd.Drive, Source: BootCd} }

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
	// StaysSecure is true if a client has cleared SecureBoot, but the firmware cannot follow and keeps enforcing it.
	StaysSecure bool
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

// TaskID is "<namespace>.<name>.<suffix>", where the suffix is random and has no dots.
type TaskID string

// TaskState is Task.TaskState.
type TaskState string

// Values of Task.TaskState.
const (
	TaskRunning   TaskState = "Running"
	TaskPending   TaskState = "Pending"
	TaskCompleted TaskState = "Completed"
	TaskCancelled TaskState = "Cancelled"
	TaskException TaskState = "Exception"
)

// Task is an action running in the background. It is derived from cluster objects, so every replica sees it.
type Task struct {
	ID      TaskID
	System  SystemID
	Name    string // such as "Reset On"
	State   TaskState
	Started time.Time
	Ended   time.Time // zero while it runs
	Message string    // why it waits, or how it ended
	Remedy  remedy.ID // follows Message; optional
	Percent *int      // 0 to 100; nil if unknown
	// Failed means that the task ended in an Exception.
	Failed bool
	// Hindered means that the task is stalled; Message says why.
	Hindered bool
	// UploadVolume is the DataVolume to which the client must upload its image, or "".
	UploadVolume string
	// Work says what the task does. Only this module's backend sets it.
	Work risk.Work
}

// Over reports whether the task has ended.
func (t *Task) Over() bool { return !t.Ended.IsZero() }
