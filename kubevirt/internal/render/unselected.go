package render

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// This file tells a client why an inserted image does not start.

const selectionRemedy = "To boot it, set a boot override for the CD."

// unselectedImage is a warning before a start, and a condition with the same text.
var unselectedImage = func() risk.Risk {
	r := risk.New(risk.BootsOtherDevice, "The inserted ISO is not in the boot order, because it could overwrite data on the disks.", selectionRemedy)
	r.Actions = []risk.Action{risk.Start, risk.Restart}
	return r
}()

// isImageUnselected reports whether the virtual CD has an unused image that the next start would not try.
func isImageUnselected(m *model.Machine) bool {
	return m.Installation().Phase == record.ImageUnselected && !m.Override().SelectsVirtualCD()
}

// unselectedImageRisks is silent after an installation, when the user expects the disk to boot.
func unselectedImageRisks(m *model.Machine) []risk.Risk {
	if !isImageUnselected(m) || m.BootAction().IsRunning() {
		return nil
	}
	return []risk.Risk{unselectedImage}
}

// unselectedImageCondition is for the drive. It has no message unless the image is out of the boot order.
func unselectedImageCondition(m *model.Machine) redfish.Condition {
	if m.Override().SelectsVirtualCD() {
		return redfish.Condition{}
	}
	var cause string
	switch installation := m.Installation(); {
	case installation.Phase == record.ImageUnselected:
		return newCondition(redfish.HealthOK, unselectedImage.String(), time.Time{})
	case installation.Phase == record.InstallationFinished:
		cause = "The installation from this ISO has ended"
	case installation.Phase == record.InstallationUnwatched:
		cause = "Without the serial console log, the installation from this ISO ends with its first VMI"
	default:
		return redfish.Condition{}
	}
	effect := ", so it has left the boot order. "
	if m.IsImageDetached() {
		effect += "A new VMI does not get the disc either, because UEFI would start it if no disk boots. "
	} else if m.AwaitsDetachment() {
		effect = ", so the disc leaves the drive when this VMI ends. "
	}
	return newCondition(redfish.HealthOK, cause+effect+selectionRemedy, time.Time{})
}
