package dist

import (
	"bytes"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	root    = "../.."
	module  = "github.com/kubevirt-redfish/kubevirt-redfish"
	version = "v0.99.0" // exists only in the temporary repository
)

var enabled = flag.Bool("dist", false, "run the tests that build a release")

// shell runs commands in a directory, with additional environment variables.
type shell struct {
	dir string
	env []string
}

func (s shell) command(t *testing.T, args ...string) *exec.Cmd {
	command := exec.CommandContext(t.Context(), args[0], args[1:]...)
	command.Dir = s.dir
	command.Env = append(command.Environ(), s.env...)
	return command
}

// run returns the standard output of a command that must succeed.
func (s shell) run(t *testing.T, args ...string) string {
	t.Helper()
	var stderr bytes.Buffer
	command := s.command(t, args...)
	command.Stderr = &stderr
	out, err := command.Output()
	require.NoError(t, err, "%v:\n%s%s", args, out, &stderr)
	return strings.TrimSpace(string(out))
}

// taggedRepository commits the working tree to a new repository, tags it and returns its URL.
func taggedRepository(t *testing.T) string {
	t.Helper()
	if !*enabled {
		t.Skip("runs in make test-dist: builds a release")
	}
	dir := t.TempDir()
	git := shell{root, []string{"GIT_DIR=" + dir, "GIT_WORK_TREE=.", "GIT_CONFIG_GLOBAL=" + os.DevNull}}
	git.run(t, "git", "init")
	git.run(t, "git", "add", "--all")
	git.run(t, "git", "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--message", "Release")
	git.run(t, "git", "tag", version)
	return "file://" + dir
}

func readFile(t *testing.T, path ...string) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(path...))
	require.NoError(t, err)
	return content
}
