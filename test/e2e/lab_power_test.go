package e2e

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// mustReset requires that the reset returns 202 or 204.
func (s *Space) mustReset(t *testing.T, p *Product, id, resetType string) {
	t.Helper()
	resp := s.reset(t, p, id, resetType)
	require.Contains(t, []int{http.StatusNoContent, http.StatusAccepted}, resp.Status, "%s: %s", resetType, resp.Text)
}

func TestLabSpecRunningAndRunStrategyAreNeverMixed(t *testing.T) {
	forBothRoles(t, func(t *testing.T, s *Space) {
		t.Cleanup(s.watchRunFields(t))
		p := s.Serve(t)
		for name, m := range map[string]vmSpec{"old": {running: new(true)}, "new": {strategy: runAlways}} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				id := s.createVM(t, name, m)
				s.waitRunning(t, name)
				s.waitStatus(t, p, id, "On Enabled OK")
				s.mustReset(t, p, id, "ForceOff")
				s.waitStatus(t, p, id, "Off Enabled OK")
				s.mustReset(t, p, id, "On")
				s.waitStatus(t, p, id, "On Enabled OK")
				for _, resetType := range []string{"ForceRestart", "GracefulRestart"} {
					before := s.vmiUID(name)
					s.mustReset(t, p, id, resetType)
					harness.Eventually(t, func() bool { return s.vmiUID(name) != before && s.vmiUID(name) != "" }, resetType+" creates a new VMI")
					s.waitRunning(t, name)
					s.waitStatus(t, p, id, "On Enabled OK")
				}
				require.Equal(t, m.running != nil, s.vm(name).Spec.Running != nil, "the VM must keep its field")
			})
		}
	})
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

// The VM's grace period is left unchanged.
func TestLabForcedResetsDoNotWaitForTheGracePeriod(t *testing.T) {
	const grace = 3600 // seconds; longer than any test timeout
	forBothRoles(t, func(t *testing.T, s *Space) {
		p := s.Serve(t)
		for _, strategy := range []virtv1.VirtualMachineRunStrategy{runAlways, runManual, virtv1.RunStrategyRerunOnFailure, runOnce} {
			name := map[virtv1.VirtualMachineRunStrategy]string{runAlways: "always", runManual: "manual", runOnce: "once"}[strategy]
			if name == "" {
				name = "rerun"
			}
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				id := s.createVM(t, name, vmSpec{strategy: strategy, grace: grace, annotations: map[string]string{guest.KeyIgnoreACPI: "true"}})
				if strategy == runManual {
					require.NoError(t, s.virt.KubevirtV1().VirtualMachines(s.Name).Start(t.Context(), name, &virtv1.StartOptions{}))
				}
				s.waitRunning(t, name)
				s.waitStatus(t, p, id, "On Enabled OK")
				before := s.vmiUID(name)
				s.mustReset(t, p, id, "ForceRestart")
				harness.Eventually(t, func() bool {
					vmi := s.vmi(name)
					return vmi != nil && vmi.UID != before && vmi.Status.Phase == virtv1.Running
				}, "a new VMI runs")
				s.waitRunning(t, name)
				s.waitStatus(t, p, id, "On Enabled OK")
				s.mustReset(t, p, id, "ForceOff")
				s.waitStatus(t, p, id, "Off Enabled OK")
				require.EqualValues(t, grace, *s.vm(name).Spec.Template.Spec.TerminationGracePeriodSeconds)
			})
		}
	})
}

