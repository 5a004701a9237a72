// Package poll waits for conditions in tests.
package poll

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Until checks condition every interval and fails the test if it is still false after timeout. Unlike
// require.Eventually it calls condition on the caller's goroutine, so a failed assertion in it ends the test at once.
func Until(t testing.TB, condition func() bool, timeout, interval time.Duration, msgAndArgs ...any) {
	t.Helper()
	for deadline := time.Now().Add(timeout); !condition(); time.Sleep(interval) {
		if time.Now().After(deadline) {
			require.FailNow(t, "condition not met within "+timeout.String(), msgAndArgs...)
		}
	}
}
