package tutorial

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const controlPlaneTutorial = "../../docs/tutorials/control-plane.md"

// The tutorial starts its own lab, on fixed ports. test/real runs the other tutorial.
func TestLabTutorialCreatesAControlPlaneAndDrainsANode(t *testing.T) {
	newLabShell(t).Follow(t, Guide{
		Path:   controlPlaneTutorial,
		Ignore: regexp.MustCompile(`\b(prod|node)-\d\b`), // the scheduler chooses each member's node
	})
}

// newLabShell returns a shell in the checkout. The lab that "make lab" starts there ends with the test.
func newLabShell(t *testing.T) Shell {
	if os.Getenv("LAB_ISOLATED") == "" {
		t.Skip("needs its own network namespace: make test-lab-guides")
	}
	shell := hostWithEmptyHome(t).In("../..").With(
		"LAB_DIR="+t.TempDir(), "TMPDIR="+t.TempDir(), "KUBECACHEDIR="+t.TempDir(),
		"PATH="+filepath.Dir(harness.Kubectl(t))+":"+os.Getenv("PATH"),
		"MAKEFLAGS=", "MAKELEVEL=", // the reader's make is not run by another
	)
	t.Cleanup(func() { shell.Run(t, "make", "lab-stop") })
	return Shell{Dir: shell.Dir, Env: shell.Env, Variables: filepath.Join(t.TempDir(), "variables")}
}

// hostWithEmptyHome hides ~/.kube/config, which programs would use if "make lab" failed and left KUBECONFIG empty. Go and
// the lab keep their settings and caches.
func hostWithEmptyHome(t *testing.T) harness.Shell {
	cache, err := os.UserCacheDir()
	require.NoError(t, err)
	shell := harness.Host("HOME="+t.TempDir(), "XDG_CACHE_HOME="+cache)
	for _, name := range []string{"GOENV", "GOPATH"} {
		shell = shell.With(name + "=" + harness.Host().Run(t, "go", "env", name))
	}
	return shell
}
