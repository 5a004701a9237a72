package harness

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

const module = "github.com/kubevirt-redfish/kubevirt-redfish"

// BinaryVariable is the environment variable with the absolute path of a program to test instead of this source tree.
const BinaryVariable = "E2E_BINARY"

// packageDir is read before a test can change the working directory.
var packageDir, _ = os.Getwd()

// checkout asks Go for the module's directory, because -trimpath leaves no source path in the test.
var checkout = sync.OnceValues(func() (string, error) {
	return Host().In(packageDir).Output(context.Background(), "go", "list", "-m", "-f", "{{.Dir}}", module)
})

// runGo runs the go command in a directory of the checkout. Its results serve every test, so no test can cancel it.
func runGo(dir string, args ...string) (string, error) {
	root, err := checkout()
	if err != nil {
		return "", err
	}
	return Host().In(filepath.Join(root, dir)).Output(context.Background(), "go", args...)
}

// Helm returns $HELM, or else builds the version that tools/helm pins.
var Helm = sync.OnceValues(func() (string, error) {
	if path := os.Getenv("HELM"); path != "" {
		return path, nil
	}
	return runGo("tools/helm", "tool", "-n", "helm")
})

// Kstatus builds the program in tools/helm/kstatus.
var Kstatus = sync.OnceValues(func() (string, error) { return runGo("tools/helm", "tool", "-n", "kstatus") })

// Product returns $E2E_BINARY, or else builds the program, once for each test process.
func Product(t testing.TB) Program {
	t.Helper()
	path, err := buildProduct()
	require.NoError(t, err)
	return Program(path)
}

var (
	// binaryDir holds the built program. [Main] removes it if unlinkBinary could not.
	binaryDir string
	// binaryFile keeps the unlinked program open.
	binaryFile *os.File
)

var buildProduct = sync.OnceValues(func() (path string, err error) {
	if path = os.Getenv(BinaryVariable); path != "" {
		return path, nil
	}
	if binaryDir, err = os.MkdirTemp("", "kubevirt-redfish-e2e"); err != nil {
		return "", fmt.Errorf("failed to create a directory for the program: %w", err)
	}
	path = filepath.Join(binaryDir, "kubevirt-redfish")
	if _, err := runGo(".", buildArgs(path, "-trimpath", "-race", "-gcflags")...); err != nil {
		return "", err
	}
	return unlinkBinary(path)
})

// unlinkBinary deletes the program and returns a /proc path to its open descriptor, so that even a test process that
// panics, times out or is killed leaves nothing behind. Without /proc, it keeps the file and returns path.
func unlinkBinary(path string) (_ string, err error) {
	if binaryFile, err = os.Open(path); err != nil {
		return "", err
	}
	descriptor := fmt.Sprintf("/proc/%d/fd/%d", os.Getpid(), binaryFile.Fd())
	if target, _ := os.Readlink(descriptor); target != path {
		return path, nil
	}
	return descriptor, os.RemoveAll(binaryDir)
}

// buildArgs returns the arguments of go that build the program. They repeat the named flags of the test's own build, so that
// no package is compiled twice.
func buildArgs(output string, inherited ...string) []string {
	args := []string{"build", "-buildvcs=false", "-ldflags=-s -w", "-o", output}
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, setting := range info.Settings {
			if slices.Contains(inherited, setting.Key) {
				args = append(args, setting.Key+"="+setting.Value)
			}
		}
	}
	return append(args, "./cmd/kubevirt-redfish")
}
