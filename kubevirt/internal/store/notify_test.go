package store

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

func TestAwaitSeesEveryChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStore([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, modeltest.VM("cp1", "a", 1))
		k := model.Key{Namespace: "cp1", Name: "a"}
		atLeast := func(version uint64) func(*model.Machine) bool {
			return func(m *model.Machine) bool { return m != nil && m.VM.ResourceVersion >= version }
		}
		require.True(t, s.Await(t.Context(), k, atLeast(1)), "the condition already holds")

		var waiting sync.WaitGroup
		for i := range uint64(50) {
			waiting.Go(func() {
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				defer cancel()
				require.True(t, s.Await(ctx, k, atLeast(2+i)))
			})
		}
		for i := range uint64(60) {
			if i%7 == 0 {
				synctest.Wait() // let some of them block first
			}
			s.SetVM(k, modeltest.VM("cp1", "a", 2+i))
			s.SetVM(model.Key{Namespace: "cp1", Name: "b"}, modeltest.VM("cp1", "b", 100+i))
		}
		waiting.Wait()
		require.Empty(t, s.waiters, "no waiter leaks")
	})
}

func TestAwaitEndsWithItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStore(nil)
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
		defer cancel()
		start := time.Now()
		require.False(t, s.Await(ctx, model.Key{Namespace: "cp1", Name: "a"}, func(m *model.Machine) bool { return m != nil }))
		require.Equal(t, 2*time.Second, time.Since(start))
		require.Empty(t, s.waiters)
	})
}

func TestAwaitLosesNoWakeUp(t *testing.T) {
	// The change arrives between the check of the condition and the wait.
	s := newStore([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}})
	k := model.Key{Namespace: "cp1", Name: "a"}
	checks := 0
	require.True(t, s.Await(t.Context(), k, func(m *model.Machine) bool {
		if checks++; checks == 1 {
			s.SetVM(k, modeltest.VM("cp1", "a", 1))
			return false
		}
		return m != nil
	}))
	require.Equal(t, 2, checks)
}

func TestAwaitChecksAgainWhenItsContextEnds(t *testing.T) {
	for range 50 {
		s := newStore([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}})
		k := model.Key{Namespace: "cp1", Name: "a"}
		ctx, cancel := context.WithCancel(t.Context())
		require.True(t, s.Await(ctx, k, func(m *model.Machine) bool {
			if ctx.Err() != nil {
				return m != nil
			}
			s.SetVM(k, modeltest.VM("cp1", "a", 1))
			cancel()
			return false
		}))
	}
}
