package controlplane

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Scrape configurations attach the labels namespace and node to a target, so the metrics use other names.
const (
	namespaceLabel = "control_plane_namespace"
	planeLabel     = "control_plane"
)

var (
	planesMetric  = newDesc("control_planes", "Control planes by state.", "state")
	stateMetric   = newDesc("control_plane_state", "1 for the state that the control plane is in, else 0.", namespaceLabel, planeLabel, "state")
	guardedMetric = newDesc("control_plane_guarded", "1 if the eviction guard protects the control plane, else 0.", namespaceLabel, planeLabel)
	enabledMetric = newDesc("control_plane_guard_enabled", "1 if the eviction guard judges the control plane's evictions, else 0.",
		namespaceLabel, planeLabel)
	desiredMetric = newDesc("control_plane_desired_members", "Members that the control plane should have.", namespaceLabel, planeLabel)
	healthyMetric = newDesc("control_plane_healthy_members", "Members in phase Healthy.", namespaceLabel, planeLabel)
	quorumMetric  = newDesc("control_plane_quorum_members", "Members that etcd needs for quorum.", namespaceLabel, planeLabel)
	failedMetric  = newDesc("control_plane_failed_members", "Members that are down, except for an installation, a start, a drain or a shutdown of all.", namespaceLabel, planeLabel)
	blockedMetric = newDesc("control_plane_drain_blocked", "1 if a drain of one of its nodes would wait, else 0. The reason is that of the condition Drainable.",
		namespaceLabel, planeLabel, "reason")
	waitingMetric  = newDesc("control_plane_waiting_drains", "Members on nodes whose drain or HostMaintenance waits for the control plane.", namespaceLabel, planeLabel)
	stalledMetric  = newDesc("control_plane_stalled", "1 if a change needs a person, else 0. The reason is that of the condition Stalled.", namespaceLabel, planeLabel, "reason")
	failoverMetric = newDesc("control_plane_failover_ready", "1 if each running member could start on another node, else 0. The reason is that of the condition FailoverReady.",
		namespaceLabel, planeLabel, "reason")
	etcdMetric = newDesc("control_plane_etcd_verified", "1 if a failed etcd would be noticed, else 0. Only installed control planes have it.", namespaceLabel, planeLabel)

	lostMetric = newDesc("control_plane_member_lost", "Always 1, for each member whose node is not ready, or that no node takes.",
		namespaceLabel, planeLabel, "member", "host", "cause")
	expiryMetric = newDesc("control_plane_certificate_expiry_timestamp_seconds",
		"When the first of the serving certificates of the target cluster's API servers expires.", namespaceLabel, planeLabel)
	lifetimeMetric = newDesc("control_plane_certificate_lifetime_seconds",
		"Time from the start of that certificate's validity to its end.", namespaceLabel, planeLabel)

	maintenancesMetric = newDesc("host_maintenances", "HostMaintenances by phase.", "phase")
	phaseMetric        = newDesc("host_maintenance_phase", "Always 1, labeled with the phase of the HostMaintenance.", "maintenance", "phase")
	stepMetric         = newDesc("host_maintenance_step_age_seconds", "Time that the node under maintenance has spent in its step.", "maintenance", "host", "step")
)

func newDesc(name, help string, labels ...string) *prometheus.Desc {
	return prometheus.NewDesc("kubevirt_redfish_"+name, help, labels, nil)
}

type collector func(chan<- prometheus.Metric)

func (collector) Describe(out chan<- *prometheus.Desc) {
	for _, metric := range []*prometheus.Desc{
		planesMetric, stateMetric, guardedMetric, enabledMetric, desiredMetric, healthyMetric, quorumMetric, failedMetric, blockedMetric,
		waitingMetric, stalledMetric, failoverMetric, etcdMetric, lostMetric, expiryMetric, lifetimeMetric,
		maintenancesMetric, phaseMetric, stepMetric,
	} {
		out <- metric
	}
}

func (c collector) Collect(out chan<- prometheus.Metric) { c(out) }

