package preflight

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestFsyncStopsAtSizeOrDurationAndCleansUp(t *testing.T) {
	for tick, want := range map[time.Duration]Latency{time.Millisecond: {10, 1, 1, 1, 500}, 10 * time.Millisecond: {5, 10, 10, 10, 50}} {
		o, now := FsyncOptions{Dir: t.TempDir(), BlockSize: 100, Size: 1050, Duration: 100 * time.Millisecond}, time.Time{}
		got, err := Fsync(t.Context(), o, func() time.Time { now = now.Add(tick); return now })
		require.NoError(t, err)
		require.Equal(t, want, got)
		require.Equal(t, tick == time.Millisecond, got.IsFast())
		require.NoError(t, os.Remove(o.Dir), "the directory must be empty")
	}
}

func TestPercentilesAreNearestRanks(t *testing.T) {
	var samples []time.Duration
	for i := range time.Duration(1000) {
		samples = append(samples, time.Second-i*time.Millisecond)
	}
	require.Equal(t, Latency{1000, 500, 990, 999, 1000}, summarize(samples, time.Second))
}

func TestRepeatKeepsFastStorageBusyAndReportsTheSlowestRound(t *testing.T) {
	// A round of one write reads the clock three times, and the loop once. The second round takes 20 ms per reading.
	clock, readings := time.Unix(0, 0), 0
	now := func() time.Time {
		step := time.Millisecond
		if readings++; readings > 5 && readings <= 8 {
			step = 20 * time.Millisecond
		}
		clock = clock.Add(step)
		return clock
	}
	latency, err := Fsync(t.Context(), FsyncOptions{Dir: t.TempDir(), BlockSize: 10, Size: 10, Duration: 80 * time.Millisecond, Repeat: true}, now)
	require.NoError(t, err)
	require.InDelta(t, 20, latency.P99, 0)
	require.GreaterOrEqual(t, clock.Sub(time.Unix(0, 0)), 80*time.Millisecond)
}
