package render

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func secureBootConditions(m *model.Machine) []redfish.Condition {
	switch h, stored := m.FirmwareSource(), m.CurrentEFIStore(); {
	case stored == nil, !h.Present.Persistent:
		return nil
	case stored.SecureBoot != h.SecureBoot:
		return []redfish.Condition{newCondition(redfish.HealthWarning, "secureBoot in the VirtualMachine has no effect. "+m.SecureBootRemedy(), time.Time{})}
	case stored.SecureBoot && stored.Assumed:
		return []redfish.Condition{newCondition(redfish.HealthOK, "Secure Boot is assumed from the VMI's spec: the service did not see the first start, "+
			"which fixed it in the persistent EFI variables. Verify it in the guest.", time.Time{})}
	default:
		return nil
	}
}
