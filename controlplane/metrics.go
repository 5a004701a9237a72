package controlplane

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// The metrics port is unauthenticated, so metrics carry no object names.
var (
	planesMetric       = prometheus.NewDesc("kubevirt_redfish_control_planes", "Control planes by state.", []string{"state"}, nil)
	maintenancesMetric = prometheus.NewDesc("kubevirt_redfish_host_maintenances", "HostMaintenances by phase.", []string{"phase"}, nil)
)

type collector func(chan<- prometheus.Metric)

func (collector) Describe(out chan<- *prometheus.Desc) {
	out <- planesMetric
	out <- maintenancesMetric
}

func (c collector) Collect(out chan<- prometheus.Metric) { c(out) }

// collect reports nothing until the cache has synced.
func collect(ctx context.Context, cache client.Reader, out chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	var maintenances v1alpha1.HostMaintenanceList
	groups, _, err := hosting.Groups(ctx, cache, time.Now())
	if err != nil || cache.List(ctx, &maintenances) != nil {
		return
	}
	states := map[string]float64{string(quorum.Healthy): 0, string(quorum.Held): 0, string(quorum.Lost): 0, string(quorum.NotInstalled): 0, string(quorum.Unknown): 0}
	for _, g := range groups {
		states[string(g.State())]++
	}
	phases := map[string]float64{string(v1alpha1.MaintenanceRunning): 0, string(v1alpha1.MaintenanceFailed): 0}
	for _, m := range maintenances.Items {
		phases[string(m.Status.Phase)]++
	}
	for metric, counts := range map[*prometheus.Desc]map[string]float64{planesMetric: states, maintenancesMetric: phases} {
		for label, n := range counts {
			out <- prometheus.MustNewConstMetric(metric, prometheus.GaugeValue, n, label)
		}
	}
}
