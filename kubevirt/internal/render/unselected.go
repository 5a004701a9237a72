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
	switch m.Installation().Phase {
	case record.ImageUnselected:
		return newCondition(redfish.HealthOK, unselectedImage.String(), time.Time{})
	case record.InstallationFinished:
		return newCondition(redfish.HealthOK, "The installation from this ISO has ended, so it has left the boot order. "+selectionRemedy, time.Time{})
	default:
		return redfish.Condition{}
	}
}
