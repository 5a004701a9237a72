package model_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

func TestAMemberIsUpOnlyWhileItRunsAndIsReady(t *testing.T) {
	ready := func(m *model.Machine) {
		m.VMI.Conditions = model.PackConditions(model.Condition{Kind: "Ready", Status: "True"})
	}
	notReady := func(m *model.Machine) {
		m.VMI.Conditions = model.PackConditions(model.Condition{Kind: "Ready", Status: "False"})
	}
	require.True(t, modeltest.MachineWith(model.Always, "running", ready).IsReady())
	for name, m := range map[string]*model.Machine{
		"off": modeltest.MachineWith(model.Halted, "ended"), "stopping": modeltest.MachineWith(model.Always, "stopping", ready), "starting": modeltest.MachineWith(model.Always, "scheduling"),
		"paused": modeltest.MachineWith(model.Always, "paused"), "not ready, or lost": modeltest.MachineWith(model.Always, "running", notReady),
	} {
		require.False(t, m.IsReady(), name)
	}
}
