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

func skipIfShort(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("make test-limits runs this test")
	}
}

// process is a running child.
type process struct {
	*harness.Process
	stdout *bufio.Reader
}

// startRole re-executes this binary in a role. It runs until it is killed or the test ends.
func startRole(t testing.TB, name string, args ...string) *process {
	t.Helper()
	cmd := harness.Host(roleVariable+"="+name).Command(t.Context(), os.Args[0], args...)
	cmd.Stderr = os.Stderr
	return start(t, cmd)
}

func start(t testing.TB, cmd *exec.Cmd) *process {
	t.Helper()
	_, err := cmd.StdinPipe() // a role ends with its standard input
	require.NoError(t, err)
	// Unlike cmd.StdoutPipe, this pipe can be read after the child has exited.
	stdout, childEnd, err := os.Pipe()
	require.NoError(t, err)
	t.Cleanup(func() { _ = stdout.Close() })
	defer func() { _ = childEnd.Close() }()
	cmd.Stdout = childEnd
	return &process{harness.Start(t, cmd), bufio.NewReader(stdout)}
}

// readReport decodes the next value that the child reports.
func (p *process) readReport(t testing.TB, into any) {
	t.Helper()
	line, err := p.stdout.ReadBytes('\n')
	require.NoError(t, err, "the process ended early")
	require.NoError(t, json.Unmarshal(line, into))
}
