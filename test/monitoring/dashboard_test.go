package monitoring

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

type query struct{ Expr, LegendFormat string }

// readDashboard returns the queries of all panels, with Grafana's variable replaced.
func readDashboard(t *testing.T) (queries []query) {
	t.Helper()
	text := strings.ReplaceAll(readFile(t, filesDir+"dashboard.json"), "$__rate_interval", "5m")
	var dashboard struct{ Panels []struct{ Targets []query } }
	require.NoError(t, json.Unmarshal([]byte(text), &dashboard))
	for _, panel := range dashboard.Panels {
		queries = append(queries, panel.Targets...)
	}
	require.NotEmpty(t, queries)
	require.Len(t, queries, strings.Count(text, `"expr"`), "a collapsed row hides queries from this test")
	return queries
}

func TestDashboardQueriesParse(t *testing.T) {
	rules := "groups:\n- name: dashboard\n  rules:\n"
	for i, q := range readDashboard(t) {
		rules += fmt.Sprintf("  - {record: query_%d, expr: %q}\n", i, q.Expr)
	}
	promtool(t, "check", "rules", harness.File(t, rules))
}
