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
	var state string
	switch installation := m.Installation(); {
	case installation.Phase == record.ImageUnselected:
		return newCondition(redfish.HealthOK, unselectedImage.String(), time.Time{})
	case installation.Phase == record.InstallationFinished:
		state = "The installation from this ISO has ended. "
	case installation.Phase != record.InstallationUnwatched:
		return redfish.Condition{}
	case installation.HasEnded:
		state = "The installation from this ISO has ended with its first start, because the serial console log cannot be read. "
	default:
		state = "The running guest can still boot this ISO. Its installation ends when the VM stops, because the serial console log cannot be read. "
	}
	effect := "The next start does not boot the ISO. "
	if m.IsImageDetached() || m.AwaitsDetachment() {
		effect = "The next start does not get the disc, because UEFI would boot the ISO if no disk boots. "
	}
	return newCondition(redfish.HealthOK, state+effect+selectionRemedy, time.Time{})
}
