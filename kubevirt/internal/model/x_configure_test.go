package model_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// An instance that has come and gone while nobody was there to see it has spent the override, if the VM tells that it was
// made of the template with the override, and that it ran.
func TestInstanceThatRanUnseenSpendsTheOverride(t *testing.T) {
	once := model.BootState{Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootCd, VMI: "old", Since: 5, Generation: 3}
	tests := map[string]struct {
		change func(m *model.Machine)
		want   bool
	}{
		"it ran and ended":                       {nil, true},
		"of before that was written down":        {func(m *model.Machine) { m.Boot.Generation = 0 }, false},
		"none was made since":                    {func(m *model.Machine) { m.VM.ObservedGeneration = 3 }, false},
		"the spec has changed since":             {func(m *model.Machine) { m.VM.Generation = 5 }, false},
		"it never ran":                           {func(m *model.Machine) { m.VM.StartFailures = 1 }, false},
		"it is on its way":                       {func(m *model.Machine) { m.VM.HasVMI = true }, false},
		"the next one is on its way":             {func(m *model.Machine) { m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStart, UID: ""}} }, false},
		"KubeVirt has yet to see the strategy":   {func(m *model.Machine) { m.VM.StatusStrategy = model.Halted }, false},
		"somebody has made it Halted":            {func(m *model.Machine) { m.VM.RunStrategy, m.VM.StatusStrategy = model.Halted, model.Halted }, false},
		"it was to boot from somewhere else":     {func(m *model.Machine) { m.Boot.Target = redfish.BootPxe }, false},
		"it is to boot so each time":             {func(m *model.Machine) { m.Boot.Enabled = redfish.BootContinuous }, false},
		"with Always the next one comes at once": {func(m *model.Machine) { m.VM.RunStrategy, m.VM.StatusStrategy = model.Always, model.Always }, false},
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
