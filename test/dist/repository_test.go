package dist

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	root   = "../.."
	module = "github.com/kubevirt-redfish/kubevirt-redfish"
	// version exists only in temporary repositories. Only their versionFile has it, so nothing can take it from elsewhere.
	version     = "0.99.0"
	versionFile = "internal/version/VERSION"
)

var enabled = flag.Bool("dist", false, "run the tests that build a release")

// taggedRepository commits the working tree to a new repository, with version in its file, tags it and returns its URL.
func taggedRepository(t *testing.T) string {
	t.Helper()
	if !*enabled {
		t.Skip("runs in make test-dist: builds a release")
	}
	dir := t.TempDir()
	git := harness.Host("GIT_DIR="+dir, "GIT_WORK_TREE=.", "GIT_CONFIG_GLOBAL="+os.DevNull).In(root)
	git.Run(t, "git", "init")
	git.Run(t, "git", "add", "--all")
	blob := git.Run(t, "git", "hash-object", "-w", harness.File(t, version+"\n"))
	git.Run(t, "git", "update-index", "--cacheinfo", "100644,"+blob+","+versionFile)
	git.Run(t, "git", "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--message", "Release")
	git.Run(t, "git", "tag", "v"+version)
	return "file://" + dir
}

func readFile(t *testing.T, path ...string) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(path...))
	require.NoError(t, err)
	return content
}
