package docs

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/examplevalues"
)

var limitingFlag = regexp.MustCompile(`--set \S*\bcontroller\.(enabled=false|namespaces=\{\w)`)

// By default the chart's controller may read every Secret. make test-lab-guides runs doctor on these installations.
func TestEveryHelmInstallLimitsTheControllerOrLeavesItOut(t *testing.T) {
	var checked []string
	for name, page := range readPages(t) {
		values := examplevalues.Read(t)
		for _, preparation := range examplevalues.Preparations(page) {
			checked = append(checked, name)
			values = values.Follow(t, preparation)
			require.True(t, values.IsOn(t, "namespaces") || values.IsOn(t, "server-only"), "%s installs a controller for all namespaces", name)
		}
		script := strings.Join(slices.Concat(codeBlocks(page, "sh"), codeBlocks(page, "console")), "")
		for _, command := range findAll(`(helm (?:install|upgrade .*--install).*)`, strings.ReplaceAll(script, "\\\n", "")) {
			if strings.Contains(command, " ./prod ") { // a chart of the reader's, with a control plane
				continue
			}
			usesValues := strings.Contains(command, examplevalues.Applies) || strings.Contains(command, "-f $BACKUP/values.yaml")
			require.True(t, usesValues || limitingFlag.MatchString(command), "%s installs a controller for all namespaces: %s", name, command)
		}
	}
	require.Contains(t, checked, "README.md")
}

func TestGuidesNameExactlyTheSectionsOfTheExampleValues(t *testing.T) {
	named := map[string]bool{}
	for name, page := range readPages(t) {
		if !isForUsers(name) {
			continue
		}
		for _, instruction := range examplevalues.Instructions(page) {
			for _, section := range instruction.Sections {
				named[section] = true
			}
		}
		for _, section := range findAll("(?:the|its)\\s+section\\s+`([^`]+)`", page) {
			named[section] = true
		}
	}
	require.ElementsMatch(t, examplevalues.Read(t).Sections(), slices.Collect(maps.Keys(named)))
}

// A reader would paste such a block into values.yaml, where its keys replace those that are there.
func TestNoGuideShowsAFragmentOfValues(t *testing.T) {
	var chartValues map[string]any
	require.NoError(t, yaml.Unmarshal([]byte(readFile(t, "manifests/chart/values.yaml")), &chartValues))
	for name, page := range readPages(t) {
		if !isForUsers(name) {
			continue
		}
		for _, key := range findAll(`(?m)^(\w+):`, strings.Join(codeBlocks(page, "yaml"), "")) {
			require.NotContains(t, chartValues, key, name)
		}
		require.NotRegexp(t, `(?m)^(cat .*values\.yaml|cp .*values\.yaml)`, strings.Join(codeBlocks(page, "sh"), ""), "%s overwrites the reader's values", name)
	}
}

// isForUsers reports whether a page is the README, a tutorial or a guide.
func isForUsers(page string) bool {
	return regexp.MustCompile(`^(README|docs/(tutorials|guides|installers)/.*)\.md$`).MatchString(page)
}
