package plan

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestTargetStandsForAllDevicesOfItsKind(t *testing.T) {
	for devices, want := range map[string]map[string]int64{
		"root=disk:1 a=nic b=nic":           {"a": 1, "b": 2, "root": 3},
		"root=disk:1 a=nic b=nic:3 c=nic:2": {"c": 1, "b": 2, "root": 3},
	} {
		d := defined(t, strings.Fields(devices))
		patch, err := Configure(d.machine(), modeltest.Override(redfish.BootOnce, redfish.BootPxe), d.can)
		require.NoError(t, err)
		d.apply(patch)
		require.Equal(t, want, d.orders(), devices)
	}
}

func TestGracefulResetUnpausesFirst(t *testing.T) {
	for _, resetType := range []redfish.ResetType{redfish.ResetGracefulShutdown, redfish.ResetGracefulRestart, redfish.ResetPushPowerButton} {
		require.Equal(t, Unpause, Reset(modeltest.Machine(model.Always, "paused"), resetType, ResetInput{Allowed: allRights, Now: modeltest.Noon}).Calls[0].Verb, resetType)
	}
}
