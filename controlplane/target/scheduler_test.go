package target

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// schedule makes the control planes due in order, and runs a scheduler for the duration. Call it inside synctest.
func schedule(t *testing.T, duration time.Duration, planes []client.ObjectKey, poller reconcile.Func) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), duration)
	defer cancel()
	s := newScheduler(poller, slog.New(slog.DiscardHandler))
	for _, plane := range planes {
		_, err := s.Reconcile(ctx, reconcile.Request{NamespacedName: plane})
		require.NoError(t, err)
	}
	require.NoError(t, s.Start(ctx))
}

// timeOut is the poll of a silent target.
func timeOut(ctx context.Context) (reconcile.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	<-ctx.Done()
	return reconcile.Result{RequeueAfter: 10 * time.Second}, nil
}

func silentPlanes(namespaces int) (planes []client.ObjectKey) {
	for n := range 300 {
		planes = append(planes, client.ObjectKey{Namespace: fmt.Sprint("silent-", n%namespaces), Name: fmt.Sprint("cp-", n)})
	}
	return planes
}

func TestSilentTargetsDelayNoOtherNamespace(t *testing.T) {
	for _, namespaces := range []int{1, 300} {
		synctest.Test(t, func(t *testing.T) {
			start := time.Now()
			polled := make(chan time.Duration, 100)
			schedule(t, 35*time.Second, append(silentPlanes(namespaces), prod), func(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
				if request.NamespacedName != prod {
					return timeOut(ctx)
				}
				polled <- time.Since(start)
				return reconcile.Result{RequeueAfter: 10 * time.Second}, nil
			})
			require.Len(t, polled, 4)
			for n := range 4 {
				require.Equal(t, time.Duration(n)*10*time.Second, <-polled)
			}
		})
	}
}

func TestPollsOfOneNamespaceAreLimitedAndTakeTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var polled sync.Map
		var running atomic.Int32
		var exceeded atomic.Bool
		planes := silentPlanes(1)
		schedule(t, 100*time.Second, planes, func(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
			if ctx.Err() == nil {
				polled.Store(request.NamespacedName, true)
			}
			if running.Add(1) > pollsPerNamespace {
				exceeded.Store(true)
			}
			defer running.Add(-1)
			return timeOut(ctx)
		})
		require.False(t, exceeded.Load())
		for _, plane := range planes {
			_, found := polled.Load(plane)
			require.True(t, found, plane)
		}
	})
}

func TestFailedPollIsRetriedUntilNoTargetIsLeft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var calls atomic.Int32
		schedule(t, time.Hour, []client.ObjectKey{prod}, func(context.Context, reconcile.Request) (reconcile.Result, error) {
			switch calls.Add(1) {
			case 1:
				return reconcile.Result{}, errors.New("unavailable")
			case 2:
				panic("bug")
			default:
				return reconcile.Result{}, nil
			}
		})
		require.EqualValues(t, 3, calls.Load())
	})
}
