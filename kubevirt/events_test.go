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

// stripEvents clears the fields that tests cannot compare.
func stripEvents(list []redfish.VMEvent) []redfish.VMEvent {
	for i := range list {
		list[i].At, list[i].Seen = time.Time{}, nil
	}
	return list
}

func TestTransitionsProduceEvents(t *testing.T) {
	medium := func(state model.MediaState) func(*model.Machine) {
		return func(m *model.Machine) {
			m.VM.Annotations.MediaCd = (&model.Medium{
				Version: 1, ID: "a1b2c3d4e5f6", State: state, Image: "http://img.example.test/a.iso", Since: modeltest.Noon, Ended: modeltest.Noon,
				Message: "reason",
			}).String()
			m.Media = model.ParseMedia(m.VM)
		}
	}
	armed := func(m *model.Machine) {
		m.Boot = &model.BootState{Enabled: redfish.BootOnce, Target: redfish.BootCd}
	}
	unchanged := func(*model.Machine) {}
	tests := map[string]struct {
		before, after         string // keys of modeltest.States
		editBefore, editAfter func(*model.Machine)
		want                  []redfish.VMEvent
	}{
		"no change":        {"running", "running", unchanged, unchanged, nil},
		"power on":         {"scheduling", "running", unchanged, unchanged, []redfish.VMEvent{{Power: redfish.PowerOn}}},
		"paused":           {"running", "paused", unchanged, unchanged, []redfish.VMEvent{{Power: redfish.PowerPaused}}},
		"shutting down":    {"running", "stopping", unchanged, unchanged, nil},
		"override set":     {"running", "running", unchanged, armed, []redfish.VMEvent{{Boot: true}}},
		"override cleared": {"running", "running", armed, unchanged, []redfish.VMEvent{{Boot: true}}},
		"import started": {
			"running", "running", unchanged, medium(model.MediaImporting),
			[]redfish.VMEvent{{Task: &redfish.Task{}}, {Media: redfish.MediaCd}},
		},
		"import failed": {"running", "running", medium(model.MediaImporting), medium(model.MediaFailed), []redfish.VMEvent{
			{Task: &redfish.Task{}}, {Media: redfish.MediaCd, Health: redfish.HealthCritical}, {Media: redfish.MediaCd},
		}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			before, after := modeltest.Machine(model.Always, tc.before), modeltest.Machine(model.Always, tc.after)
			tc.editBefore(before)
			tc.editAfter(after)
			got := stripEvents(newOfflineBackend().transitionEvents(store.Transition{Before: before, After: after}))
			for i := range got {
				if got[i].Task != nil {
					got[i].Task = &redfish.Task{}
				}
			}
			require.Equal(t, tc.want, got)
		})
	}
}

func TestHealthChangeAtADeadlineProducesOneEvent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newOfflineBackend()
		b.Now = time.Now
		m := modeltest.Machine(model.Always, "scheduling")
		m.VMI.Conditions = model.PackConditions(model.Condition{Kind: "PodScheduled", Status: "False", Since: time.Now()})
		b.store.SetVM(m.Key, m.VM)
		b.store.SetVMI(m.Key, m.VMI)
		events := make(chan redfish.VMEvent, 10)
		stop := b.Follow(func(o redfish.VMEvent) { events <- o })
		time.Sleep(10*time.Minute - deadlineTick)
		synctest.Wait()
		require.Empty(t, events)
		time.Sleep(2*deadlineTick + time.Second)
		synctest.Wait()
		require.Len(t, events, 1)
		require.Equal(t, []redfish.VMEvent{{Health: redfish.HealthCritical}}, stripEvents([]redfish.VMEvent{<-events}))
		time.Sleep(time.Hour)
		stop()
		require.Empty(t, events)
	})
}

func TestTransitionsBeyondTheBufferAreReportedAsLost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newOfflineBackend()
		release := make(chan struct{})
		losses := 0
		stop := b.Follow(func(e redfish.VMEvent) {
			<-release
			if e.Lost {
				losses++
			}
		})
		m := modeltest.Machine(model.Halted, "ended")
		for version := range uint64(transitionBuffer + 10) {
			vm := *m.VM
			vm.ResourceVersion += version
			b.store.SetVM(m.Key, &vm)
		}
		close(release)
		synctest.Wait()
		stop()
		require.Equal(t, 1, losses)
	})
}

// A new or recreated VM is reported without its state. An unsynced namespace produces no events, and none follow stop.
func TestOnlyTransitionsProduceEvents(t *testing.T) {
	b := newOfflineBackend()
	events := make(chan redfish.VMEvent, 10)
	stop := b.Follow(func(o redfish.VMEvent) { events <- o })
	on, off := modeltest.Machine(model.Always, "running"), modeltest.Machine(model.Halted, "ended")
	version := uint64(100)
	deliverVM := func(m *model.Machine, uid string) {
		vm := *m.VM
		version++
		vm.UID, vm.ResourceVersion = uid, version
		b.store.SetVM(m.Key, &vm)
	}
	deliverVM(off, "vm-1")
	require.True(t, (<-events).Created)
	deliverVM(on, "vm-1")
	require.Equal(t, redfish.PowerPoweringOn, (<-events).Power)
	b.store.SetVMI(on.Key, on.VMI)
	require.Equal(t, redfish.PowerOn, (<-events).Power)
	migrated := *on.VMI
	migrated.Node, migrated.ResourceVersion = "host-2", version
	b.store.SetVMI(on.Key, &migrated)
	require.True(t, (<-events).Moved)
	b.store.SetSynced("cp1", false)
	deliverVM(off, "vm-1")
	b.store.SetSynced("cp1", true)
	deliverVM(on, "vm-2")
	b.store.SetVM(on.Key, nil)
	deliverVM(on, "vm-3")
	for range 2 {
		require.True(t, (<-events).Removed)
		require.True(t, (<-events).Created)
	}
	b.store.SetVMI(on.Key, nil)
	require.Equal(t, redfish.PowerPoweringOn, (<-events).Power)
	stop()
	b.store.SetVMI(on.Key, on.VMI)
	require.Empty(t, events)
}

func TestEventVisibilityIsCheckedAtDelivery(t *testing.T) {
	b := newOfflineBackend()
	m := modeltest.Machine(model.Always, "running")
	b.store.SetVM(m.Key, m.VM)
	resolve := b.systemIDResolver(m)
	principalFor := func(chassis auth.ChassisName) auth.Principal { return auth.Principal{Grants: auth.NewGrants(chassis)} }
	id, ok := resolve(principalFor("cp1"))
	require.True(t, ok)
	require.Equal(t, redfish.SystemID("cp1.node-0"), id)
	_, ok = resolve(principalFor("cp2"))
	require.False(t, ok)
	b.Convention = Legacy
	id, _ = resolve(principalFor("cp1"))
	require.Equal(t, redfish.SystemID("node-0"), id, "the ID follows the convention")
	b.store.Expose(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1", Names: []string{"another"}}}))
	_, ok = resolve(principalFor("cp1"))
	require.False(t, ok)
	b.store.Expose(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))
	recreated := *m.VM
	recreated.UID = "vm-2"
	b.store.SetVM(m.Key, nil)
	b.store.SetVM(m.Key, &recreated)
	_, ok = resolve(principalFor("cp1"))
	require.False(t, ok, "the VM was recreated")
}
