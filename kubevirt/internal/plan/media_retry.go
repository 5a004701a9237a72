package plan

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// StartsVM reports whether the reset leads to a new VMI, now or later, provided that the media allow it.
func StartsVM(m *model.Machine, resetType redfish.ResetType, allowed PowerPermissions) bool {
	return resetPlanner{m: m, resetType: resetType, ResetInput: ResetInput{Allowed: allowed}}.plan().startsVM()
}

func (p Plan) startsVM() bool { return p.Task != "" || slices.ContainsFunc(p.Calls, Call.StartsVMI) }

// ImportRetry is a medium whose image is to be imported again before a start.
type ImportRetry struct {
	Device redfish.MediaID
	Medium *model.Medium
	// Required is true if the VM cannot start without the image.
	Required bool
}

// ImportRetries returns what a start should import again. A failed medium that the VM does not boot from is left alone,
// because its next failure would fail the start. The exception is one beside a failed boot medium: it has probably
// failed for the same cause, and may be the installer's configuration drive.
func ImportRetries(m *model.Machine) []ImportRetry {
	var list []ImportRetry
	for _, device := range model.MediaDevices {
		medium := m.Medium(device)
		switch {
		case medium.IsNewerFormat():
		case medium.Is(model.MediaFailed) && bootMediumFailed(m):
			list = append(list, ImportRetry{Device: device, Medium: medium, Required: device == redfish.MediaCd})
		case lacksVolume(m, device):
			list = append(list, ImportRetry{Device: device, Medium: medium, Required: true})
		}
	}
	return list
}

// lacksVolume reports whether the next VMI would wait for a volume that is not in the cache.
func lacksVolume(m *model.Machine, device redfish.MediaID) bool {
	medium := m.Medium(device)
	ejectedByStart := device == redfish.MediaCd && m.IsHTTPBootImageUnused(m.Override())
	return isAttachedByService(medium) && !m.HasVolume(device) && !ejectedByStart
}
