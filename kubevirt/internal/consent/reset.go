package consent

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// allPermissions makes a plan that has no call only if there is nothing to do.
var allPermissions = plan.PowerPermissions{Start: true, Stop: true, Restart: true, DeletePods: true}

// Reset is for ComputerSystem.Reset. One that changes nothing, or that the VM's state rules out, has no risk.
func (c Check) Reset(m *model.Machine, resetType redfish.ResetType) []risk.Risk {
	starts := plan.StartsVM(m, resetType, allPermissions)
	if starts {
		m = withRetriedImports(m)
	}
	p := plan.Reset(m, resetType, plan.ResetInput{Allowed: allPermissions, Now: c.Now})
	if len(p.Calls) == 0 && p.Postponement == "" {
		return nil
	}
	return c.forAction(m, actionOf(resetType, starts))
}

// withRetriedImports returns the machine with the images that its start imports again, and may then boot.
func withRetriedImports(m *model.Machine) *model.Machine {
	for _, retry := range plan.ImportRetries(m) {
		importing := *retry.Medium
		importing.State = model.MediaImporting
		m = m.WithMedium(retry.Device, &importing)
	}
	return m
}

// actionOf returns "" for Resume, which has no risks.
func actionOf(resetType redfish.ResetType, starts bool) risk.Action {
	switch resetType {
	case redfish.ResetOn, redfish.ResetForceOn:
		return risk.Start
	case redfish.ResetForceOff, redfish.ResetGracefulShutdown:
		return risk.Stop
	case redfish.ResetGracefulRestart, redfish.ResetForceRestart, redfish.ResetPowerCycle:
		return risk.Restart
	case redfish.ResetPause:
		return risk.Pause
	case redfish.ResetPushPowerButton:
		if starts {
			return risk.Start
		}
		return risk.Stop
	default:
		return ""
	}
}
