package harness

import (
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Process is a running program.
type Process struct {
	// Log is its standard error, Out its standard output.
	Log, Out *Log
	command  *exec.Cmd
	exited   chan struct{}
}

// maxLogShown is how many bytes from the end of a process's log a failed test prints.
const maxLogShown = 64 << 10

// Start starts a [Shell.Command], and collects the output that it does not redirect. It is killed when the test ends.
func Start(t testing.TB, command *exec.Cmd) *Process {
	t.Helper()
	p := &Process{Log: &Log{}, Out: &Log{}, command: command, exited: make(chan struct{})}
	if command.Stdout == nil {
		command.Stdout = p.Out
	}
	if command.Stderr == nil {
		command.Stderr = p.Log
	}
	require.NoError(t, command.Start())
	go func() { defer close(p.exited); _ = command.Wait() }()
	t.Cleanup(func() {
		p.Kill()
		log := p.Log.String()
		if strings.Contains(log, "WARNING: DATA RACE") {
			t.Error("the program has a data race")
		}
		if t.Failed() && log != "" {
			t.Logf("standard error of %v:\n%s", command.Args, log[max(0, len(log)-maxLogShown):])
		}
	})
	return p
}

// PID returns the process ID.
func (p *Process) PID() int { return p.command.Process.Pid }

// Text returns the standard output so far, followed by the standard error.
func (p *Process) Text() string { return p.Out.String() + p.Log.String() }

// Kill sends SIGKILL and waits for the exit.
func (p *Process) Kill() {
	_ = p.command.Process.Kill()
	<-p.exited
}

// Signal sends a signal without waiting for the exit.
func (p *Process) Signal(signal os.Signal) error { return p.command.Process.Signal(signal) }

// Terminate sends SIGTERM and returns the exit code.
func (p *Process) Terminate(t testing.TB) int {
	t.Helper()
	require.NoError(t, p.Signal(syscall.SIGTERM))
	return p.Exit(t)
}

// HasExited does not wait.
func (p *Process) HasExited() bool {
	select {
	case <-p.exited:
		return true
	default:
		return false
	}
}

// Exit waits for the process and returns its exit code.
func (p *Process) Exit(t testing.TB) int {
	t.Helper()
	return p.ExitWithin(t, Timeout)
}

// ExitWithin is [Process.Exit] for a program that takes minutes even on an idle machine.
func (p *Process) ExitWithin(t testing.TB, timeout time.Duration) int {
	t.Helper()
	select {
	case <-p.exited:
	case <-time.After(timeout):
		require.Fail(t, "the process did not exit", "%v\n%s", p.command.Args, p.Out)
	}
	return p.command.ProcessState.ExitCode()
}

// Finish waits for the process, requires the exit code and returns its [Process.Text].
func (p *Process) Finish(t testing.TB, code int) string {
	t.Helper()
	actual := p.Exit(t)
	require.Equal(t, code, actual, "%v\n%s", p.command.Args, p.Text())
	return p.Text()
}
