package consent

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// Configure is for a PATCH of the settings. It takes the machine as it is, and as the patch would leave it. An installer
// that was set to boot already, and stays so, is no risk of this request.
func (c Check) Configure(before, after *model.Machine) []risk.Risk {
	if selected := selectionOf(after); selected != selectionOf(before) {
		selects := func(r risk.Risk) bool { return slices.Contains(r.OverrideTargets, string(selected.target)) }
		if risks := c.unaccepted(after, selects); len(risks) > 0 {
			return risks
		}
	}
	if triesImage(after) && !triesImage(before) { // even behind the disks, as after BootOptionEnabled
		return c.unaccepted(after, overwritesWithImage)
	}
	wasArmed := len(c.unaccepted(before, overwritesAtNextStart)) > 0
	if wasArmed && armedInstaller(before) == armedInstaller(after) {
		return nil
	}
	return c.unaccepted(after, overwritesAtNextStart)
}

func triesImage(m *model.Machine) bool {
	return slices.ContainsFunc(m.NextBoot().Devices, func(d *model.BootDevice) bool { return d.VirtualCD })
}

func overwritesWithImage(r risk.Risk) bool {
	return r.ID == risk.DataOverwritten && slices.Contains(r.Actions, risk.BootImage)
}

// overwritesAtNextStart asks for Restart, because Start is missing while a guest runs.
func overwritesAtNextStart(r risk.Risk) bool {
	return r.ID == risk.DataOverwritten && slices.Contains(r.Actions, risk.Restart)
}

// selection is what a boot override selects, and for how long. It is zero without an override.
type selection struct {
	enabled redfish.BootOverrideEnabled
	target  redfish.BootSource
	device  model.BootDeviceRef
	uri     string
}

func selectionOf(m *model.Machine) selection {
	override := m.Override()
	if !override.IsArmed() {
		return selection{}
	}
	s := selection{enabled: override.Enabled, target: override.ReportedTarget()}
	if s.target == redfish.BootNext {
		s.device = override.Next
	}
	if s.target == redfish.BootHTTP {
		s.uri = override.HTTPURI
	}
	return s
}

// armedInstaller returns the device's name, or "" if there is none.
func armedInstaller(m *model.Machine) string {
	if device := m.NextBoot().ArmedInstaller; device != nil {
		return device.Name
	}
	return ""
}
