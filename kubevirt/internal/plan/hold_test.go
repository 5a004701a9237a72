package plan

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

// A live read can show the next VMI before the watch has delivered the request that started it.
func TestStopOfTheInstallerDoesNotHaltALaterVMI(t *testing.T) {
	m := modeltest.Machine(model.RerunOnFailure, "running")
	m.VM.Annotations.Hold = model.NewHold(m, modeltest.Noon).String()
	m.PoweredOffUID = m.VMI.UID
	m.VMI.UID = "later"

	patch, _ := NextHoldStep(m, modeltest.Noon)
	require.Equal(t, endHold(m, model.Always), patch)
}
