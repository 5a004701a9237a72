package render

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func secureBootConditions(m *model.Machine) []redfish.Condition {
	switch h, stored := m.FirmwareSource(), m.CurrentEFIStore(); {
	case m.StaysSecure():
		message := "SecureBootEnable is false, but Secure Boot stays enabled. " + m.SecureBootRemedy() + " Then set SecureBootEnable again."
		return []redfish.Condition{newCondition(redfish.HealthWarning, message, time.Time{})}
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

// lostStateConditions warn about an installation whose EFI boot entries or TPM state will not outlast its VMI. That does not
// depend on rebootPolicy, since every power cycle creates a new VMI.
func lostStateConditions(m *model.Machine) (list []redfish.Condition) {
	b := m.Override()
	isDue := b.IsArmed() && !b.TargetsDisk()
	mayBeRunning := m.IsActive() && mayRunInstaller(m.VMI)
	if isDue && m.FirmwareSource().LosesBootEntries() || mayBeRunning && m.VMI.Hardware.LosesBootEntries() {
		list = append(list, newCondition(redfish.HealthWarning, bootEntriesLost.String(), time.Time{}))
	}
	if isDue && m.WillHaveVolatileTPM() || mayBeRunning && m.VMI.Hardware.HasVolatileTPM() {
		list = append(list, newCondition(redfish.HealthWarning, tpmStateLost.String(), time.Time{}))
	}
	return list
}

// mayRunInstaller includes a virtual CD behind the disk, which the firmware reaches while the disk is blank.
func mayRunInstaller(vmi *model.VMI) bool {
	return vmi.Hardware.TriesInstallerFirst() || vmi.GuestPVC(redfish.MediaCd) != ""
}
