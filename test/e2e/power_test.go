package e2e

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

func readVM(t testing.TB, client kubevirtclient.Interface, namespace, name string) *virtv1.VirtualMachine {
	t.Helper()
	vm, err := client.KubevirtV1().VirtualMachines(namespace).Get(t.Context(), name, metav1.GetOptions{})
	require.NoError(t, err)
	return vm
}

// mustReset requires that the reset returns 202 or 204.
func (s *Space) mustReset(t *testing.T, p *Product, id, resetType string) {
	t.Helper()
	resp := s.reset(t, p, id, resetType)
	require.Contains(t, []int{http.StatusNoContent, http.StatusAccepted}, resp.Status, "%s: %s", resetType, resp.Text)
}

func TestForcedResetsDoNotWaitForTheGracePeriod(t *testing.T)    { onSimulator(t, runForcedResets) }
func TestLabForcedResetsDoNotWaitForTheGracePeriod(t *testing.T) { forBothRoles(t, runForcedResets) }

// The VM's grace period is left unchanged.
func runForcedResets(t *testing.T, s *Space) {
	const grace = 3600 // seconds; longer than any test timeout
	p := s.Serve(t)
	for name, strategy := range map[string]virtv1.VirtualMachineRunStrategy{
		"always": runAlways, "manual": runManual, "rerun": virtv1.RunStrategyRerunOnFailure, "once": runOnce,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			id := s.createVM(t, name, vmSpec{strategy: strategy, grace: grace, annotations: map[string]string{guest.KeyIgnoreACPI: "true"}})
			reset := func(resetType string) {
				if strategy == runAlways && s.role == ShippedRole { // KubeVirt does all of it, so there is no task
					require.Equal(t, http.StatusNoContent, s.reset(t, p, id, resetType).Status, resetType)
					return
				}
				s.mustReset(t, p, id, resetType)
			}
			if strategy == runManual {
				require.NoError(t, s.virt.KubevirtV1().VirtualMachines(s.Name).Start(t.Context(), name, &virtv1.StartOptions{}))
			}
			before := s.waitRunning(t, name).UID
			s.waitStatus(t, p, id, "On Enabled OK")
			reset("ForceRestart")
			s.waitNextVMI(t, name, before)
			s.waitStatus(t, p, id, "On Enabled OK")
			reset("ForceOff")
			s.waitStatus(t, p, id, "Off Enabled OK")
			require.EqualValues(t, grace, *s.vm(name).Spec.Template.Spec.TerminationGracePeriodSeconds)
		})
	}
}

func TestPowerOnDuringShutdownBecomesATask(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	p.WaitPower(t, Admin, "cp2.stubborn", "On")
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp2.stubborn", "GracefulShutdown").Status)
	require.Equal(t, ShuttingDown, p.Power(t, Admin, "cp2.stubborn"))
	accepted := p.Reset(t, Admin, "cp2.stubborn", "On")
	require.Equal(t, http.StatusAccepted, accepted.Status, accepted.Text)
	monitor := accepted.Header.Get("Location")
	require.True(t, strings.HasPrefix(monitor, "/redfish/v1/TaskService/TaskMonitors/"), monitor)
	require.Equal(t, ShuttingDown, p.Power(t, Admin, "cp2.stubborn"))
	repeated := p.Reset(t, Admin, "cp2.stubborn", "On")
	require.Equal(t, http.StatusAccepted, repeated.Status)
	require.Equal(t, monitor, repeated.Header.Get("Location"), "it is the same task")
	require.Equal(t, http.StatusAccepted, p.Do(t, Admin, http.MethodGet, monitor, nil).Status)

	forced := p.Reset(t, Admin, "cp2.stubborn", "ForceRestart") // the pending start may complete before the response
	require.Contains(t, []int{http.StatusAccepted, http.StatusNoContent}, forced.Status)
	p.WaitPower(t, Admin, "cp2.stubborn", "On")
	harness.Eventually(t, func() bool {
		return p.Do(t, Admin, http.MethodGet, monitor, nil).Status == http.StatusNoContent
	}, "the task completes")
}

