package compat

import (
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

var (
	admin      = harness.Basic("admin", "admin-password")
	mergePatch = http.Header{"Content-Type": {"application/merge-patch+json"}}
)

var (
	metricFamily = regexp.MustCompile(`# TYPE (\S+ \S+)\n(.*)`)
	metricLabel  = regexp.MustCompile(`(\w+)="`)
)

// requireMetrics waits until the process serves every metric that the text of a fixture lists, with the same type and label names.
func requireMetrics(t *testing.T, metrics harness.Client, fixture string) {
	t.Helper()
	missing := strings.Split(strings.TrimSpace(fixture), "\n")
	requireEventually(t, []string{}, func() any {
		for _, family := range metricFamily.FindAllStringSubmatch(metrics.Try(t, "GET /metrics", nil).Text, -1) {
			words := []string{family[1]}
			for _, label := range metricLabel.FindAllStringSubmatch(family[2], -1) {
				words = append(words, label[1])
			}
			if i := slices.Index(missing, strings.TrimSuffix(strings.Join(words, " "), " le")); i >= 0 {
				missing = slices.Delete(missing, i, i+1)
			}
		}
		return missing
	}, "missing or changed metrics")
}
