// Package markers defines the labels and annotations that the project sets on Kubernetes objects, and those that it
// adopts from the legacy implementation. It imports nothing.
//
// Values that carry state are JSON objects whose member "v" is the format version. A replica does not modify a value of
// a newer version.
package markers

// Prefix is the domain of the project's labels and annotations.
const Prefix = "kubevirt-redfish.io/"

// Objects that the project creates have the label ManagedBy with the value Product.
const (
	ManagedBy = "app.kubernetes.io/managed-by"
	Product   = "kubevirt-redfish"
	// Importer pods also have the label Component with the value Importer.
	Component = "app.kubernetes.io/component"
	Importer  = "importer"
	// Claim is the label on an importer pod with the UID of its PVC.
	Claim = Prefix + "claim"
	// ImportFor is the label on an importer pod with the UID of its VM.
	ImportFor = Prefix + "import-for"
)

const (
	// RunStrategy, set by users, is the run strategy that a Halted VM starts with: Always (the default),
	// RerunOnFailure, Manual or Once.
	RunStrategy = Prefix + "run-strategy"
	// StoppedRunStrategy is the run strategy that a VM had before the server halted it. The next start restores it and
	// removes the annotation.
	StoppedRunStrategy = Prefix + "stopped-run-strategy"
	// PowerOn holds a VM's pending start, and later its outcome.
	PowerOn = Prefix + "power-on"
	// Boot holds a VM's boot override and the original values of the fields that it changed.
	Boot = Prefix + "boot"
	// BootDiskFirst, set to "true" on a VirtualMachine by users, puts the disk before the target of a one-time override
	// where rebootPolicy cannot end the override, even if the disk is not known to be blank.
	BootDiskFirst = Prefix + "boot-disk-first"
	// EFIStore, on a VirtualMachine, is the Secure Boot state with which its persistent EFI variables were created.
	EFIStore = Prefix + "efi-store"
	// Indicator is the state of a VM's IndicatorLED: Lit or Blinking. Any other value, or none, means Off.
	Indicator = Prefix + "indicator-led"
	// MediaCd and MediaUSB hold the desired content of a VM's virtual media devices and the outcome of the last import.
	MediaCd  = Prefix + "media-cd"
	MediaUSB = Prefix + "media-usb"
)

// Credentials is the annotation with which users name a Secret, in the VM's namespace, that holds its BMC user name and
// password. The Secret needs the same key as a label with the value "true", and may use it as its type.
const Credentials = Prefix + "bmc-credentials"

// Annotations of the DataVolumes that hold images.
const (
	// Medium is the device and the number of the insertion, as "Cd/5".
	Medium = Prefix + "medium"
	// Source is the fingerprint of the image at its source.
	Source = Prefix + "source"
	// SourceSize is the image's size in bytes at its source. Only a PVC of the built-in importer has it, and only if it is known.
	SourceSize = Prefix + "source-size"
	// Shared replaces Medium on a shared DataVolume and lists the VMs and insertions that use it.
	Shared = Prefix + "shared"
)
