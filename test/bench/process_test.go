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

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// role is the main function of a child process. It sends values to its parent with report and returns when ctx ends.
type role func(ctx context.Context, args []string, report func(any))

var roles = map[string]role{"bare": serveBare, "cluster": serveCluster, "decode": decodeOnce, "cache": fillCache}

// roleVariable is the environment variable that names the role of a process.
const roleVariable = "KUBEVIRT_REDFISH_BENCH_ROLE"

func TestMain(m *testing.M) {
	run, isChild := roles[os.Getenv(roleVariable)]
	if !isChild {
		code := harness.Main(m.Run)
		printTable(os.Stdout)
		os.Exit(code)
	}
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin) // until the parent is gone
		cancel()
	}()
	run(ctx, os.Args[1:], func(value any) { must(json.NewEncoder(os.Stdout).Encode(value)) })
	os.Exit(0)
}

// process is a running child.
type process struct {
	*harness.Process
	stdout *bufio.Reader
}

// startRole re-executes this binary in a role. It runs until it is killed or the benchmark ends.
func startRole(b *testing.B, name string, args ...string) *process {
	b.Helper()
	cmd := harness.Host(roleVariable+"="+name).Command(b.Context(), os.Args[0], args...)
	cmd.Stderr = os.Stderr
	return start(b, cmd)
}

func start(b *testing.B, cmd *exec.Cmd) *process {
	b.Helper()
	_, err := cmd.StdinPipe() // a role ends with its standard input
	require.NoError(b, err)
	// Unlike cmd.StdoutPipe, this pipe can be read after the child has exited.
	stdout, childEnd, err := os.Pipe()
	require.NoError(b, err)
	b.Cleanup(func() { _ = stdout.Close() })
	defer func() { _ = childEnd.Close() }()
	cmd.Stdout = childEnd
	return &process{harness.Start(b, cmd), bufio.NewReader(stdout)}
}

// readReport decodes the next value that the child reports.
func (p *process) readReport(b *testing.B, into any) {
	b.Helper()
	line, err := p.stdout.ReadBytes('\n')
	require.NoError(b, err, "the process ended early")
	require.NoError(b, json.Unmarshal(line, into))
}
