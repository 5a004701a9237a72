package virt

import (
	"log/slog"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/utils/clock"
	testingclock "k8s.io/utils/clock/testing"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// hookClock runs a hook on the next call to Now.
type hookClock struct {
	clock.WithTicker
	hook atomic.Pointer[func()]
}

func (c *hookClock) Now() time.Time {
	if f := c.hook.Swap(nil); f != nil {
		(*f)()
	}
	return c.WithTicker.Now()
}

func TestRunStrategyChangeDuringStatusUpdateIsNotMissed(t *testing.T) {
	c := &hookClock{WithTicker: testingclock.NewFakeClock(time.Unix(1_800_000_000, 0))}
	v := New(Options{Store: store.New(c), Clock: c, Log: slog.New(slog.DiscardHandler), Jitter: func(time.Duration) time.Duration { return 0 }})
	v.storeVM(t, kubevirtv1.RunStrategyHalted, "", func(vm *vmObject, _ *vmiObject) {
		vm.Finalizers = []string{kubevirtv1.VirtualMachineControllerFinalizer}
		vm.Status.RunStrategy = kubevirtv1.RunStrategyHalted
	})
	changeStrategy := func() { // runs while the status update timestamps the new Ready condition
		_, err := update(v.Store, resource.VirtualMachines, testKey, spec, func(vm *vmObject) error {
			vm.Spec.RunStrategy = new(kubevirtv1.RunStrategyRerunOnFailure)
			return nil
		})
		require.NoError(t, err)
	}
	v.queue.ShutDown() // its goroutine also calls Now
	c.hook.Store(&changeStrategy)
	require.NoError(t, v.reconcileVM(testKey))
	require.Nil(t, c.hook.Load())
	require.NoError(t, v.reconcileVM(testKey))
	vmi, err := v.vmi(testKey)
	require.NoError(t, err)
	require.NotNil(t, vmi, "switching from Halted to RerunOnFailure must start the VM")
}
