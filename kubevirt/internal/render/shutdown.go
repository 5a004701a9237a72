package render

import (
	"fmt"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// KubeVirt turns a graceful stop into a power cut when the grace period ends. That is a risk if it is certain beforehand,
// and otherwise a condition once it has happened.

func skippedShutdown(m *model.Machine) []risk.Risk {
	if !m.HasRunningGuest() || m.HasGracePeriod() {
		return nil
	}
	message := fmt.Sprintf("The VMI has terminationGracePeriodSeconds %d, so even a graceful stop or restart cuts the power.", m.VMI.GraceSeconds())
	return []risk.Risk{risk.New(risk.ShutdownSkipped, message, "Raise it in the VirtualMachine, which takes effect at the next start.")}
}

// powerCutConditions has the time in its message, because another guest may be running by now.
func powerCutConditions(m *model.Machine, now time.Time) []redfish.Condition {
	at := m.RecentPowerCut(now)
	if at.IsZero() {
		return nil
	}
	message := "The guest did not shut down within terminationGracePeriodSeconds, so its power was cut at " + at.Format(time.RFC3339) + "."
	return []redfish.Condition{newCondition(redfish.HealthWarning, message, at)}
}
