package markers

// Labels that the legacy implementation set on VMs.
const (
	// LegacyOnce is "enabled" while a one-time boot override is pending.
	LegacyOnce = "redfish.boot.once"
	// LegacyImport names the object that is importing the CD image, or is pending-TIME until there is one.
	LegacyImport = "importing.redfish/cdrom0"
	// LegacyPower is the reset type that waits for the import.
	LegacyPower = "power-after-import.redfish"
)

// Annotations that the legacy implementation set on VMs.
const (
	// LegacyEnabled, LegacyTarget and LegacyMode hold the last requested boot override.
	LegacyEnabled = "redfish.boot.source.override.enabled"
	LegacyTarget  = "redfish.boot.source.override.target"
	LegacyMode    = "redfish.boot.source.override.mode"
	// LegacyOrders holds the boot orders before a one-time override, as [{"diskName":"a","bootOrder":1}].
	LegacyOrders = "redfish.boot.once.original-config"
	// LegacyVMI is the UID of the VMI, if any, when the override was set.
	LegacyVMI = "redfish.boot.once.vmi-uid"
	// LegacyPolicy is the reboot policy, if any, before the override.
	LegacyPolicy = "redfish.boot.once.original-reboot-policy"
	// LegacyImage is the URL of the image in the CD.
	LegacyImage = "virtual-media.redfish/cdrom0"
	// LegacyImportFailed names the pod that has failed to import that image. The PVC stays attached, and has no usable content.
	LegacyImportFailed = "import-failed.redfish/cdrom0"
)

// LegacyOwner is the label on legacy pods and PVCs that names their VM.
const LegacyOwner = "vm.redfish"

// LegacyDisk names the disk and volume that the legacy implementation added to a VM.
const LegacyDisk = "cdrom0"
