package informer

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestCacheIsStaleWhileItsWatchIsDown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var stale, everStale atomic.Bool
		s := &staleness{now: time.Now, report: func(since time.Time) {
			stale.Store(!since.IsZero())
			everStale.CompareAndSwap(false, !since.IsZero())
		}}
		sleep := func(d time.Duration) { time.Sleep(d); synctest.Wait() }
		s.closed()
		sleep(time.Second)
		s.opened()
		sleep(time.Minute)
		require.False(t, everStale.Load(), "a renewal is no outage")

		for range 10 { // the server accepts the watch and ends it, as with an expired resourceVersion
			s.closed()
			sleep(500 * time.Millisecond)
			s.opened()
			sleep(time.Millisecond)
		}
		require.True(t, stale.Load())
		sleep(settleTime)
		require.False(t, stale.Load())

		s.closed()
		s.stop()
		sleep(time.Minute)
		require.False(t, stale.Load(), "the namespace is no longer watched")
	})
}
