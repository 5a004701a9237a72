package model_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// A VMI that came and went while no replica was watching has consumed the override if the VM's status shows that it was
// created from the overridden template and ran.
func TestUnobservedVMIConsumesTheOverride(t *testing.T) {
	once := model.BootState{Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootCd, VMI: "old", Since: 5, Generation: 3}
	tests := map[string]struct {
		change func(m *model.Machine)
		want   bool
	}{
		"VMI ran and finished":          {nil, true},
		"no generation recorded":        {func(m *model.Machine) { m.Boot.Generation = 0 }, false},
		"no VMI created since":          {func(m *model.Machine) { m.VM.ObservedGeneration = 3 }, false},
		"spec changed since":            {func(m *model.Machine) { m.VM.Generation = 5 }, false},
		"VMI never ran":                 {func(m *model.Machine) { m.VM.Optional = &model.OptionalFields{StartFailures: 1} }, false},
		"VMI not cached yet":            {func(m *model.Machine) { m.VM.HasVMI = true }, false},
		"start requested":               {func(m *model.Machine) { m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStart}} }, false},
		"run strategy not yet observed": {func(m *model.Machine) { m.VM.StatusStrategy = model.Halted }, false},
		"halted by another writer":      {func(m *model.Machine) { m.VM.RunStrategy, m.VM.StatusStrategy = model.Halted, model.Halted }, false},
		"different boot target":         {func(m *model.Machine) { m.Boot.Target = redfish.BootPxe }, false},
		"continuous override":           {func(m *model.Machine) { m.Boot.Enabled = redfish.BootContinuous }, false},
		"Always creates another VMI":    {func(m *model.Machine) { m.VM.RunStrategy, m.VM.StatusStrategy = model.Always, model.Always }, false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m, boot := modeltest.Machine(model.RerunOnFailure, "ended"), once
			m.Boot, m.VM.Generation, m.VM.ObservedGeneration = &boot, 4, 4
			m.VM.Template = model.Hardware{Disks: []model.Disk{{Name: "root", BootOrder: 2, VolumeKind: "dataVolume"}, {Name: "iso", CDROM: true, BootOrder: 1}}}
			if tc.change != nil {
				tc.change(m)
			}
			require.Equal(t, tc.want, m.IsOverrideConsumed())
		})
	}
}

func TestMachineIsReadyOnlyWithARunningReadyVMI(t *testing.T) {
	ready := func(m *model.Machine) {
		m.VMI.Conditions = model.PackConditions(model.Condition{Kind: "Ready", Status: "True"})
	}
	notReady := func(m *model.Machine) {
		m.VMI.Conditions = model.PackConditions(model.Condition{Kind: "Ready", Status: "False"})
	}
	require.True(t, modeltest.Machine(model.Always, "running", ready).IsReady())
	for name, m := range map[string]*model.Machine{
		"off": modeltest.Machine(model.Halted, "ended"), "stopping": modeltest.Machine(model.Always, "stopping", ready), "starting": modeltest.Machine(model.Always, "scheduling"),
		"paused": modeltest.Machine(model.Always, "paused"), "not ready or node unreachable": modeltest.Machine(model.Always, "running", notReady),
	} {
		require.False(t, m.IsReady(), name)
	}
}
