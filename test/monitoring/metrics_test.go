package monitoring

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// exported holds the values of each label of each metric.
type exported map[string]map[string][]string

// parseScrape reads the text format. It adds what Prometheus adds when the Prometheus Operator configures it.
func parseScrape(text string) exported {
	metrics := exported{}
	for _, sample := range regexp.MustCompile(`(?m)^(\w+)(.*)`).FindAllStringSubmatch(text+"\nup 1", -1) {
		if metrics[sample[1]] == nil {
			metrics[sample[1]] = map[string][]string{"job": nil, "instance": nil, "namespace": nil}
		}
		for _, m := range matcher.FindAllStringSubmatch(sample[2], -1) {
			label := m[1]
			if slices.Contains(targetLabels, label) {
				label = "exported_" + label
			}
			metrics[sample[1]][label] = append(metrics[sample[1]][label], m[3])
		}
	}
	return metrics
}

var (
	targetLabels = []string{"job", "instance", "namespace", "pod", "service", "container", "endpoint", "node"}

	matcher  = regexp.MustCompile(`(\w+)\s*(=~|!~|!=|=)\s*"([^"]*)"`)
	grouping = regexp.MustCompile(`\b(?:by|without|on|ignoring|group_left)\s*\(([^)]*)\)`)
	// addedLabel matches the string arguments of label_replace.
	addedLabel = regexp.MustCompile(`"(\w+)", "\$1", "\w+", "\(\.\+\)"`)
	// word matches a name with its matchers, and the parenthesis that makes it a function.
	word = regexp.MustCompile(`\b([a-zA-Z_][\w:]*)\s*(\{[^}]*\})?\s*(\()?`)
)

// requireExported checks the metrics, labels and label values of a query, and the labels that display its result.
func (e exported) requireExported(t *testing.T, expr string, displayed []string) {
	t.Helper()
	var labels []string
	for _, added := range addedLabel.FindAllStringSubmatch(expr, -1) {
		labels = append(labels, added[1])
	}
	for _, w := range word.FindAllStringSubmatch(grouping.ReplaceAllString(addedLabel.ReplaceAllString(expr, ""), ""), -1) {
		if name := w[1]; w[3] == "" && !slices.Contains([]string{"and", "or", "unless"}, name) {
			require.NotNil(t, e[name], "%s is not exported: %s", name, expr)
			e.requireMatchers(t, name, w[2])
			labels = slices.AppendSeq(labels, maps.Keys(e[name]))
		}
	}
	require.NotEmpty(t, labels, "no metric in %s", expr)
	grouped := findAll(`(\w+)`, strings.Join(findAll(grouping.String(), expr), ","))
	require.Subset(t, labels, append(grouped, displayed...), expr)
}

func (e exported) requireMatchers(t *testing.T, metric, matchers string) {
	t.Helper()
	for _, m := range matcher.FindAllStringSubmatch(matchers, -1) {
		label, values := m[1], strings.Split(m[3], "|")
		require.Contains(t, e[metric], label, metric)
		if label != "job" && label != "status" { // the chart sets one, and HTTP defines the other
			require.Subset(t, e[metric][label], values, "%s of %s", label, metric)
		}
	}
}

// kubeVirtScrape has the metrics of virt-handler that the rules use, from KubeVirt 1.9's block_metrics.go.
const kubeVirtScrape = `
kubevirt_vmi_storage_flush_requests_total{name="a",drive="a",kubernetes_vmi_label_vcp_cluster=""} 0
kubevirt_vmi_storage_flush_times_seconds_total{name="a",drive="a",kubernetes_vmi_label_vcp_cluster=""} 0`

// blockedScrape has reasons that only a running member can have.
const blockedScrape = `
kubevirt_redfish_control_plane_drain_blocked{reason="` + v1alpha1.ReasonMemberRestarting + `"} 1
kubevirt_redfish_control_plane_drain_blocked{reason="` + v1alpha1.ReasonMemberInstalling + `"} 1`

// memberScrape has the series that need a member with a VM. The controller's own tests produce them.
const memberScrape = `
# TYPE kubevirt_redfish_control_plane_member_lost gauge
kubevirt_redfish_control_plane_member_lost{member="a",host="a",cause="NodeLost"} 1
# TYPE kubevirt_redfish_control_plane_certificate_expiry_timestamp_seconds gauge
kubevirt_redfish_control_plane_certificate_expiry_timestamp_seconds 1
# TYPE kubevirt_redfish_control_plane_certificate_lifetime_seconds gauge
kubevirt_redfish_control_plane_certificate_lifetime_seconds 1`

func TestRulesAndDashboardUseOnlyExportedMetrics(t *testing.T) {
	controller := startController(t)
	scrapes := map[string]string{"server": scrapeServer(t), "controller": scrape(t, controller, "kubevirt_redfish_control_planes")}
	scrapes["controller"] += memberScrape
	for component, text := range scrapes {
		metrics := parseScrape(text + kubeVirtScrape + blockedScrape)
		for _, r := range readRules(t, component) {
			metrics.requireExported(t, r.Expr, findAll(`\$labels\.(\w+)`, r.Annotations["description"]))
		}
	}
	both := scrapes["server"] + scrapes["controller"]
	metrics := parseScrape(both)
	for _, q := range readDashboard(t) {
		metrics.requireExported(t, q.Expr, findAll(`\{\{(\w+)\}\}`, q.LegendFormat))
	}

	t.Run("all metrics are documented", func(t *testing.T) {
		documented := findAll("`(kubevirt_redfish_\\w+)`", readFile(t, "../../docs/reference/metrics.md"))
		for _, name := range findAll(`# TYPE (kubevirt_redfish_\w+)`, both) {
			require.Contains(t, documented, name)
		}
	})
	t.Run("only a released metric has a label that Prometheus renames", func(t *testing.T) {
		for name, labels := range metrics {
			if strings.HasPrefix(name, "kubevirt_redfish_") && name != "kubevirt_redfish_missing_rights" {
				require.NotRegexp(t, "exported_", slices.Collect(maps.Keys(labels)), name)
			}
		}
	})
}