// Repeating the power-on must not lose it.
func TestLabPowerOnDuringShutdownCompletes(t *testing.T) {
	forBothRoles(t, func(t *testing.T, s *Space) {
		p := s.Serve(t)
		for _, resetType := range []string{"ForceOff", "GracefulShutdown"} {
			name := map[string]string{"ForceOff": "forced", "GracefulShutdown": "graceful"}[resetType]
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				id := s.createVM(t, name, acpiIgnoringVM(runAlways))
				s.waitRunning(t, name)
				s.waitStatus(t, p, id, "On Enabled OK")
				before := s.vmiUID(name)
				s.mustReset(t, p, id, resetType)
				for range 4 {
					s.mustReset(t, p, id, "On")
					require.Contains(t, []string{ShuttingDown, "PoweringOn", "On"}, p.Power(t, Admin, id))
					time.Sleep(2 * time.Second)
				}
				harness.Eventually(t, func() bool { return s.vmiUID(name) != "" && s.vmiUID(name) != before }, "a new VMI runs")
				s.waitRunning(t, name)
				s.waitStatus(t, p, id, "On Enabled OK")
			})
		}
	})
}

// A GET makes no API request, except to confirm Off. A reset makes its live reads and at most one write.
func TestLabAPIRequestCounts(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	var log callLog
	s.Account.Wrap(log.wrap)
	p := s.Serve(t)
	id := s.createVM(t, "node-0", vmSpec{})
	s.waitStatus(t, p, id, "Off Enabled OK")
	resets := func(want int, resetTypes ...string) {
		t.Helper()
		for _, resetType := range resetTypes {
			requireOnlyConfirmations(t, log.take(), "node-0")
			require.Equal(t, http.StatusNoContent, s.reset(t, p, id, resetType).Status)
			calls := log.take()
			require.Len(t, withoutLateRead(withoutRetries(calls)), liveReads+want, "%s: %v", resetType, calls)
		}
	}
	harness.Eventually(t, func() bool {
		return s.vm("node-0").Spec.Template.Spec.Domain.Firmware != nil
	}, "virt-controller has defaulted the spec")
	unchanged := func(resetTypes ...string) {
		t.Helper()
		vm, uid := s.vm("node-0"), s.vmiUID("node-0")
		resets(0, resetTypes...)
		time.Sleep(time.Second) // catch late writes
		now := s.vm("node-0")
		require.Equal(t, vm.Spec, now.Spec)
		require.Equal(t, vm.Annotations[markers.PowerOn], now.Annotations[markers.PowerOn])
		require.Equal(t, uid, s.vmiUID("node-0"))
	}
	unchanged("ForceOff", "GracefulShutdown")
	require.Greater(t, readAll(t, p), 50)
	resets(1, "On")
	s.waitRunning(t, "node-0")
	s.waitStatus(t, p, id, "On Enabled OK")
	unchanged("On", "ForceOn", "Resume")
	for _, resetType := range []string{"Pause", "Resume", "ForceRestart", "GracefulRestart"} {
		resets(1, resetType)
		if resetType != "Pause" {
			s.waitStatus(t, p, id, "On Enabled OK")
			s.waitRunning(t, "node-0")
		}
	}
	resets(1, "ForceOff")
	s.waitStatus(t, p, id, "Off Enabled OK")
}

func TestLabStartUsesTheAnnotatedRunStrategy(t *testing.T) {
	forBothRoles(t, func(t *testing.T, s *Space) {
		p := s.Serve(t)
		for name, strategy := range map[string]virtv1.VirtualMachineRunStrategy{"manual": runManual, "rerun": virtv1.RunStrategyRerunOnFailure} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				id := s.createVM(t, name, vmSpec{mutate: func(vm *virtv1.VirtualMachine) {
					vm.Annotations = map[string]string{markers.RunStrategy: string(strategy)}
				}})
				s.waitStatus(t, p, id, "Off Enabled OK")
				for range 2 { // the second start already has the strategy
					s.mustReset(t, p, id, "On")
					s.waitRunning(t, name)
					s.waitStatus(t, p, id, "On Enabled OK")
					require.Equal(t, strategy, *s.vm(name).Spec.RunStrategy)
					s.triggerGuest(t, name, "shutdown") // the strategy keeps it off
					s.waitStatus(t, p, id, "Off Enabled OK")
				}
			})
		}
	})
}
