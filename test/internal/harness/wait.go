package harness

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// Timeout limits a wait for something that must happen. Only a failure reaches it.
const Timeout = poll.Timeout

const (
	minInterval = 5 * time.Millisecond
	maxInterval = 250 * time.Millisecond
)

// Eventually waits for a condition, which may contain assertions. It checks less often as time passes, so that a short wait
// ends promptly and a long one leaves the CPU to the other tests. A state that passes by itself needs a watch instead.
func Eventually(t testing.TB, condition func() bool, msgAndArgs ...any) {
	t.Helper()
	EventuallyWithin(t, Timeout, condition, msgAndArgs...)
}

// EventuallyWithin is [Eventually] for what takes minutes even on an idle machine.
func EventuallyWithin(t testing.TB, timeout time.Duration, condition func() bool, msgAndArgs ...any) {
	t.Helper()
	start := time.Now()
	poll.Until(t, func() bool {
		if condition() {
			return true
		}
		time.Sleep(min(time.Since(start)/4, maxInterval))
		return false
	}, timeout, minInterval, msgAndArgs...)
}

// Consistently requires a condition to hold for the whole duration.
func Consistently(t testing.TB, duration time.Duration, condition func() bool, msgAndArgs ...any) {
	t.Helper()
	interval := min(duration/15, 200*time.Millisecond)
	for end := time.Now().Add(duration); ; time.Sleep(interval) {
		require.True(t, condition(), msgAndArgs...)
		if time.Until(end) < interval {
			return
		}
	}
}
