package render

import "github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"

// UndoneEdit tells whoever has made the edit what became of it, and what to do instead.
func UndoneEdit(e model.Edit) string {
	const reserved = ", which is reserved for Redfish virtual media. To mount a disc of your own, add a drive with another name."
	drive := "the drive " + model.DiskNames[e.Device]
	switch e.Kind {
	case model.ForeignVolume:
		if e.PVC == model.NoPVC {
			return "Removed a volume from " + drive + reserved
		}
		return "Removed PVC " + e.PVC + " from " + drive + reserved
	case model.ForeignDrive:
		return "Removed " + drive + reserved
	case model.RemovedVolume:
		return "Put the image back into " + drive + ", because it is still inserted. To remove it, eject it through Redfish."
	case model.ChangedBootOrder:
		return "Overwrote bootOrder in the VM's spec, because it differed from the Redfish boot settings. " +
			"To change what the VM boots, set or clear the boot override, or set BootOrder."
	case model.RemovedRebootPolicy:
		return "Set rebootPolicy to Terminate again, because the boot override needs it. To keep your value, clear the override."
	default:
		return "Set bios.useSerial again, because a one-time boot needs the firmware's messages. To prevent that, set it to false."
	}
}