func TestPowerOffCancelsAPendingStart(t *testing.T) {
	t.Parallel()
	for _, off := range []string{"ForceOff", "GracefulShutdown"} {
		t.Run(off, func(t *testing.T) {
			p, cluster := Odd(t)
			p.WaitPower(t, Admin, "cp2.stubborn", "On")
			p.Reset(t, Admin, "cp2.stubborn", "GracefulShutdown")
			client := simcluster.Virt(t, cluster)
			halted := readVM(t, client, "cp2", "stubborn")
			pending := p.Reset(t, Admin, "cp2.stubborn", "On")
			require.Equal(t, http.StatusAccepted, pending.Status)
			task := strings.Replace(pending.Header.Get("Location"), "TaskMonitors", "Tasks", 1)
			require.Equal(t, "Running", p.Get(t, Admin, task)["TaskState"])
			require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp2.stubborn", off).Status)
			require.Contains(t, []string{ShuttingDown, "Off"}, p.Power(t, Admin, "cp2.stubborn"))
			require.Equal(t, "Cancelled", p.Get(t, Admin, task)["TaskState"])
			p.Reset(t, Admin, "cp2.stubborn", "ForceOff")
			p.WaitPower(t, Admin, "cp2.stubborn", "Off")
			vm := readVM(t, client, "cp2", "stubborn")
			require.Equal(t, virtv1.RunStrategyHalted, *vm.Spec.RunStrategy)
			require.Equal(t, halted.Generation, vm.Generation, "the run strategy must not have changed in between")
		})
	}
}

func TestResetToTheCurrentStateChangesNothing(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	client := simcluster.Virt(t, cluster)
	p.WaitPower(t, Admin, "cp1.node-0", "On")
	uid, generation := simcluster.VMIUID(t, client, "cp1", "node-0"), readVM(t, client, "cp1", "node-0").Generation
	for _, resetType := range []string{"On", "ForceOn"} {
		require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp1.node-0", resetType).Status)
	}
	require.Equal(t, uid, simcluster.VMIUID(t, client, "cp1", "node-0"))
	require.Equal(t, generation, readVM(t, client, "cp1", "node-0").Generation)
	before := readVM(t, client, "cp1", "node-1").ResourceVersion
	for _, resetType := range []string{"ForceOff", "GracefulShutdown"} {
		require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp1.node-1", resetType).Status)
	}
	require.Equal(t, before, readVM(t, client, "cp1", "node-1").ResourceVersion)
}

func TestTheRunStrategyStaysInItsField(t *testing.T)    { onSimulator(t, runStrategyFields) }
func TestLabTheRunStrategyStaysInItsField(t *testing.T) { forBothRoles(t, runStrategyFields) }

// A VM keeps using either spec.running or spec.runStrategy, never both.
func runStrategyFields(t *testing.T, s *Space) {
	t.Cleanup(s.watchRunFields(t))
	p := s.Serve(t)
	for name, m := range map[string]vmSpec{"old": {running: new(false)}, "new": {}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			id := s.createVM(t, name, m)
			s.waitStatus(t, p, id, "Off Enabled OK")
			for _, resetType := range []string{"On", "ForceRestart", "GracefulRestart", "ForceOff", "On", "PushPowerButton", "PowerCycle"} {
				s.resetAndWait(t, p, name, resetType)
				spec := readVM(t, s.virt, s.Name, name).Spec
				require.Equal(t, m.running != nil, spec.Running != nil, "spec.running after %s", resetType)
				require.Equal(t, m.running == nil, spec.RunStrategy != nil, "spec.runStrategy after %s", resetType)
			}
		})
	}
}

// resetAndWait waits until the system is off or has a new guest. PushPowerButton must find it on.
func (s *Space) resetAndWait(t *testing.T, p *Product, name, resetType string) {
	t.Helper()
	id := s.Name + "." + name
	before := s.vmiUID(name)
	s.mustReset(t, p, id, resetType)
	switch resetType {
	case "ForceOff", "GracefulShutdown", "PushPowerButton":
		s.waitStatus(t, p, id, "Off Enabled OK")
	default:
		s.waitNextVMI(t, name, before)
		s.waitStatus(t, p, id, "On Enabled OK")
	}
}

