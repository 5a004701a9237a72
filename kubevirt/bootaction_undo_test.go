package kubevirt

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

var gatesOff = map[string]bool{"RebootPolicy": false, "DeclarativeHotplugVolumes": false}

// undoCauses end an action whose VMI does not get to run.
var undoCauses = map[string]struct {
	cause   func(*testing.T, *bootFixture, redfish.TaskID)
	state   redfish.TaskState
	stayOff bool
}{
	"did not start within": {
		cause: func(_ *testing.T, f *bootFixture, _ redfish.TaskID) { f.clock.expireTimeouts(f.Backend) }, state: redfish.TaskException,
	},
	"by a client": {
		cause: func(t *testing.T, f *bootFixture, task redfish.TaskID) {
			require.NoError(t, f.node0(t).CancelTask(t.Context(), task))
		},
		state: redfish.TaskCancelled,
	},
	"by ForceOff": {
		cause: func(t *testing.T, f *bootFixture, _ redfish.TaskID) { f.reset(t, redfish.ResetForceOff) },
		state: redfish.TaskCancelled, stayOff: true,
	},
	"was stopped": {
		cause: func(t *testing.T, f *bootFixture, _ redfish.TaskID) {
			f.patchVM(t, `{"spec":{"runStrategy":"Halted"}}`)
		},
		state: redfish.TaskCancelled, stayOff: true,
	},
}

func TestBootImageWhoseGuestDoesNotStartIsUndone(t *testing.T) {
	t.Parallel()
	vms := []struct {
		strategy model.RunStrategy
		on       bool
		gates    map[string]bool
	}{{model.Always, true, nil}, {model.Always, false, gatesOff}, {model.Manual, true, gatesOff}, {model.RerunOnFailure, false, nil}}
	for reason, c := range undoCauses {
		for _, vm := range tier.Size(vms[:1], vms) {
			t.Run(fmt.Sprint(reason, ", ", vm.strategy, ", on: ", vm.on), func(t *testing.T) {
				t.Parallel()
				f := startBootFixture(t, sim.Options{Gates: vm.gates})
				f.cluster.annotateVM(t, "node-0", markers.StoppedRunStrategy, string(vm.strategy))
				if vm.on {
					f.powerOn(t)
				}
				f.preventScheduling(t)
				before := f.settings(t)
				task := f.boot(t, "/b.iso", redfish.ResetForceRestart)
				installer := f.waitForNode0(t, func(m *model.Machine) bool { return awaitsImageGuest(m) && len(m.VM.Requests) == 0 })
				c.cause(t, f, task)
				f.requireOutcome(t, task, c.state, reason)

				if vm.on && !c.stayOff {
					m := f.waitForNode0(t, func(m *model.Machine) bool {
						return m.IsActive() && m.VMI.UID != installer.VMI.UID && m.VM.RunStrategy == vm.strategy
					})
					require.Equal(t, redfish.BootHdd, m.VMI.Hardware.BootSequence()[0].Source)
				} else {
					f.waitForNode0(t, isStopped)
				}
				f.requireOnlyTheCDsVolume(t)
				require.Equal(t, before, f.settings(t))
			})
		}
	}
}

// A VMI that is stopped before it runs ends as Failed. A live read, or a replica that has just started, sees only that.
func TestBootImageIsCancelledByAStopThatTheReplicaDidNotSee(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.powerOn(t)
	f.preventScheduling(t)
	f.boot(t, "/b.iso", redfish.ResetForceRestart)
	starting := f.waitForNode0(t, func(m *model.Machine) bool { return awaitsImageGuest(m) && len(m.VM.Requests) == 0 })
	for name, tc := range map[string]struct {
		strategy model.RunStrategy
		deleted  time.Time
		want     model.ActionState
	}{
		"halted":           {model.Halted, modeltest.Noon, model.ActionCancelled},
		"halted, VMI kept": {model.Halted, time.Time{}, model.ActionCancelled},
		"stop request":     {model.Manual, modeltest.Noon, model.ActionCancelled},
		"failed by itself": {model.Manual, time.Time{}, model.ActionFailed},
	} {
		m, vm, vmi := *starting, *starting.VM, *starting.VMI
		vm.RunStrategy, vmi.Phase, vmi.Deleted = tc.strategy, model.PhaseFailed, tc.deleted
		m.VM, m.VMI = &vm, &vmi
		calls := f.nextStep(t, plan.BootActionRule, &m).Calls
		require.Len(t, calls, 1, name)
		require.Contains(t, modeltest.ToJSON(t, calls[0].Operations(&m)), `\"state\":\"`+string(tc.want), name)
		require.Equal(t, tc.want == model.ActionFailed, calls[0].PendingStart.IsWaiting(), "%s: the previous guest is started again", name)
	}
}

func TestBootImageWhoseImportNeedsTheStartIsUndoneIfThatFails(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.useLocalStorage()
	f.images.handleDownload("/gone.iso", http.NotFound)
	before := f.settings(t)
	f.requireOutcome(t, f.boot(t, "/gone.iso", redfish.ResetOn), redfish.TaskException, "404")
	f.waitForNode0(t, isStopped)
	f.requireOnlyTheCDsVolume(t)
	require.Equal(t, before, f.settings(t))
	f.requireOutcome(t, f.boot(t, "/b.iso", redfish.ResetOn), redfish.TaskCompleted, "")
}

func TestCancellingDuringTheShutdownStartsTheVMFromItsDisk(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	old := f.powerOn(t)
	before := f.settings(t)
	finishShutdown := f.cluster.blockShutdown(t)
	task := f.boot(t, "/b.iso", redfish.ResetGracefulRestart)
	f.waitForNode0(t, func(m *model.Machine) bool { return !m.VMI.Deleted.IsZero() })
	_, err := f.tryBoot(t, "/a.iso", redfish.ResetForceRestart)
	require.ErrorContains(t, err, "already starting")
	require.NoError(t, f.node0(t).CancelTask(t.Context(), task))
	finishShutdown()
	f.requireBootFromDiskAfter(t, old)
	require.Equal(t, before, f.settings(t))
}

func TestUndoKeepsWhatAnotherClientHasSet(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.preventScheduling(t)
	task := f.boot(t, "/b.iso", redfish.ResetOn)
	f.waitForNode0(t, awaitsImageGuest)
	f.eject(t, "node-0")
	f.requireOutcome(t, task, redfish.TaskCancelled, "ejected")
	m := f.waitForNode0(t, isStopped)
	require.False(t, m.Medium(redfish.MediaCd).IsInserted())
	require.Equal(t, redfish.BootHdd, m.Override().Target)

	task = f.boot(t, "/b.iso", redfish.ResetOn)
	installer := f.waitForNode0(t, awaitsImageGuest)
	f.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe))
	f.requireOutcome(t, task, redfish.TaskCancelled, "Another client")
	m = f.waitForNode0(t, func(m *model.Machine) bool { return m.VMI == nil || m.VMI.UID != installer.VMI.UID })
	require.Equal(t, redfish.BootPxe, m.Override().Target)
	require.False(t, m.Medium(redfish.MediaCd).IsInserted())
}
