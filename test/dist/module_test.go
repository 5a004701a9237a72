package dist

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestGoModHasNoDirectiveThatGoInstallRefuses(t *testing.T) {
	var goMod struct{ Require, Replace, Exclude []any }
	require.NoError(t, json.Unmarshal([]byte(harness.Host().In(root).Run(t, "go", "mod", "edit", "-json")), &goMod))
	require.NotEmpty(t, goMod.Require)
	require.Empty(t, goMod.Replace, "move it to go.work")
	require.Empty(t, goMod.Exclude, "use a replace directive in go.work")
}

func TestGoInstallWorksOutsideTheCheckout(t *testing.T) {
	bin := t.TempDir()
	goShell(t, taggedRepository(t)).In(bin).With("GOBIN="+bin).Run(t, "go", "install", module+"/cmd/kubevirt-redfish@"+version)
	requireWorkingProgram(t, filepath.Join(bin, "kubevirt-redfish"), "")
}

// goShell makes the go command fetch this module from a Git URL. The made-up version goes to a temporary module
// cache, which takes the dependencies from the user's. With the compiler flags of `make dist`, the dependencies are
// compiled only once for both.
func goShell(t *testing.T, url string) harness.Shell {
	t.Helper()
	goEnv := func(name string) string { return harness.Host().In(root).Run(t, "go", "env", name) }
	return harness.Host(
		"GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=url."+url+".insteadOf", "GIT_CONFIG_VALUE_0=https://"+module,
		"GIT_CONFIG_GLOBAL="+os.DevNull, "GIT_ALLOW_PROTOCOL=file",
		"GOPRIVATE="+module, "GONOPROXY="+module, "GONOSUMDB="+module,
		"GOMODCACHE="+t.TempDir(),
		"GOPROXY=file://"+goEnv("GOMODCACHE")+"/cache/download,"+strings.TrimSuffix(goEnv("GOPROXY"), ",direct"),
		"GOFLAGS=-modcacherw -trimpath", "CGO_ENABLED=0", "GOWORK=off",
	)
}
