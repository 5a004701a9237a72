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
			limitedByFile := strings.Contains(command, "-f values.yaml") && hasLimitingValues(page)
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

func hasLimitingValues(text string) bool {
	return slices.ContainsFunc(codeBlocks(text, "yaml"), func(block string) bool {
		var values struct {
			Controller struct {
				Enabled    bool
				Namespaces []string
			}
		}
		values.Controller.Enabled = true
		return yaml.Unmarshal([]byte(block), &values) == nil && (!values.Controller.Enabled || len(values.Controller.Namespaces) > 0)
	})
}
