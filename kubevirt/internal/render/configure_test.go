package render

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// A Once is spent by another instance that has come to run and boots from the target, and by nothing else: neither
// by what the other watch has yet to bring, nor by an instance that did not take the override (BOOT-02, BOOT-12).
func TestOnceIsSpentByTheInstanceThatCarriesIt(t *testing.T) {
	running := func(uid string, version uint64) *model.VMI {
		return &model.VMI{Meta: model.Meta{UID: uid, ResourceVersion: version}, Phase: model.PhaseRunning, Hardware: model.Hardware{
			Disks: []model.Disk{{Name: "root", BootOrder: 2, VolumeKind: "dataVolume"}, {Name: "iso", CDROM: true, BootOrder: 1}},
		}}
	}
	with := func(change func(v *model.VMI)) *model.VMI {
		v := running("new", 60)
		change(v)
		return v
	}
	once := model.BootState{Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootCd, VMI: "old", Since: 50}
	next := func(name string) model.BootState {
		b := once
		b.Target, b.Next = redfish.BootNext, model.BootDeviceRef{ID: name, Source: redfish.BootCd}
		return b
	}
	foreign := once
	foreign.Since = 1 << 50
	continuous, yields, disarmed := once, once, once
	continuous.Enabled, yields.AfterDisk, disarmed.Target = redfish.BootContinuous, true, redfish.BootNone
	tests := map[string]struct {
		boot model.BootState
		vmi  *model.VMI
		want bool
	}{
		"no instance":                      {once, nil, false},
		"the instance of then":             {once, running("old", 60), false},
		"another one runs":                 {once, running("new", 60), true},
		"another one that is an old state": {once, running("new", 50), false},
		"it has yet to run":                {once, with(func(v *model.VMI) { v.Phase = "Scheduled" }), false},
		"it ran and has ended":             {once, with(func(v *model.VMI) { v.Phase, v.RunningSince = model.PhaseSucceeded, modeltest.Noon }), true},
		"it failed before it ran":          {once, with(func(v *model.VMI) { v.Phase = model.PhaseFailed }), false},
		"it boots from the disk":           {once, with(func(v *model.VMI) { v.Hardware.Disks[0].BootOrder, v.Hardware.Disks[1].BootOrder = 1, 2 }), false},
		"it has no orders":                 {once, with(func(v *model.VMI) { v.Hardware.Disks[0].BootOrder, v.Hardware.Disks[1].BootOrder = 0, 0 }), false},
		"its other numbers are different":  {once, with(func(v *model.VMI) { v.Hardware.Disks[0].BootOrder = 7 }), true},
		"the disk is blank and first": {yields, with(func(v *model.VMI) {
			v.Hardware.Disks[0].BootOrder, v.Hardware.Disks[1].BootOrder = 1, 2
		}), true},
		"it boots from BootNext":             {next("iso"), running("new", 60), true},
		"it boots from another of that kind": {next("tools"), running("new", 60), false},
		"it was armed in another cluster":    {foreign, running("new", 60), true},
		"continuous":                         {continuous, running("new", 60), false},
		"not armed":                          {disarmed, running("new", 60), false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(model.Always, "ended")
			m.Boot, m.VMI, m.VM.ResourceVersion = &tc.boot, tc.vmi, 70
			require.Equal(t, tc.want, m.IsOverrideConsumed())
			if tc.want {
				require.Equal(t, redfish.BootDisabled, Boot(m).Enabled, "reads say so before anything is written")
				require.Equal(t, redfish.BootNone, Boot(m).Target)
			} else {
				require.Equal(t, tc.boot.Enabled, Boot(m).Enabled)
			}
		})
	}
}
