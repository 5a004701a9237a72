package plan

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Eject returns the patch that empties a device. For the virtual CD it also cancels a KubeVirt.BootImage, whose image would
// otherwise arrive in the drive later and boot.
func Eject(m *model.Machine, device redfish.MediaID, caps model.Capabilities, now time.Time) (patch Patch) {
	if !m.Medium(device).Is(model.MediaEmpty) {
		patch = SetMedium(m, device, m.EjectedMedium(device, now), caps)
	}
	action := m.BootAction()
	hasBooted := action.IsApplied() && m.IsCDOverrideConsumed()
	if device != redfish.MediaCd || !action.IsRunning() || hasBooted {
		return patch
	}
	return patch.with(StoreBootAction(m, action.AsCancelled("Cancelled because a client has ejected the image.", now)))
}
