package redfish

// BootSource is ComputerSystem.BootSource.
type BootSource string

// The boot sources that a machine can have.
const (
	BootNone BootSource = "None"
	BootPxe  BootSource = "Pxe"
	BootCd   BootSource = "Cd"
	BootHdd  BootSource = "Hdd"
	// BootNext stands for the one device that [Boot].Next names. It holds for one boot only.
	BootNext BootSource = "UefiBootNext"
)

// BootOverrideEnabled is Boot.BootSourceOverrideEnabled.
type BootOverrideEnabled string

// The values of Boot.BootSourceOverrideEnabled.
const (
	BootDisabled   BootOverrideEnabled = "Disabled"
	BootOnce       BootOverrideEnabled = "Once"
	BootContinuous BootOverrideEnabled = "Continuous"
)

var overrides = []BootOverrideEnabled{BootDisabled, BootOnce, BootContinuous}

// Boot is the boot configuration of a machine. Its override mode follows from [Firmware].
type Boot struct {
	Enabled BootOverrideEnabled
	Target  BootSource
	Next    BootDevice   // what the target BootNext boots; zero when none is chosen
	Targets []BootSource // allowable
	Devices []BootDevice // boot candidates in the order that firmware tries them
}

// BootDevice is a boot candidate; it becomes a BootOption.
type BootDevice struct {
	ID     string // name of the disk or interface
	Source BootSource
}
