package markers

// Labels that the legacy implementation set on VMs.
const (
	// EarlierOnce is "enabled" while a one-time boot override is pending.
	EarlierOnce = "redfish.boot.once"
	// EarlierImport names the object that is importing the CD image.
	EarlierImport = "importing.redfish/cdrom0"
	// EarlierPower is the reset type that waits for the import.
	EarlierPower = "power-after-import.redfish"
)

// Annotations that the legacy implementation set on VMs.
const (
	// EarlierEnabled, EarlierTarget and EarlierMode hold the last requested boot override.
	EarlierEnabled = "redfish.boot.source.override.enabled"
	EarlierTarget  = "redfish.boot.source.override.target"
	EarlierMode    = "redfish.boot.source.override.mode"
	// EarlierOrders holds the boot orders before a one-time override, as [{"diskName":"a","bootOrder":1}].
	EarlierOrders = "redfish.boot.once.original-config"
	// EarlierInstance is the UID of the VMI, if any, when the override was set.
	EarlierInstance = "redfish.boot.once.vmi-uid"
	// EarlierPolicy is the reboot policy, if any, before the override.
	EarlierPolicy = "redfish.boot.once.original-reboot-policy"
	// EarlierImage is the URL of the image in the CD.
	EarlierImage = "virtual-media.redfish/cdrom0"
)

// EarlierOwner is the label on legacy pods and PVCs that names their VM.
const EarlierOwner = "vm.redfish"

// EarlierDisk names the disk and volume that the legacy implementation added to a VM.
const EarlierDisk = "cdrom0"
