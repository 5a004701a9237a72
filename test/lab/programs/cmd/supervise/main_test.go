package main

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const waitTimeout = time.Minute

var fastBackoff = backoff{initial: time.Millisecond, max: 4 * time.Millisecond, resetAfter: time.Minute}

// startSupervised runs a program and returns functions to read its record and to stop it.
func startSupervised(t *testing.T, argv ...string) (record func() (pid, restarts int), stop func()) {
	t.Helper()
	file, signals, done := filepath.Join(t.TempDir(), "record"), make(chan os.Signal, 1), make(chan error, 1)
	go func() { done <- supervise(signals, fastBackoff, file, argv) }()
	record = func() (int, int) {
		var r struct{ PID, Restarts int }
		if raw, err := os.ReadFile(file); err == nil {
			_ = json.Unmarshal(raw, &r) // callers poll until the record is valid
		}
		return r.PID, r.Restarts
	}
	return record, func() {
		signals <- syscall.SIGTERM
		select {
		case err := <-done:
			require.NoError(t, err)
		case <-time.After(waitTimeout):
			require.Fail(t, "the supervisor did not stop")
		}
	}
}

func TestExitedProgramIsRestarted(t *testing.T) {
	t.Parallel()
	out := filepath.Join(t.TempDir(), "out")
	record, stop := startSupervised(t, "/bin/sh", "-c", "echo ran >> "+out)
	runs := func() int {
		text, _ := os.ReadFile(out) // there may be none yet
		return strings.Count(string(text), "ran")
	}
	require.Eventually(t, func() bool { return runs() >= 3 }, waitTimeout, time.Millisecond)
	stop()
	_, restarts := record()
	require.GreaterOrEqual(t, restarts+1, runs(), "the last run may have been stopped before writing")
}

func TestKilledProgramIsRestartedAndStopsWithSupervisor(t *testing.T) {
	t.Parallel()
	program := filepath.Join(t.TempDir(), "sleep")
	// Copy in a subprocess. If this process opened the file for writing, a parallel test's fork could inherit the
	// descriptor, and exec would fail with ETXTBSY.
	require.NoError(t, exec.CommandContext(t.Context(), "cp", "/bin/sleep", program).Run())
	record, stop := startSupervised(t, program, "1000")
	require.Eventually(t, func() bool { pid, _ := record(); return pid != 0 }, waitTimeout, time.Millisecond)
	first, _ := record()
	require.NoError(t, os.Remove(program), "as when its build is pruned")
	require.NoError(t, syscall.Kill(first, syscall.SIGKILL))
	require.Eventually(t, func() bool { pid, restarts := record(); return pid != first && restarts == 1 }, waitTimeout, time.Millisecond)
	second, _ := record()
	stop()
	require.ErrorIs(t, syscall.Kill(second, 0), syscall.ESRCH)
}
