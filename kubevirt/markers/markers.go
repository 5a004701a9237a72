// Package markers names the labels and annotations that the product puts on objects of the cluster, and those
// of the earlier product that it takes over.
//
// Values that carry state are JSON objects with a member "v", the version of their format: a replica leaves
// alone what a newer one has written. The package imports nothing of Kubernetes and nothing of this project.
package markers

// Prefix is the domain of all our labels and annotations.
const Prefix = "kubevirt-redfish.io/"

// Objects that the product makes carry the label ManagedBy with the value Product.
const (
	ManagedBy = "app.kubernetes.io/managed-by"
	Product   = "kubevirt-redfish"
	// Pods of the importer carry the label Component with the value Importer as well.
	Component = "app.kubernetes.io/component"
	Importer  = "importer"
	// Claim, a label of these pods, is the UID of the claim that one fills.
	Claim = Prefix + "claim"
	// ImportFor, a label of these pods, is the UID of the VirtualMachine that gets the image.
	ImportFor = Prefix + "import-for"
)

const (
	// RunStrategy, on a VirtualMachine, is set by users: the run strategy that a start gives to a Halted
	// machine: Always (the default), RerunOnFailure, Manual or Once.
	RunStrategy = Prefix + "run-strategy"
	// StoppedRunStrategy, on a VirtualMachine that we had to make Halted, is the strategy that it had. The
	// next start gives it back and removes the annotation.
	StoppedRunStrategy = Prefix + "stopped-run-strategy"
	// PowerOn, on a VirtualMachine, holds a power-on that could not be done at once, and then its outcome.
	PowerOn = Prefix + "power-on"
	// Boot, on a VirtualMachine, is the boot override with what it has changed of the user's definition.
	Boot = Prefix + "boot"
	// BootDiskFirst, set to "true" on a VirtualMachine by users, puts the disk before the target of a one-time override
	// where rebootPolicy cannot end the override, even if the disk is not known to be blank.
	BootDiskFirst = Prefix + "boot-disk-first"
	// EFIStore, on a VirtualMachine, is the Secure Boot state with which its persistent EFI variables were created.
	EFIStore = Prefix + "efi-store"
	// MediaCd and MediaUSB, on a VirtualMachine, are what is, or is to be, in its virtual media devices, and how the
	// last import ended.
	MediaCd  = Prefix + "media-cd"
	MediaUSB = Prefix + "media-usb"
)

// Credentials is set by users: as an annotation of a VirtualMachine it names a Secret of its namespace with the user name
// and the password of its BMC; the Secret needs the label of that name with the value "true", and its type may be that
// name too.
const Credentials = Prefix + "bmc-credentials"

// Annotations of the DataVolumes that hold images.
const (
	// Medium is the device and the number of the insertion, as "Cd/5".
	Medium = Prefix + "medium"
	// Source is the fingerprint of the image at its source.
	Source = Prefix + "source"
	// Shared, instead of Medium, is on a DataVolume that several machines may use: which do, and for which insertion.
	Shared = Prefix + "shared"
)
