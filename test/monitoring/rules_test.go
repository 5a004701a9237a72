package monitoring

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const filesDir = "../../manifests/chart/files/monitoring/"

// components each have a file of rules, and a file of cases in testdata.
var components = []string{"server", "controller"}

type rule struct {
	Alert, Expr         string
	Labels, Annotations map[string]string
}

func readFile(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(content)
}

func readRules(t *testing.T, component string) (rules []rule) {
	t.Helper()
	var file struct{ Groups []struct{ Rules []rule } }
	require.NoError(t, yaml.Unmarshal([]byte(readFile(t, filesDir+component+"-rules.yaml")), &file))
	for _, group := range file.Groups {
		rules = append(rules, group.Rules...)
	}
	require.NotEmpty(t, rules)
	return rules
}

// findAll returns the first group of each match.
func findAll(pattern, text string) (found []string) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		found = append(found, match[1])
	}
	return found
}

// expectedLabels returns the labels of the alert in each case that expects it to fire.
func expectedLabels(cases, alert string) []string {
	return findAll(`(?m)^ +- \{value: 1, labels: '\{alertname="`+alert+`"(.*)`, cases)
}

func promtool(t *testing.T, args ...string) {
	t.Helper()
	path := os.Getenv("PROMTOOL")
	if path == "" {
		t.Skip("PROMTOOL is not set; run make test-alerts")
	}
	harness.Host().Run(t, path, args...)
}

func TestAlertsFireOnlyOnTheirFaults(t *testing.T) {
	for _, component := range components {
		t.Run(component, func(t *testing.T) {
			t.Parallel()
			promtool(t, "check", "rules", "--lint-fatal", filesDir+component+"-rules.yaml")
			promtool(t, "test", "rules", filepath.Join("testdata", component+".yaml"))
		})
	}
}

func TestEveryAlertHasACaseWithItsNamespaceAndTheLabelsThatItDescribes(t *testing.T) {
	for _, component := range components {
		cases := readFile(t, filepath.Join("testdata", component+".yaml"))
		for _, r := range readRules(t, component) {
			expected := expectedLabels(cases, r.Alert)
			require.NotEmpty(t, expected, "no case expects %s", r.Alert)
			require.Subset(t, findAll(`(\w+)=`, strings.Join(expected, "")), findAll(`\$labels\.(\w+)`, r.Annotations["description"]), r.Alert)
			for _, labels := range expected {
				require.Regexp(t, `\bnamespace="`, labels, "Alertmanager cannot route %s", r.Alert)
			}
		}
	}
}

func TestEveryAlertAboutAControlPlaneHasTheLabelThatTheTeamGuideRoutesBy(t *testing.T) {
	matchers := findAll(`matchers: \[\{name: (\w+), matchType: "=", value: cp1\}\]`, readFile(t, "../../docs/guides/team.md"))
	require.Len(t, matchers, 1)
	cases := readFile(t, filepath.Join("testdata", "controller.yaml"))
	rules := slices.DeleteFunc(readRules(t, "controller"), func(r rule) bool {
		return !strings.Contains(r.Expr, "kubevirt_redfish_control_plane_")
	})
	require.NotEmpty(t, rules)
	for _, r := range rules {
		for _, labels := range expectedLabels(cases, r.Alert) {
			require.Contains(t, labels, " "+matchers[0]+`="cp1"`, "the team would not get %s", r.Alert)
		}
	}
}

func TestEveryAlertIsDescribedAndHasItsOwnRunbook(t *testing.T) {
	const page = "docs/troubleshooting.md"
	var alerts []string
	for _, r := range slices.Concat(readRules(t, "server"), readRules(t, "controller")) {
		alerts = append(alerts, r.Alert)
		require.Contains(t, []string{"warning", "critical"}, r.Labels["severity"], r.Alert)
		require.NotEmpty(t, r.Annotations["summary"], r.Alert)
		require.NotEmpty(t, r.Annotations["description"], r.Alert)
		require.Equal(t, "https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/"+page+"#"+strings.ToLower(r.Alert), r.Annotations["runbook_url"])
	}
	require.ElementsMatch(t, alerts, findAll(`(?m)^#+ (KubeVirtRedfish\w+)$`, readFile(t, "../../"+page)), "headings of "+page)
}
