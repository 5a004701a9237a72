package e2e

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"sync"
)

// binaryDir holds the built program. [RunWithLab] removes it.
var binaryDir string

// binary builds the program once for the test process, with the race detector if the tests have it.
var binary = sync.OnceValues(func() (path string, err error) {
	if binaryDir, err = os.MkdirTemp("", "kubevirt-redfish-e2e"); err != nil {
		return "", fmt.Errorf("create a directory for the program: %w", err)
	}
	path = filepath.Join(binaryDir, "kubevirt-redfish")
	build := exec.CommandContext(context.Background(), "go", "build", "-race="+strconv.FormatBool(raceEnabled()), "-ldflags=-s -w", "-o", path,
		"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish")
	if text, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("go build: %w: %s", err, text)
	}
	return path, nil
})

func raceEnabled() bool {
	info, ok := debug.ReadBuildInfo()
	return ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"})
}
