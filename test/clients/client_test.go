package clients

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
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
	shell := harness.Isolated(t)
	shell = shell.With(
		"PATH=/usr/bin:/bin", "TMPDIR="+shell.Dir, "LC_ALL=C.UTF-8",
		"LD_LIBRARY_PATH="+strings.Join(libraries, ":"),
		"PYTHONPATH="+testdata+":"+root+"/usr/share/fence", "PYTHONPYCACHEPREFIX="+root+"/pycache",
	)
	command := shell.Command(t.Context(), installed(t, "usr/bin/python3"), args...)
	command.WaitDelay = time.Second // a child of a killed client may keep its output open
	return command
}

// stdout waits for a client, requires success and returns its standard output.
func stdout(t testing.TB, client *harness.Process) string {
	t.Helper()
	client.Finish(t, 0)
	return client.Out.String()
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
