package plan

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// CheckSwitchToBIOS rejects a switch from UEFI that would cost more than the client has asked for.
func CheckSwitchToBIOS(m *model.Machine, change redfish.Change, claims model.Claims, now time.Time) error {
	asksForBIOS := change.UEFI != nil && !*change.UEFI
	if !asksForBIOS || !m.FirmwareSource().EFI || !m.VM.Template.IsAMD64() { // Configure rejects other architectures
		return nil
	}
	if err := checkLegacyBesideTarget(m, change, claims, now); err != nil {
		return err
	}
	// KubeVirt deletes the PVC when it starts a VMI that needs neither of the two (pkg/virt-controller/watch/vmi:
	// handleBackendStorage).
	if m.MayHaveEFIVariables(claims) && !m.WillHavePersistentTPM() {
		return Conflict("With BIOS, KubeVirt would delete the VM's persistent EFI variables at its next start. To switch anyway, " + m.StatePVCRemoval())
	}
	return nil
}

// checkLegacyBesideTarget rejects Legacy where it is probably a client's default for setting or clearing an override, because
// the switch would outlast that. bmclib then repeats its request without the mode.
func checkLegacyBesideTarget(m *model.Machine, change redfish.Change, claims model.Claims, now time.Time) error {
	if change.Target == nil {
		return nil
	}
	_, secure := m.Firmware()
	var harm string
	switch {
	case secure && !m.StaysSecure() && change.SecureBoot == nil:
		harm = "would turn Secure Boot off"
	case m.DataReason(claims, now).MayHoldData():
		harm = "the disks may hold a system that boots only with UEFI"
	default:
		return nil
	}
	reason := "The boot mode Legacy is permanent, and " + harm + ". Send the target with the mode UEFI or without a mode. To ask for the switch, send Legacy alone."
	return &redfish.Refusal{Kind: redfish.ErrBootMode, Reason: reason}
}
