// Package helm finds the Helm program for tests.
package helm

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
)

// Path returns $HELM, or else builds the version that tools/helm pins.
var Path = sync.OnceValues(func() (string, error) {
	if path := os.Getenv("HELM"); path != "" {
		return path, nil
	}
	_, file, _, _ := runtime.Caller(0)
	command := exec.CommandContext(context.Background(), "go", "tool", "-C", filepath.Join(filepath.Dir(file), "../../tools/helm"), "-n", "helm")
	command.Stderr = os.Stderr
	out, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("failed to build Helm: %w", err)
	}
	return strings.TrimSpace(string(out)), nil
})
