package architecture

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const root = "../.."

// make test uses Go's test cache, which does not see what a subprocess reads. The harness turns the cache off for a package that
// starts one, and keeps the subprocess from the user's cluster.
func TestOnlyTheHarnessStartsSubprocesses(t *testing.T) {
	const kubectlTests = "kubevirt/sim/kubectl_test.go" // cannot import test/internal
	require.ElementsMatch(t, []string{
		"test/internal/harness/shell.go", kubectlTests,
		"cmd/cli/webui/browser.go",                   // tests give it a script of their own as the browser
		"test/suites/make.go", "test/suites/tree.go", // a program, which its tests start through the harness
	}, filesMatching(t, ".", `exec\.(Command|Cmd\{)|os\.StartProcess`), "use harness.Shell, in a suite under test/")

	source := readSource(t, kubectlTests)
	require.Equal(t, strings.Count(source, "\nfunc Test"), strings.Count(source, "tier.Full("), "-short must skip each test")
}

func TestNoSuiteLoadsADefaultKubeconfig(t *testing.T) {
	require.Empty(t, filesMatching(t, "test", `clientcmd\.(BuildConfigFromFlags|NewDefaultClientConfigLoadingRules)`), "use harness.ReadKubeconfig")
}

// filesMatching searches the Go files below dir, except those of the real lab's kubelet, which is no test.
func filesMatching(t *testing.T, dir, pattern string) (found []string) {
	expression := regexp.MustCompile(pattern)
	for path := range packages(t) {
		isSelected := dir == "." || isUnder(path, dir)
		if !isSelected || path == "test/real/kubelet" {
			continue
		}
		files, err := filepath.Glob(filepath.Join(root, path, "*.go"))
		require.NoError(t, err)
		for _, file := range files {
			if name := path + "/" + filepath.Base(file); expression.MatchString(readSource(t, name)) {
				found = append(found, name)
			}
		}
	}
	return found
}

func readSource(t *testing.T, name string) string {
	source, err := os.ReadFile(filepath.Join(root, name))
	require.NoError(t, err)
	return string(source)
}
