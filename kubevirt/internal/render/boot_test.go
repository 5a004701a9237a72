package render

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Neither a stale VMI from a lagging watch nor a VMI without the override consumes it.
func TestOnceIsDisabledAfterANewVMIBootsFromTheTarget(t *testing.T) {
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
	continuous, afterDisk, disarmed := once, once, once
	continuous.Enabled, afterDisk.AfterDisk, disarmed.Target = redfish.BootContinuous, true, redfish.BootNone
	tests := map[string]struct {
		boot model.BootState
		vmi  *model.VMI
		want bool
	}{
		"no VMI":                       {once, nil, false},
		"VMI from before the override": {once, running("old", 60), false},
		"new VMI running":              {once, running("new", 60), true},
		"stale VMI":                    {once, running("new", 50), false},
		"not running yet":              {once, with(func(v *model.VMI) { v.Phase = "Scheduled" }), false},
		"ran and finished":             {once, with(func(v *model.VMI) { v.Phase, v.RunningSince = model.PhaseSucceeded, modeltest.Noon }), true},
		"failed before running":        {once, with(func(v *model.VMI) { v.Phase = model.PhaseFailed }), false},
		"boots from disk":              {once, with(func(v *model.VMI) { v.Hardware.Disks[0].BootOrder, v.Hardware.Disks[1].BootOrder = 1, 2 }), false},
		"no boot orders":               {once, with(func(v *model.VMI) { v.Hardware.Disks[0].BootOrder, v.Hardware.Disks[1].BootOrder = 0, 0 }), false},
		"other boot orders differ":     {once, with(func(v *model.VMI) { v.Hardware.Disks[0].BootOrder = 7 }), true},
		"blank disk first": {afterDisk, with(func(v *model.VMI) {
			v.Hardware.Disks[0].BootOrder, v.Hardware.Disks[1].BootOrder = 1, 2
		}), true},
		"boots from BootNext":      {next("iso"), running("new", 60), true},
		"boots from another CD":    {next("tools"), running("new", 60), false},
		"armed in another cluster": {foreign, running("new", 60), true},
		"continuous":               {continuous, running("new", 60), false},
		"not armed":                {disarmed, running("new", 60), false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(model.Always, "ended")
			m.Boot, m.VMI, m.VM.ResourceVersion = &tc.boot, tc.vmi, 70
			require.Equal(t, tc.want, m.IsOverrideConsumed())
			if tc.want {
				require.Equal(t, redfish.BootDisabled, Boot(m).Enabled, "reads show it before the template is restored")
				require.Equal(t, redfish.BootNone, Boot(m).Target)
			} else {
				require.Equal(t, tc.boot.Enabled, Boot(m).Enabled)
			}
		})
	}
}

func TestStateThatARebootLosesIsReported(t *testing.T) {
	m := withHardware(modeltest.Machine(model.Halted, "ended"))
	m.Boot = &model.BootState{Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootCd}
	m.VM.Template.RebootPolicy, m.VM.Template.Disks[0].VolumeKind = model.RebootPolicyTerminate, "emptyDisk"
	conditions := fmt.Sprint(renderSystem(m, nil).Status.Conditions)
	require.Contains(t, conditions, "disk root (emptyDisk)")
	require.Contains(t, conditions, "interface pod")
}

func TestSecureBootOfAnOlderStoreIsMarkedAsAssumed(t *testing.T) {
	m := withHardware(modeltest.Machine(model.Always, "running"))
	m.VM.Template.Present.Persistent, m.VMI.Hardware.Present.Persistent = true, true
	m.StatePVC = &model.Meta{UID: "pvc-1", Created: m.VMI.Created}
	require.Empty(t, secureBootConditions(m))
	m.StatePVC.Created = m.VMI.Created.Add(-time.Hour)
	require.Contains(t, fmt.Sprint(secureBootConditions(m)), "assumed")
}

func TestBootDevicesAreInFirmwareOrder(t *testing.T) {
	tests := map[string]struct {
		disks []model.Disk
		nics  []model.NIC
		want  []redfish.BootDevice
	}{
		"no boot order: first disk only": {
			[]model.Disk{
				{Name: "cd", CDROM: true}, {Name: "init", VolumeKind: "cloudInit"}, {Name: "root", VolumeKind: "dataVolume"},
				{Name: "data", VolumeKind: "dataVolume"},
			}, []model.NIC{{Name: "n"}}, []redfish.BootDevice{{ID: "root", Source: "Hdd"}},
		},
		"boot order across device kinds": {
			[]model.Disk{{Name: "data"}, {Name: "root", BootOrder: 3}, {Name: "cd", CDROM: true, BootOrder: 1}}, []model.NIC{{Name: "n", BootOrder: 2}},
			[]redfish.BootDevice{{ID: "cd", Source: "Cd"}, {ID: "n", Source: "Pxe"}, {ID: "root", Source: "Hdd"}},
		},
		"CD without a boot order": {[]model.Disk{{Name: "cd", CDROM: true}}, nil, nil},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(model.Halted, "ended")
			m.VM.Template = model.Hardware{Disks: tc.disks, NICs: tc.nics}
			require.Equal(t, tc.want, Boot(m).Devices)
		})
	}
}
