package tutorial

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// stepTimeout only ends a step that hangs. An emulated guest on a busy machine takes minutes to install.
const stepTimeout = 15 * time.Minute

// Shell runs each step in a new bash. What a step starts in the background is killed when the test ends.
type Shell struct {
	Dir string
	// Env is the whole environment. Nil means that of the test.
	Env []string
	// Variables, if set, is a file that carries exported variables from one step to the next.
	Variables string
}

// Run requires a step to succeed. If its output differs from the page, the test fails but continues, so that one run
// shows all differences.
func (s Shell) Run(t *testing.T, step Step) {
	t.Helper()
	s.RunWithExitCode(t, step, 0)
}

// RunWithExitCode is Run for a step that shows a refusal.
func (s Shell) RunWithExitCode(t *testing.T, step Step, code int) {
	t.Helper()
	p := s.start(t, step)
	<-p.exited
	if p.hasBackgroundJobs() { // otherwise the group's ID may be reused before the test ends
		t.Cleanup(p.kill)
	}
	output := p.output(t)
	t.Log("\n" + step.Script + output)
	require.Equal(t, code, p.cmd.ProcessState.ExitCode(), "exit code of %s", step.Script)
	if !step.Matches(output) {
		t.Errorf("instead of the output above, the page shows:\n%s", step.Output)
	}
}

// Watch runs a step that the reader would end, such as a console, until it has printed what the page shows.
func (s Shell) Watch(t *testing.T, step Step) {
	t.Helper()
	p := s.start(t, step)
	defer p.kill()
	for !step.Matches(p.output(t)) {
		select {
		case <-p.exited:
			t.Fatalf("%sended with:\n%s\nbut the page shows:\n%s", step.Script, p.output(t), step.Output)
		case <-time.After(200 * time.Millisecond):
		}
	}
	t.Log("\n" + step.Script + p.output(t))
}

func (s Shell) prologue() string {
	if s.Variables == "" {
		return ""
	}
	return fmt.Sprintf("touch %[1]q; source %[1]q; trap 'export -p > %[1]q' EXIT\n", s.Variables)
}

type process struct {
	cmd        *exec.Cmd
	outputPath string
	exited     chan struct{}
}

func (s Shell) start(t *testing.T, step Step) *process {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), stepTimeout)
	t.Cleanup(cancel)
	shell := harness.Shell{Dir: s.Dir, Env: s.Env}
	if s.Env == nil {
		shell.Env = os.Environ()
	}
	p := &process{
		cmd:        shell.Command(ctx, "bash", "-euo", "pipefail", "-c", s.prologue()+step.Script),
		outputPath: filepath.Join(t.TempDir(), "output"),
		exited:     make(chan struct{}),
	}
	// A pipe would stay open for as long as a background process runs.
	output, err := os.Create(p.outputPath)
	require.NoError(t, err)
	defer func() { _ = output.Close() }()
	p.cmd.Stdout = output
	p.cmd.Stderr = output
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	require.NoError(t, p.cmd.Start())
	go func() {
		_ = p.cmd.Wait() // callers read the exit code
		close(p.exited)
	}()
	return p
}

func (p *process) hasBackgroundJobs() bool {
	return syscall.Kill(-p.cmd.Process.Pid, 0) == nil
}

// kill ends the step's process group.
func (p *process) kill() {
	_ = syscall.Kill(-p.cmd.Process.Pid, syscall.SIGKILL) // it may be empty
	<-p.exited
}

func (p *process) output(t *testing.T) string {
	t.Helper()
	output, err := os.ReadFile(p.outputPath)
	require.NoError(t, err)
	return string(output)
}
