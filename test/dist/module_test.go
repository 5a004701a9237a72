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
	url, bin := taggedRepository(t), t.TempDir()
	later := clone(t, url)
	later.Run(t, "git", "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--allow-empty", "--message", "Later")
	later.Run(t, "git", "push", "origin", "HEAD:refs/heads/later")

	shell := goShell(t, url).In(bin).With("GOBIN=" + bin)
	for query, want := range map[string]string{"v" + version: version, "later": later.Run(t, "sh", "tools/version.sh")} {
		// With an empty cache, compiling can outlast the timeout of Run.
		_, err := shell.Output(t.Context(), "go", "install", module+"/cmd/kubevirt-redfish@"+query)
		require.NoError(t, err)
		requireWorkingProgram(t, filepath.Join(bin, "kubevirt-redfish"), want, "")
	}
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
