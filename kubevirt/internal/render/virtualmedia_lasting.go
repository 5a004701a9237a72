package render

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

const sharedStorageRemedy = "Set datavolume.storage_class to a class with ReadWriteMany volumes, and leave datavolume.access_mode empty."

// blockedMigration is for a VM that can migrate until it gets an image.
func blockedMigration(m *model.Machine, access model.ImageAccess) []risk.Risk {
	if access == model.ImageAccessLikeDisks || !m.MayMigrateWithoutMedia() {
		return nil
	}
	message := "The ISO's volume is not ReadWriteMany, so the VM cannot live-migrate while it has the ISO."
	if access == model.ImageAccessUnknown {
		message = "The ISO's volume is not known to be ReadWriteMany, so the VM may be unable to live-migrate while it has the ISO."
	}
	return []risk.Risk{risk.New(risk.LiveMigrationBlocked, message, "Eject the ISO when the VM no longer needs it. "+sharedStorageRemedy)}
}

// lastingConditions are about a device's image, and do not pass by themselves. Both the device and the system show them,
// because most clients read only the system.
func lastingConditions(m *model.Machine, device redfish.MediaID) (list []redfish.Condition) {
	subject := "The image of the device " + string(device)
	if c := m.MigrationBlockedBy(device); c != nil && m.MayMigrateWithoutMedia() {
		remedy := "Eject it. "
		switch {
		case !m.IsInGuest(device):
			remedy = "The guest still has it after the eject, so restart the VM. "
		case m.VMI.Hardware.Drive(device).IsFixed():
			remedy = "Eject it, and restart the VM. "
		}
		list = append(list, newCondition(redfish.HealthWarning, subject+" prevents live migration. "+remedy+sharedStorageRemedy, c.Since))
	}
	if m.IsMissingFromTemplate(device) {
		message := subject + " is not in the VM's spec, as after a restore or a GitOps sync. It returns at the next start through Redfish."
		list = append(list, newCondition(redfish.HealthWarning, message, time.Time{}))
	}
	// KubeVirt keeps an overlay for each volume name (pkg/virt-launcher/virtwrap/storage/cbt.go).
	if m.Medium(device).IsInserted() && m.VM.OptionalFields().TracksBlocks {
		message := subject + " leaves an overlay behind, because the VM has changed block tracking. The guest may not be able to read a later image."
		list = append(list, newCondition(redfish.HealthWarning, message, time.Time{}))
	}
	return list
}