// watchRunFields returns a check that no VM ever had both spec.running and spec.runStrategy.
func (s *Space) watchRunFields(t *testing.T) func() {
	t.Helper()
	events, err := s.virt.KubevirtV1().VirtualMachines(s.Name).Watch(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	seen := make(chan [2]int, 1)
	go func() {
		var count [2]int
		for e := range events.ResultChan() {
			if vm, ok := e.Object.(*virtv1.VirtualMachine); ok && e.Type != watch.Deleted {
				count[0]++
				if vm.Spec.Running != nil && vm.Spec.RunStrategy != nil {
					count[1]++
				}
			}
		}
		seen <- count
	}()
	return func() {
		events.Stop()
		count := <-seen
		require.Positive(t, count[0])
		require.Zero(t, count[1], "states with both fields")
	}
}

func TestResetsPreserveTheRunStrategy(t *testing.T)    { onSimulator(t, runPreservedStrategies) }
func TestLabResetsPreserveTheRunStrategy(t *testing.T) { forBothRoles(t, runPreservedStrategies) }

// A Halted VM starts with the strategy in its annotation.
func runPreservedStrategies(t *testing.T, s *Space) {
	p := s.Serve(t)
	for name, strategy := range map[string]virtv1.VirtualMachineRunStrategy{"manual": runManual, "rerun": virtv1.RunStrategyRerunOnFailure} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			id := s.createVM(t, name, vmSpec{mutate: func(vm *virtv1.VirtualMachine) {
				vm.Annotations = map[string]string{markers.RunStrategy: string(strategy)}
			}})
			s.waitStatus(t, p, id, "Off Enabled OK")
			reset := func(resetType string) {
				s.resetAndWait(t, p, name, resetType)
				want := strategy
				isPowerOff := resetType == "ForceOff" || resetType == "GracefulShutdown"
				if isPowerOff && s.role == LegacyRole { // it cannot use the stop subresource
					want = virtv1.RunStrategyHalted
				}
				require.Equal(t, want, *readVM(t, s.virt, s.Name, name).Spec.RunStrategy, "after %s", resetType)
			}
			for range 2 { // the second start already has the strategy
				reset("On")
				s.triggerGuest(t, name, "shutdown") // the strategy keeps it off
				s.waitStatus(t, p, id, "Off Enabled OK")
			}
			for _, resetType := range []string{"On", "ForceRestart", "ForceOff", "On", "GracefulShutdown"} {
				reset(resetType)
			}
		})
	}
	t.Run("once", func(t *testing.T) {
		t.Parallel()
		id := s.createVM(t, "once", vmSpec{strategy: runOnce})
		s.waitRunning(t, "once")
		s.waitStatus(t, p, id, "On Enabled OK")
		for _, resetType := range []string{"ForceOff", "On", "ForceRestart"} {
			s.resetAndWait(t, p, "once", resetType)
		}
		require.Equal(t, runOnce, *readVM(t, s.virt, s.Name, "once").Spec.RunStrategy)
	})
}

func TestUnschedulableVMIsPoweringOnUntilForcedOff(t *testing.T)    { onSimulator(t, runUnschedulable) }
func TestLabUnschedulableVMIsPoweringOnUntilForcedOff(t *testing.T) { onLab(t, runUnschedulable) }

func runUnschedulable(t *testing.T, s *Space) {
	p := s.Serve(t)
	id := s.createVM(t, "node-0", vmSpec{mutate: unschedulable})
	s.waitStatus(t, p, id, "Off Enabled OK")
	require.Equal(t, http.StatusNoContent, s.reset(t, p, id, "On").Status)
	for start := time.Now(); time.Since(start) < 5*s.quietPeriod(); time.Sleep(50 * time.Millisecond) {
		require.Equal(t, "PoweringOn", p.Power(t, Admin, id))
	}
	p.waitOemProperty(t, id, "PrintableStatus", "ErrorUnschedulable")
	require.Regexp(t, `^.*nodes.*node affinity`, s.waitStatus(t, p, id, "PoweringOn Starting Warning"))
	require.Equal(t, http.StatusNoContent, s.reset(t, p, id, "ForceOff").Status)
	s.waitStatus(t, p, id, "Off Enabled OK")
	s.waitStopped(t, "node-0")
}