// collect reads the cache on each scrape, so every replica reports the same values and a series ends with its object.
// It reports nothing until the cache has synced.
func collect(ctx context.Context, cache client.Reader, now time.Time, out gauges) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	var maintenances v1alpha1.HostMaintenanceList
	var planes v1alpha1.VirtualizedControlPlaneList
	groups, hosts, err := hosting.Groups(ctx, cache, now)
	if err != nil || cache.List(ctx, &maintenances, client.UnsafeDisableDeepCopy) != nil || cache.List(ctx, &planes, client.UnsafeDisableDeepCopy) != nil {
		return
	}
	collectPlanes(groups, hosts, maintenance.Requests(maintenances.Items...), out)
	collectCondition(planes.Items, v1alpha1.Stalled, stalledMetric, out)
	collectCondition(planes.Items, v1alpha1.FailoverReady, failoverMetric, out)
	collectMaintenances(maintenances.Items, now, out)
}

func collectCondition(planes []v1alpha1.VirtualizedControlPlane, conditionType string, metric *prometheus.Desc, out gauges) {
	for i := range planes {
		if c := meta.FindStatusCondition(planes[i].Status.Conditions, conditionType); c != nil {
			out.set(metric, oneIf(c.Status == metav1.ConditionTrue), planes[i].Namespace, planes[i].Name, c.Reason)
		}
	}
}

func collectPlanes(groups []*quorum.Group, hosts quorum.Nodes, requests []maintenance.Request, out gauges) {
	totals := map[quorum.State]int{quorum.Healthy: 0, quorum.Held: 0, quorum.Lost: 0, quorum.NotInstalled: 0, quorum.Stopped: 0, quorum.Starting: 0, quorum.Unknown: 0}
	for _, g := range groups {
		current := g.State()
		totals[current]++
		for state := range totals {
			out.set(stateMetric, oneIf(state == current), g.Namespace, g.Name, string(state))
		}
		out.set(guardedMetric, oneIf(g.IsProtectedByGuard()), g.Namespace, g.Name)
		out.set(enabledMetric, oneIf(g.Guarded), g.Namespace, g.Name)
		out.set(desiredMetric, g.Size(), g.Namespace, g.Name)
		out.set(healthyMetric, g.Count((*quorum.Member).Healthy), g.Namespace, g.Name)
		out.set(quorumMetric, g.Quorum(), g.Namespace, g.Name)
		out.set(failedMetric, hosts.Failed(g), g.Namespace, g.Name)
		if g.IsInstalled() {
			out.set(etcdMetric, oneIf(g.Unverified == ""), g.Namespace, g.Name)
		}
		reason, blocker := g.CheckNodes()
		out.set(blockedMetric, oneIf(blocker.Exists()), g.Namespace, g.Name, reason)
		out.set(waitingMetric, len(maintenance.Waits(g, hosts, requests)), g.Namespace, g.Name)
		collectLostMembers(g, hosts, out)
		if c := g.TargetCertificate(); c.Exists() {
			out.set(expiryMetric, int(c.NotAfter), g.Namespace, g.Name)
			out.set(lifetimeMetric, int(c.NotAfter-c.NotBefore), g.Namespace, g.Name)
		}
	}
	for state, n := range totals {
		out.set(planesMetric, n, string(state))
	}
}

func collectLostMembers(g *quorum.Group, hosts quorum.Nodes, out gauges) {
	for _, m := range g.Members {
		if host, isLost := hosts.LostOn(g, m); isLost {
			out.set(lostMetric, 1, g.Namespace, g.Name, m.Name, host, string(m.Cause()))
		}
	}
}

func collectMaintenances(all []v1alpha1.HostMaintenance, now time.Time, out gauges) {
	totals := map[v1alpha1.MaintenancePhase]int{v1alpha1.MaintenanceRunning: 0, v1alpha1.MaintenanceFailed: 0}
	for i := range all {
		m, phase := &all[i], all[i].Status.Phase
		totals[phase]++
		out.set(phaseMetric, 1, m.Name, string(phase))
		if host := maintenance.Current(m); host != nil && host.Since != nil && !phase.Ended() {
			out.set(stepMetric, int(max(0, now.Sub(host.Since.Time).Seconds())), m.Name, host.Name, string(host.Step))
		}
	}
	for phase, n := range totals {
		out.set(maintenancesMetric, n, string(phase))
	}
}

// gauges receives the samples of one scrape.
type gauges chan<- prometheus.Metric

func (out gauges) set(metric *prometheus.Desc, value int, labels ...string) {
	out <- prometheus.MustNewConstMetric(metric, prometheus.GaugeValue, float64(value), labels...)
}

func oneIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}
