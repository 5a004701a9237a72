package harness

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// noDefaultServer replaces localhost:8080, which kubectl and Helm dial if their kubeconfig names no server. They reject this
// value without dialing.
const noDefaultServer = "KUBERNETES_MASTER=no-kubeconfig://was-given-by-the-test"

// Shell is a directory and an environment in which programs run. Get one from [Isolated], [Host] or [Lab.Shell].
type Shell struct {
	// Dir is the working directory; empty means the test's.
	Dir string
	// Env is the whole environment. The last value of a variable counts.
	Env []string
}

// Isolated returns a shell in an empty home directory, with only PATH, HOME and env set.
func Isolated(t testing.TB, env ...string) Shell {
	home := t.TempDir()
	return Shell{Dir: home, Env: []string{"PATH=" + os.Getenv("PATH"), "HOME=" + home}}.With(env...)
}

// Host returns a shell for go, git and make, which need the user's settings and caches. It hides the user's cluster.
func Host(env ...string) Shell {
	inherited := slices.DeleteFunc(os.Environ(), func(variable string) bool {
		return strings.HasPrefix(variable, "KUBERNETES_") || strings.HasPrefix(variable, "HELM_KUBE")
	})
	return Shell{Env: inherited}.With("KUBECONFIG=" + os.DevNull).With(env...)
}

// With returns the shell with more variables, each as NAME=VALUE.
func (s Shell) With(env ...string) Shell {
	s.Env = slices.Concat(s.Env, env)
	return s
}

// In returns the shell in another directory.
func (s Shell) In(dir string) Shell {
	s.Dir = dir
	return s
}

// Command prepares a program. Every subprocess of a test begins here.
func (s Shell) Command(ctx context.Context, program string, args ...string) *exec.Cmd {
	disableTestCache()
	command := exec.CommandContext(ctx, program, args...)
	command.Dir = s.Dir
	command.Env = append([]string{noDefaultServer}, s.Env...)
	return command
}

// disableTestCache keeps Go from reusing the package's result, because it cannot see what a subprocess or a lab reads. It does
// see the variables that a running test reads, and the Makefile gives this one a new value each time.
func disableTestCache() { _ = os.Getenv("TEST_RUN_ID") }

// Output runs a program and returns its standard output, without surrounding white space. An error includes all output.
func (s Shell) Output(ctx context.Context, program string, args ...string) (string, error) {
	var stderr strings.Builder
	command := s.Command(ctx, program, args...)
	command.Stderr = &stderr
	stdout, err := command.Output()
	if err != nil {
		err = fmt.Errorf("%s: %w\n%s%s", command, err, stdout, &stderr)
	}
	return strings.TrimSpace(string(stdout)), err
}

// runTimeout allows for a build with an empty cache.
const runTimeout = 10 * Timeout

// Run is [Shell.Output] for a program that must succeed. It also works during the test's cleanup.
func (s Shell) Run(t testing.TB, program string, args ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(lastingContext(t), runTimeout)
	defer cancel()
	stdout, err := s.Output(ctx, program, args...)
	require.NoError(t, err)
	return stdout
}

// Start starts a program, which is killed when the test ends.
func (s Shell) Start(t testing.TB, program string, args ...string) *Process {
	t.Helper()
	return Start(t, s.Command(lastingContext(t), program, args...))
}

// lastingContext is not canceled before the test's cleanup.
func lastingContext(t testing.TB) context.Context { return context.WithoutCancel(t.Context()) }

// File writes a temporary file and returns its path.
func File(t testing.TB, content string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "file")
	require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	return path
}
