package chart

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestMonitoringValuesSelectTheObjects(t *testing.T) {
	const (
		metrics, controllerMetrics = "Service/kubevirt-redfish-metrics", "Service/kubevirt-redfish-controller-metrics"
		monitor, controllerMonitor = "ServiceMonitor/kubevirt-redfish", "ServiceMonitor/kubevirt-redfish-controller"
		rules, controllerRules     = "PrometheusRule/kubevirt-redfish", "PrometheusRule/kubevirt-redfish-controller"
		dashboard                  = "ConfigMap/kubevirt-redfish-dashboard"
	)
	for values, want := range map[string]map[string]string{
		"": {metrics: "absent", controllerMetrics: "absent", monitor: "absent", rules: "absent", dashboard: "absent"},
		"{monitoring: {enabled: true, dashboard: {enabled: false}}, controller: {enabled: false}}": {
			rules + " .spec.groups[*].name": "kubevirt-redfish-server",
			controllerMetrics:               "absent", controllerMonitor: "absent", controllerRules: "absent", dashboard: "absent",
		},
		"monitoring: {enabled: true, serviceMonitor: {enabled: false}, prometheusRule: {enabled: false}}": {
			controllerMetrics + " .spec.clusterIP": "None", dashboard + " .metadata.labels.grafana_dashboard": "1",
			monitor: "absent", controllerMonitor: "absent", rules: "absent", controllerRules: "absent",
		},
		"{monitoring: {enabled: true, labels: {release: '007'}, serviceMonitor: {interval: 1m}}, expose: {type: LoadBalancer}}": {
			controllerMonitor + " .metadata.labels.release": "007", rules + " .metadata.labels.release": "007",
			monitor + " .spec.selector.matchLabels.release": "", monitor + " .spec.endpoints[0].interval": "1m",
			metrics + " .spec.type": "", service + " .spec.ports[*].name": "redfish",
		},
	} {
		all := render(t, values)
		requireValidTypes(t, all)
		for query, result := range want {
			require.Equal(t, result, all.get(t, query), "%s with %s", query, values)
		}
	}
}
