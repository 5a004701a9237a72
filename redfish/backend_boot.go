package redfish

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
}

// BootDevice is a boot candidate; it becomes a BootOption.
type BootDevice struct {
	ID     string // name of the disk or interface
	Source BootSource
}
