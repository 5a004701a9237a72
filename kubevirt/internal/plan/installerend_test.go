package plan

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// A live read can show the next VMI before the watch has delivered the request that started it.
func TestStopOfTheInstallerDoesNotHaltALaterVMI(t *testing.T) {
	m := modeltest.Machine(model.Manual, "running")
	m.VM.Annotations.Hold = newHold(m, modeltest.Noon).String()
	m.PoweredOffUID = m.VMI.UID
	m.VMI.UID = "later"

	require.Equal(t, "Always", formatCalls(installerEndStep(m, inputAt(0))))
}

// After the deletion of the pod alone, the end of the hold would start the VM.
func TestForceOffOfAHeldVMWaitsForASnapshot(t *testing.T) {
	m := modeltest.Machine(model.Manual, "running", duringSnapshot)
	m.VM.Annotations.Hold = newHold(m, modeltest.Noon).String()

	p := Reset(m, redfish.ResetForceOff, ResetInput{Allowed: allPermissions, Now: modeltest.Noon})
	require.Empty(t, p.Calls)
	require.NotEmpty(t, p.Postponement)
}

// Someone has started the held VM and stopped it again, before any replica has ended the hold.
func TestStopOfALaterVMIEndsTheHoldHalted(t *testing.T) {
	m := modeltest.Machine(model.Manual, "stopping")
	m.VM.Annotations.Hold = (&record.Hold{Version: record.HoldVersion, VMI: "installer"}).String()

	require.Equal(t, "Halted", formatCalls(installerEndStep(m, inputAt(0))))
}
