package bench

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"
)

// role is the main function of a child process. It sends values to its parent with report and returns when ctx ends.
type role func(ctx context.Context, args []string, report func(any))

var roles = map[string]role{"bare": serveBare, "cluster": serveCluster, "decode": decodeOnce, "cache": fillCache}

// roleVariable is the environment variable that names the role of a process.
const roleVariable = "KUBEVIRT_REDFISH_BENCH_ROLE"

func TestMain(m *testing.M) {
	run, isChild := roles[os.Getenv(roleVariable)]
	if !isChild {
		code := m.Run()
		printTable(os.Stdout)
		_ = os.RemoveAll(buildDir)
		os.Exit(code)
	}
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin) // until the parent closes it or is gone
		cancel()
	}()
	run(ctx, os.Args[1:], func(value any) { must(json.NewEncoder(os.Stdout).Encode(value)) })
	os.Exit(0)
}

// process is a running child.
type process struct {
	pid    int
	stdout *bufio.Reader
	stdin  io.Closer
	stop   func()
}

// startRole re-executes this binary in a role. It runs until stop is called or the benchmark ends.
func startRole(b *testing.B, name string, args ...string) *process {
	b.Helper()
	cmd := exec.Command(os.Args[0], args...)
	cmd.Env = append(os.Environ(), roleVariable+"="+name)
	cmd.Stderr = os.Stderr
	return start(b, cmd)
}

func start(b *testing.B, cmd *exec.Cmd) *process {
	b.Helper()
	stdin, err := cmd.StdinPipe()
	require.NoError(b, err)
	stdout, err := cmd.StdoutPipe()
	require.NoError(b, err)
	require.NoError(b, cmd.Start())
	p := &process{pid: cmd.Process.Pid, stdout: bufio.NewReader(stdout), stdin: stdin}
	stopped := false
	p.stop = func() {
		if !stopped {
			stopped = true
			_ = stdin.Close()
			_ = cmd.Process.Signal(os.Interrupt)
			_ = cmd.Wait() // the exit status after an interrupt is irrelevant
		}
	}
	b.Cleanup(p.stop)
	return p
}

// readReport decodes the next value that the child reports.
func (p *process) readReport(b *testing.B, into any) {
	b.Helper()
	line, err := p.stdout.ReadBytes('\n')
	require.NoError(b, err, "the process ended early")
	require.NoError(b, json.Unmarshal(line, into))
}
