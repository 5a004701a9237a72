package sim_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	testingclock "k8s.io/utils/clock/testing"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

func TestFailingStartsBackOff(t *testing.T) {
	clock := testingclock.NewFakeClock(time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC))
	c := startCluster(t, sim.Options{Delays: &sim.Delays{BackOff: time.Minute}, Clock: clock})
	createNamespace(t, c, "cp1")
	createVM(t, c, newVM("m", "Always", withAnnotation(guest.KeyStartFail, "true")))
	p := &vmFixture{cluster: c, name: "m"}
	failed := func(times int) bool {
		f := p.currentVM(t).Status.StartFailure
		return f != nil && f.ConsecutiveFailCount >= times
	}
	waitFor(t, func() bool {
		if !failed(2) {
			clock.Step(time.Second)
		}
		return failed(2) && p.status(t) == kubevirtv1.VirtualMachineStatusCrashLoopBackOff
	})
	require.Greater(t, p.currentVM(t).Status.StartFailure.RetryAfterTimestamp.Sub(clock.Now()), 2*time.Minute, "the second backoff is about four times the base")
	code, _ := p.callSubresource(t, "stop")
	require.Equal(t, 202, code)
	waitFor(t, func() bool {
		clock.Step(time.Second)
		vm := p.currentVM(t)
		return vm.Status.StartFailure == nil && vm.Status.PrintableStatus == kubevirtv1.VirtualMachineStatusStopped
	})
}

func TestNodeFailureLeavesVMIRunningAndNotReady(t *testing.T) {
	p := startWithVM(t, noDelays(), "Always")
	p.waitRunning(t)
	node := p.vmi(t).Status.NodeName
	down := func(value string) {
		_, err := p.kube.CoreV1().Nodes().Patch(t.Context(), node, types.MergePatchType,
			[]byte(`{"metadata":{"annotations":{"`+guest.KeyNodeDown+`":`+value+`}}}`), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	down(`"true"`)
	waitFor(t, func() bool { s, _ := p.condition(t, "Ready"); return s == corev1.ConditionFalse })
	require.Equal(t, kubevirtv1.Running, p.vmi(t).Status.Phase)
	code, _ := p.callSubresource(t, "stop 0")
	require.Equal(t, 202, code)
	waitFor(t, func() bool { return p.status(t) == kubevirtv1.VirtualMachineStatusStopping })
	require.Equal(t, vmiTerminating, p.outcome(t), "a failed node cannot stop the VMI")
	down("null")
	waitFor(t, func() bool { return p.outcome(t) == vmiNone })
}

func TestDeletingAFleetsVMDeletesItsVMIAndDisks(t *testing.T) {
	c := startCluster(t, sim.Options{Fleet: sim.DefaultFleet()})
	p := &vmFixture{cluster: c, name: "node-0"}
	p.annotate(t, guest.KeyIgnoreACPI, "true") // the VM stays Terminating until the test has seen it
	require.NoError(t, c.virt.KubevirtV1().VirtualMachines("cp1").Delete(t.Context(), "node-0", metav1.DeleteOptions{}))
	waitFor(t, func() bool { return p.status(t) == kubevirtv1.VirtualMachineStatusTerminating })
	p.annotate(t, guest.KeyDo, "shutdown")
	waitFor(t, func() bool {
		_, err := c.virt.KubevirtV1().VirtualMachines("cp1").Get(t.Context(), "node-0", metav1.GetOptions{})
		return apierrors.IsNotFound(err)
	})
	require.Nil(t, p.vmi(t))
	waitFor(t, func() bool {
		_, err := c.kube.CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), "node-0-root", metav1.GetOptions{})
		return apierrors.IsNotFound(err)
	})
	_, err := c.kube.CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), "node-1-root", metav1.GetOptions{})
	require.NoError(t, err, "other VMs keep their PVCs")
}
