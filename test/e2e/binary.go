package e2e

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"sync"
)

var (
	// binaryDir holds the built program. [RunWithLab] removes it if unlinkBinary could not.
	binaryDir string
	// binaryFile keeps the unlinked program open.
	binaryFile *os.File
)

// binaryVariable is the environment variable with the absolute path of a program to test instead of this source tree.
const binaryVariable = "E2E_BINARY"

// buildBinary builds the program once per test process, with the race detector if the tests use it.
var buildBinary = sync.OnceValues(func() (path string, err error) {
	if path = os.Getenv(binaryVariable); path != "" {
		return path, nil
	}
	if binaryDir, err = os.MkdirTemp("", "kubevirt-redfish-e2e"); err != nil {
		return "", fmt.Errorf("create a directory for the program: %w", err)
	}
	path = filepath.Join(binaryDir, "kubevirt-redfish")
	build := exec.CommandContext(context.Background(), "go", "build", "-race="+strconv.FormatBool(raceEnabled()), "-gcflags="+buildSetting("-gcflags"),
		"-ldflags=-s -w", "-o", path, "github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish")
	if text, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("go build: %w: %s", err, text)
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

func raceEnabled() bool { return buildSetting("-race") == "true" }

// buildSetting returns the value of a flag with which the test was built, or "".
func buildSetting(flag string) string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, setting := range info.Settings {
			if setting.Key == flag {
				return setting.Value
			}
		}
	}
	return ""
}
