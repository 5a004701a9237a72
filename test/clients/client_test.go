package clients

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const (
	// waitTimeout is generous: most waits take a few seconds on an idle host.
	waitTimeout  = 3 * time.Minute
	pollInterval = 100 * time.Millisecond
)

// clientsRoot returns the directory that install.sh has filled. Only `make test-clients` names it.
func clientsRoot(t testing.TB) string {
	t.Helper()
	root, ok := os.LookupEnv("CLIENTS_ROOT")
	if !ok {
		t.Skip("needs the clients: make test-clients")
	}
	require.FileExists(t, filepath.Join(root, "versions"), "CLIENTS_ROOT must be the output of install.sh")
	return root
}

// installed returns the path of a file of the unpacked packages.
func installed(t testing.TB, path string) string {
	t.Helper()
	path = filepath.Join(clientsRoot(t), path)
	require.FileExists(t, path)
	return path
}

// python returns a command for the unpacked interpreter. It inherits no proxy or other setting from the user.
func python(t testing.TB, args ...string) *exec.Cmd {
	t.Helper()
	root := clientsRoot(t)
	libraries, err := filepath.Glob(root + "/usr/lib/*-linux-gnu*")
	require.NoError(t, err)
	for _, dir := range libraries {
		libraries = append(libraries, root+"/lib/"+filepath.Base(dir))
	}
	testdata, err := filepath.Abs("testdata")
	require.NoError(t, err)
	command := exec.CommandContext(t.Context(), installed(t, "usr/bin/python3"), args...)
	command.Dir = t.TempDir()
	command.Env = []string{
		"PATH=/usr/bin:/bin", "HOME=" + command.Dir, "TMPDIR=" + command.Dir, "LC_ALL=C.UTF-8",
		"LD_LIBRARY_PATH=" + strings.Join(libraries, ":"),
		"PYTHONPATH=" + testdata + ":" + root + "/usr/share/fence", "PYTHONPYCACHEPREFIX=" + root + "/pycache",
	}
	return command
}

// result is the outcome of a client's run.
type result struct {
	code           int
	stdout, stderr string
}

func (r result) String() string {
	return "exit status " + strconv.Itoa(r.code) + "\n" + r.stdout + r.stderr
}

// run waits for a command, and fails the test if it hangs.
func run(t testing.TB, command *exec.Cmd) result {
	t.Helper()
	var stdout, stderr bytes.Buffer
	command.Stdout, command.Stderr, command.WaitDelay = &stdout, &stderr, time.Second
	require.NoError(t, command.Start())
	ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
	defer cancel()
	defer context.AfterFunc(ctx, func() { _ = command.Process.Kill() })()
	if err := command.Wait(); !errors.As(err, new(*exec.ExitError)) {
		require.NoError(t, err)
	}
	r := result{command.ProcessState.ExitCode(), stdout.String(), stderr.String()}
	require.NoError(t, ctx.Err(), "%v hangs: %s", command.Args, r)
	return r
}

// succeed requires exit status 0 and returns the standard output.
func (r result) succeed(t testing.TB) string {
	t.Helper()
	require.Zero(t, r.code, r.String())
	return r.stdout
}

// object is a JSON object.
type object = map[string]any

// document is parsed JSON.
type document struct{ value any }

func parse(t *testing.T, text string) document {
	t.Helper()
	var d document
	require.NoError(t, json.Unmarshal([]byte(text), &d.value), text)
	return d
}

// at follows member names and array indexes. It returns nil if one is missing.
func (d document) at(path ...any) any {
	value := d.value
	for _, step := range path {
		members, _ := value.(object)
		elements, _ := value.([]any)
		value = nil
		if name, ok := step.(string); ok {
			value = members[name]
		} else if index := step.(int); index < len(elements) {
			value = elements[index]
		}
	}
	return value
}

func toJSON(t testing.TB, value any) string {
	t.Helper()
	text, err := json.Marshal(value)
	require.NoError(t, err)
	return string(text)
}

func readFile(t testing.TB, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

// writeFile writes a temporary file and returns its path.
func writeFile(t testing.TB, name, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}
