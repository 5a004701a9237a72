package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

var limitingFlag = regexp.MustCompile(`--set \S*\bcontroller\.(enabled=false|namespaces=\{\w)`)

// By default the chart's controller may read every Secret. make test-lab-guides runs doctor on these installations.
func TestEveryHelmInstallLimitsTheControllerOrLeavesItOut(t *testing.T) {
	var checked []string
	for name, page := range readPages(t) {
		script := strings.Join(slices.Concat(codeBlocks(page, "sh"), codeBlocks(page, "console")), "")
		for _, command := range findAll(`(helm (?:install|upgrade .*--install).*)`, strings.ReplaceAll(script, "\\\n", "")) {
			checked = append(checked, name)
			startsTheFile := strings.Contains(page, "# values.yaml\nimage:")
			limitedByFile := strings.Contains(command, "-f values.yaml") && (!startsTheFile || hasLimitingValues(page))
			restored := strings.Contains(command, "-f backup/values.yaml")
			if !limitedByFile && !restored && !limitingFlag.MatchString(command) {
				t.Errorf("%s installs a controller for all namespaces: %s", name, command)
			}
		}
	}
	require.Contains(t, checked, "README.md")
}

// The other guides add their values to this file.
func TestTheFirstValuesFileKeepsTheControllerLimited(t *testing.T) {
	require.True(t, hasLimitingValues(readSection(t, "docs/guides/install.md", "Deploy")))
}

func TestREADMEAndGuidesStartFromTheSameValues(t *testing.T) {
	want := codeBlocks(readSection(t, "docs/guides/install.md", "Deploy"), "yaml")[0]
	require.Equal(t, want, codeBlocks(readSection(t, "README.md", "Install"), "yaml")[0])
	onOpenShift := codeBlocks(readSection(t, "docs/installers/openshift.md", "Install the chart"), "yaml")[0]
	require.Contains(t, strings.Replace(onOpenShift, "openshift-cnv", "kubevirt", 1), want)
}

func hasLimitingValues(text string) bool {
	return slices.ContainsFunc(findAll("(?s)(# values.yaml\n.*?)(?:```|EOF)", text), func(block string) bool {
		var values struct {
			ManagedNamespaces []string
			Controller        struct {
				Enabled    bool
				Namespaces []string
			}
		}
		values.Controller.Enabled = true
		if yaml.Unmarshal([]byte(block), &values) != nil {
			return false
		}
		return !values.Controller.Enabled || len(values.Controller.Namespaces)+len(values.ManagedNamespaces) > 0
	})
}
