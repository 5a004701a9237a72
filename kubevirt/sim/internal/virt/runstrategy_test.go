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

// meddler is a clock that calls somebody else in once, when it is asked for the time.
type meddler struct {
	clock.WithTicker
	meddle atomic.Pointer[func()]
}

func (m *meddler) Now() time.Time {
	if f := m.meddle.Swap(nil); f != nil {
		(*f)()
	}
	return m.WithTicker.Now()
}

func TestAStrategyThatChangesWhileTheControllerWritesIsNotMissed(t *testing.T) {
	c := &meddler{WithTicker: testingclock.NewFakeClock(time.Unix(1_800_000_000, 0))}
	v := New(Options{Store: store.New(c), Clock: c, Log: slog.New(slog.DiscardHandler), Jitter: func(time.Duration) time.Duration { return 0 }})
	v.put(t, kubevirtv1.RunStrategyHalted, "", func(vm *vmObject, _ *vmiObject) {
		vm.Finalizers = []string{kubevirtv1.VirtualMachineControllerFinalizer}
		vm.Status.RunStrategy = kubevirtv1.RunStrategyHalted
	})
	meddle := func() { // while the status is being made, as it has no Ready condition yet
		_, err := change(v.Store, resource.VirtualMachines, testKey, spec, func(vm *vmObject) error {
			vm.Spec.RunStrategy = new(kubevirtv1.RunStrategyRerunOnFailure)
			return nil
		})
		require.NoError(t, err)
	}
	v.queue.ShutDown() // its goroutine asks for the time, too
	c.meddle.Store(&meddle)
	require.NoError(t, v.reconcileVM(testKey))
	require.Nil(t, c.meddle.Load())
	require.NoError(t, v.reconcileVM(testKey))
	vmi, err := v.vmi(testKey)
	require.NoError(t, err)
	require.NotNil(t, vmi, "a VM that comes to RerunOnFailure from Halted starts")
}
