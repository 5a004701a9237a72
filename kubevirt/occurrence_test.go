package kubevirt

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// told are occurrences without their time and their machine.
func told(list []redfish.Occurrence) []redfish.Occurrence {
	for i := range list {
		list[i].At, list[i].Seen = time.Time{}, nil
	}
	return list
}

func follower() *Backend {
	b := &Backend{Options: Options{Now: func() time.Time { return modeltest.Noon }, Convention: Enhanced}}
	b.store = store.New(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))
	b.store.SetSynced("cp1", true)
	return b
}

// What subscribers are told is what clients would read otherwise, and each change once.
func TestTransitionsAreTold(t *testing.T) {
	medium := func(state model.MediaState) func(*model.Machine) {
		return func(m *model.Machine) {
			m.VM.Annotations.MediaCd = (&model.Medium{Version: 1, ID: "a1b2c3d4e5f6", State: state, Image: "http://img.example.test/a.iso", Since: modeltest.Noon, Ended: modeltest.Noon, Message: "why"}).String()
			m.Media = model.ParseMedia(m.VM)
		}
	}
	armed := func(m *model.Machine) {
		m.Boot = &model.BootState{Enabled: redfish.BootOnce, Target: redfish.BootCd}
	}
	same := func(*model.Machine) {}
	tests := map[string]struct {
		before, after       string // states
		makeBefore, makeNow func(*model.Machine)
		want                []redfish.Occurrence
	}{
		"nothing":      {"running", "running", same, same, nil},
		"power on":     {"scheduling", "running", same, same, []redfish.Occurrence{{Power: redfish.PowerOn}}},
		"paused":       {"running", "paused", same, same, []redfish.Occurrence{{Power: redfish.PowerPaused}}},
		"going down":   {"running", "stopping", same, same, []redfish.Occurrence{{Power: redfish.PowerPoweringOff}}},
		"an override":  {"running", "running", same, armed, []redfish.Occurrence{{Boot: true}}},
		"its end":      {"running", "running", armed, same, []redfish.Occurrence{{Boot: true}}},
		"a new import": {"running", "running", same, medium(model.MediaImporting), []redfish.Occurrence{{Task: &redfish.Task{}}, {Media: redfish.MediaCd}}},
		"its failure": {"running", "running", medium(model.MediaImporting), medium(model.MediaFailed), []redfish.Occurrence{
			{Task: &redfish.Task{}}, {Media: redfish.MediaCd, Health: redfish.HealthCritical}, {Media: redfish.MediaCd},
		}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			before, after := modeltest.Machine(model.Always, tc.before), modeltest.Machine(model.Always, tc.after)
			tc.makeBefore(before)
			tc.makeNow(after)
			got := told(follower().transitionEvents(store.Transition{Before: before, After: after}))
			for i := range got {
				if got[i].Task != nil {
					got[i].Task = &redfish.Task{}
				}
			}
			require.Equal(t, tc.want, got)
		})
	}
}

// What time alone changes is told as well, once.
func TestAStatusThatTurnsByTimeIsTold(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := follower()
		b.Now = time.Now
		m := modeltest.Machine(model.Always, "scheduling")
		m.VMI.Conditions = model.PackConditions(model.Condition{Kind: "PodScheduled", Status: "False", Since: time.Now()})
		b.store.SetVM(m.Key, m.VM)
		b.store.SetVMI(m.Key, m.VMI)
		reports := make(chan redfish.Occurrence, 10)
		stop := b.Follow(func(o redfish.Occurrence) { reports <- o })
		time.Sleep(10*time.Minute - deadlineTick)
		synctest.Wait()
		require.Empty(t, reports)
		time.Sleep(2*deadlineTick + time.Second)
		synctest.Wait()
		require.Len(t, reports, 1)
		require.Equal(t, []redfish.Occurrence{{Health: redfish.HealthCritical}}, told([]redfish.Occurrence{<-reports}))
		time.Sleep(time.Hour)
		stop()
		require.Empty(t, reports)
	})
}

// Nobody is told of what was there before, of another machine of the same name, or of a namespace that is still being
// read; and nothing is told after the end.
func TestOnlyTransitionsAreTold(t *testing.T) {
	b := follower()
	reports := make(chan redfish.Occurrence, 10)
	stop := b.Follow(func(o redfish.Occurrence) { reports <- o })
	on, off := modeltest.Machine(model.Always, "running"), modeltest.Machine(model.Halted, "ended")
	version := uint64(100)
	bring := func(m *model.Machine, uid string) {
		vm := *m.VM
		version++
		vm.UID, vm.ResourceVersion = uid, version
		b.store.SetVM(m.Key, &vm)
	}
	bring(off, "vm-1")
	bring(on, "vm-1")
	require.Equal(t, redfish.PowerPoweringOn, (<-reports).Power)
	b.store.SetVMI(on.Key, on.VMI)
	require.Equal(t, redfish.PowerOn, (<-reports).Power)
	b.store.SetSynced("cp1", false)
	bring(off, "vm-1")
	b.store.SetSynced("cp1", true)
	bring(on, "vm-2")
	b.store.SetVM(on.Key, nil)
	bring(on, "vm-3")
	b.store.SetVMI(on.Key, nil)
	require.Equal(t, redfish.PowerPoweringOn, (<-reports).Power)
	stop()
	b.store.SetVMI(on.Key, on.VMI)
	require.Empty(t, reports)
}

// Who sees a machine is judged when the event is delivered, not when it happened.
func TestAnOccurrenceIsSeenByWhoSeesTheMachineNow(t *testing.T) {
	b := follower()
	m := modeltest.Machine(model.Always, "running")
	b.store.SetVM(m.Key, m.VM)
	seen := b.systemIDResolver(m)
	of := func(chassis auth.ChassisName) auth.Principal { return auth.Principal{Grants: auth.NewGrants(chassis)} }
	id, ok := seen(of("cp1"))
	require.True(t, ok)
	require.Equal(t, redfish.SystemID("cp1.node-0"), id)
	_, ok = seen(of("cp2"))
	require.False(t, ok)
	b.Convention = Legacy
	id, _ = seen(of("cp1"))
	require.Equal(t, redfish.SystemID("node-0"), id, "as the caller knows it")
	b.store.Expose(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1", Names: []string{"another"}}}))
	_, ok = seen(of("cp1"))
	require.False(t, ok)
	b.store.Expose(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))
	again := *m.VM
	again.UID = "vm-2"
	b.store.SetVM(m.Key, nil)
	b.store.SetVM(m.Key, &again)
	_, ok = seen(of("cp1"))
	require.False(t, ok, "another machine of that name")
}