func TestCrashLoopingVMIsStartingWithAWarning(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp2.crashing", "On").Status)
	p.waitOemProperty(t, "cp2.crashing", "PrintableStatus", "CrashLoopBackOff")
	system := p.Get(t, Admin, "/redfish/v1/Systems/cp2.crashing")
	require.Equal(t, "PoweringOn", system["PowerState"])
	require.Equal(t, "Warning", system["Status"].(map[string]any)["Health"])
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp2.crashing", "ForceOff").Status)
	p.WaitPower(t, Admin, "cp2.crashing", "Off")
}

func TestReadsShowWritesDespiteLaggingWatches(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	p.WaitPower(t, Admin, "cp1.node-0", "On")
	cluster.Faults().Add(sim.Rule{Verb: "watch", WatchLag: 300 * time.Millisecond})
	const id = "cp1.node-1"
	for range tier.Size(3, 50) {
		for _, step := range []struct{ reset, during, after string }{{"On", "PoweringOn", "On"}, {"ForceOff", ShuttingDown, "Off"}} {
			require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, id, step.reset).Status)
			poll.Until(t, func() bool {
				state := p.Power(t, Admin, id)
				require.Contains(t, []string{step.during, step.after}, state)
				return state == step.after
			}, harness.Timeout, 10*time.Millisecond)
		}
	}
}

// A reset must not be decided on cached state that the previous reset invalidated.
func TestConsecutiveResetsWorkDespiteLaggingWatches(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	p.WaitPower(t, Admin, "cp1.node-0", "On")
	client := simcluster.Virt(t, cluster)
	cluster.Faults().Add(sim.Rule{Verb: "watch", WatchLag: 5 * time.Second})
	for id, resets := range map[string][2]string{"node-0": {"ForceOff", "On"}, "node-1": {"On", "ForceOff"}} {
		t.Run(resets[0]+" "+resets[1], func(t *testing.T) {
			t.Parallel()
			before := p.Power(t, Admin, "cp1."+id)
			for _, resetType := range resets {
				require.Contains(t, []int{http.StatusNoContent, http.StatusAccepted}, p.Reset(t, Admin, "cp1."+id, resetType).Status, resetType)
				require.NotEqual(t, before, p.Power(t, Admin, "cp1."+id), "after %s", resetType)
				before = p.Power(t, Admin, "cp1."+id)
			}
			wantOn := map[string]bool{"On": true, "ForceOff": false}[resets[1]]
			harness.Eventually(t, func() bool {
				vm := readVM(t, client, "cp1", id)
				return vm.Status.Ready == wantOn && vm.Status.Created == wantOn
			}, "the last reset wins")
			harness.Eventually(t, func() bool { return (p.Power(t, Admin, "cp1."+id) == "On") == wantOn })
		})
	}
}

func TestResetWithALostResponseIsNotAssumedToHaveFailed(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	p.WaitPower(t, Admin, "cp1.node-0", "On")
	cluster.Faults().Add(sim.Rule{Verb: "watch", WatchLag: 5 * time.Second})
	cluster.Faults().Add(sim.Rule{Resource: "virtualmachines/start", Verb: "update", DropAnswer: true, Times: 1})
	require.Equal(t, http.StatusServiceUnavailable, p.Reset(t, Admin, "cp1.node-1", "On").Status)
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp1.node-1", "ForceOff").Status)
	client := simcluster.Virt(t, cluster)
	harness.Eventually(t, func() bool {
		vm := readVM(t, client, "cp1", "node-1")
		return *vm.Spec.RunStrategy == virtv1.RunStrategyHalted && !vm.Status.Created
	})
}

func TestInvalidResetTypesAreRejected(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	client := simcluster.Virt(t, cluster)
	before := readVM(t, client, "cp1", "node-1").ResourceVersion
	const target = "/redfish/v1/Systems/cp1.node-1/Actions/ComputerSystem.Reset"
	for name, body := range map[string]any{
		"unknown": map[string]any{"ResetType": "SoftReset"}, "wrong case": map[string]any{"ResetType": "on"},
		"wrong type": map[string]any{"ResetType": 7}, "missing": map[string]any{}, "no body": nil, "Nmi": map[string]any{"ResetType": "Nmi"},
	} {
		resp := p.Do(t, Admin, http.MethodPost, target, body)
		require.Equal(t, http.StatusBadRequest, resp.Status, name)
		require.Contains(t, resp.Text, "ResetType", name)
	}
	require.Equal(t, before, readVM(t, client, "cp1", "node-1").ResourceVersion)
}
