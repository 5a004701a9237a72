package dist

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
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

func TestModuleWorksOutsideTheCheckout(t *testing.T) {
	shell := goShell(t, taggedRepository(t))

	t.Run("go install", func(t *testing.T) {
		bin := t.TempDir()
		shell.In(bin).With("GOBIN="+bin).Run(t, "go", "install", module+"/cmd/kubevirt-redfish@"+version)
		requireWorkingProgram(t, filepath.Join(bin, "kubevirt-redfish"), "")
	})
	for _, name := range []string{"controlplane/v1alpha1", "redfish", "auth", "kubevirt/guest", "kubevirt/sim"} {
		t.Run("import "+name, func(t *testing.T) { requireImportBuilds(t, newModule(t, shell), name) })
	}
	t.Run("import kubevirt after the documented command", func(t *testing.T) {
		command := regexp.MustCompile(`(?m)^go mod edit -exclude \S+`).Find(readFile(t, root, "docs/develop/contributing.md"))
		require.NotEmpty(t, command)
		s := newModule(t, shell)
		s.Run(t, "go", strings.Fields(string(command))[1:]...)
		requireImportBuilds(t, s, "kubevirt")
	})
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

func newModule(t *testing.T, shell harness.Shell) harness.Shell {
	t.Helper()
	s := shell.In(t.TempDir())
	s.Run(t, "go", "mod", "init", "example.com/importer")
	return s
}

func requireImportBuilds(t *testing.T, s harness.Shell, name string) {
	t.Helper()
	source := "package importer\n\nimport _ \"" + module + "/" + name + "\"\n"
	require.NoError(t, os.WriteFile(filepath.Join(s.Dir, "importer.go"), []byte(source), 0o600))
	s.Run(t, "go", "get", module+"/"+name+"@"+version)
	s.Run(t, "go", "mod", "tidy")
	s.Run(t, "go", "build", ".")
}
