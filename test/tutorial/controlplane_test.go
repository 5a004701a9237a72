package tutorial

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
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
	state := t.TempDir()
	shell := Shell{
		Dir: "../..",
		Env: append(os.Environ(),
			"LAB_DIR="+state, "TMPDIR="+t.TempDir(), "KUBECACHEDIR="+t.TempDir(), "PATH="+kubectlDir(t)+":"+os.Getenv("PATH"),
			"MAKEFLAGS=", "MAKELEVEL=", // the reader's make is not run by another
		),
		Variables: filepath.Join(t.TempDir(), "variables"),
	}
	t.Cleanup(func() {
		output, err := exec.Command("make", "-C", shell.Dir, "lab-stop", "LAB_DIR="+state).CombinedOutput()
		require.NoError(t, err, "%s", output)
	})
	return shell
}

// kubectlDir returns a directory with the lab's kubectl.
func kubectlDir(t *testing.T) string {
	programs, err := exec.Command("go", "run", "-C", "../lab", "./cmd/lab", "build").Output()
	require.NoError(t, err)
	return strings.TrimSpace(string(programs))
}
