package e2e

import (
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
)

// BuildRelease extracts a commit from the Git history and builds its program. It returns the paths of both.
func BuildRelease(t *testing.T, commit string) (source, program string) {
	t.Helper()
	_, file, _, _ := runtime.Caller(0)
	source = t.TempDir()
	archive := filepath.Join(source, "source.tar")
	program = filepath.Join(source, "program")
	for _, args := range [][]string{
		{"git", "-C", filepath.Join(filepath.Dir(file), "../.."), "archive", "--output", archive, commit},
		{"tar", "-C", source, "-xf", archive},
		{"go", "build", "-C", source, "-buildvcs=false", "-ldflags=-s -w", "-o", program, "./cmd/kubevirt-redfish"},
	} {
		output, err := exec.CommandContext(t.Context(), args[0], args[1:]...).CombinedOutput()
		require.NoError(t, err, "%s: %s", args, output)
	}
	return source, program
}
