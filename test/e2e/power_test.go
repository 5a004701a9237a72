package e2e

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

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

// The VM's grace period is left unchanged.
func TestForceOffDoesNotWaitForTheGracePeriod(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	client := simcluster.Virt(t, cluster)
	for _, resetType := range []string{"ForceRestart", "ForceOff"} {
		p.WaitPower(t, Admin, "cp2.stubborn", "On")
		before := simcluster.VMIUID(t, client, "cp2", "stubborn")
		require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp2.stubborn", resetType).Status)
		if resetType == "ForceOff" {
			p.WaitPower(t, Admin, "cp2.stubborn", "Off")
		} else {
			harness.Eventually(t, func() bool {
				vmi, err := client.KubevirtV1().VirtualMachineInstances("cp2").Get(t.Context(), "stubborn", metav1.GetOptions{})
				return err == nil && vmi.UID != before
			})
		}
	}
	require.EqualValues(t, 3600, *readVM(t, client, "cp2", "stubborn").Spec.Template.Spec.TerminationGracePeriodSeconds)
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
			pending := p.Reset(t, Admin, "cp2.stubborn", "On")
			require.Equal(t, http.StatusAccepted, pending.Status)
			require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp2.stubborn", off).Status)
			require.Contains(t, []string{ShuttingDown, "Off"}, p.Power(t, Admin, "cp2.stubborn"))
			task := p.Get(t, Admin, strings.Replace(pending.Header.Get("Location"), "TaskMonitors", "Tasks", 1))
			require.Equal(t, "Cancelled", task["TaskState"])
			p.Reset(t, Admin, "cp2.stubborn", "ForceOff")
			p.WaitPower(t, Admin, "cp2.stubborn", "Off")
			require.Equal(t, virtv1.RunStrategyHalted, *readVM(t, simcluster.Virt(t, cluster), "cp2", "stubborn").Spec.RunStrategy)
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

// A VM keeps using either spec.running or spec.runStrategy, never both.
func TestTheRunStrategyStaysInItsField(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	client := simcluster.Virt(t, cluster)
	for _, c := range []struct{ id, namespace, name string }{{"cp2.bare", "cp2", "bare"}, {"cp1.node-1", "cp1", "node-1"}} {
		legacy := readVM(t, client, c.namespace, c.name).Spec.Running != nil
		for _, step := range []struct{ resetType, state string }{
			{"On", "On"}, {"ForceRestart", "On"}, {"GracefulRestart", "On"}, {"ForceOff", "Off"}, {"On", "On"}, {"PushPowerButton", "Off"}, {"PowerCycle", "On"},
		} {
			resp := p.Reset(t, Admin, c.id, step.resetType)
			require.Contains(t, []int{http.StatusNoContent, http.StatusAccepted}, resp.Status, resp.Text)
			p.WaitPower(t, Admin, c.id, step.state)
			vm := readVM(t, client, c.namespace, c.name)
			require.Equal(t, legacy, vm.Spec.Running != nil)
			require.NotEqual(t, legacy, vm.Spec.RunStrategy != nil)
		}
	}
}

// A Halted VM starts with the strategy in its annotation.
func TestResetsPreserveTheRunStrategy(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	client := simcluster.Virt(t, cluster)
	p.Stop()
	wanted := map[string]virtv1.VirtualMachineRunStrategy{"node-1": virtv1.RunStrategyManual, "node-2": virtv1.RunStrategyRerunOnFailure}
	for name, strategy := range wanted {
		patch := fmt.Sprintf(`{"metadata":{"annotations":{"kubevirt-redfish.io/run-strategy":%q}}}`, strategy)
		_, err := client.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	p = Start(t, Config{Cluster: cluster.RESTConfig(), Chassis: Chassis(), Users: p.users}) // a new server is sure to see the annotations
	for name, strategy := range wanted {
		for _, step := range []struct{ resetType, state string }{{"On", "On"}, {"ForceRestart", "On"}, {"ForceOff", "Off"}, {"On", "On"}, {"GracefulShutdown", "Off"}} {
			resp := p.Reset(t, Admin, "cp1."+name, step.resetType)
			require.Contains(t, []int{http.StatusNoContent, http.StatusAccepted}, resp.Status, "%s: %s", step.resetType, resp.Text)
			p.WaitPower(t, Admin, "cp1."+name, step.state)
			require.Equal(t, strategy, *readVM(t, client, "cp1", name).Spec.RunStrategy)
		}
	}
	p.WaitPower(t, Admin, "cp2.once", "On")
	for _, step := range []struct{ resetType, state string }{{"ForceOff", "Off"}, {"On", "On"}, {"ForceRestart", "On"}} {
		resp := p.Reset(t, Admin, "cp2.once", step.resetType)
		require.Less(t, resp.Status, 300, resp.Text)
		p.WaitPower(t, Admin, "cp2.once", step.state)
	}
	require.Equal(t, virtv1.RunStrategyOnce, *readVM(t, client, "cp2", "once").Spec.RunStrategy)
}

func TestUnschedulableVMIsStartingWithAReason(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	p.waitOemProperty(t, "cp2.homeless", "PrintableStatus", "ErrorUnschedulable")
	system := p.Get(t, Admin, "/redfish/v1/Systems/cp2.homeless")
	require.Equal(t, "PoweringOn", system["PowerState"])
	status := system["Status"].(map[string]any)
	require.Equal(t, "Starting", status["State"])
	require.Equal(t, "Warning", status["Health"])
	require.Contains(t, status["Conditions"].([]any)[0].(map[string]any)["Message"], "nodes")
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp2.homeless", "ForceOff").Status)
	p.WaitPower(t, Admin, "cp2.homeless", "Off")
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
