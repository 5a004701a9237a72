package controlplane

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

var noon = time.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)

// scrape returns the samples by name, without the common prefix, and label values.
func scrape(t *testing.T, cache client.Reader) map[string]float64 {
	t.Helper()
	registry := prometheus.NewPedanticRegistry()
	registry.MustRegister(collector(func(out chan<- prometheus.Metric) { collect(t.Context(), cache, noon, out) }))
	families, err := registry.Gather()
	require.NoError(t, err)
	samples := map[string]float64{}
	for _, family := range families {
		for _, metric := range family.GetMetric() {
			name := strings.TrimPrefix(family.GetName(), "kubevirt_redfish_")
			for _, label := range metric.GetLabel() {
				name += " " + label.GetValue()
			}
			samples[name] = metric.GetGauge().GetValue()
		}
	}
	return samples
}

// requireSeries requires that objects add or change exactly the wanted samples, until they are deleted.
func requireSeries(t *testing.T, want map[string]float64, objects ...client.Object) {
	t.Helper()
	cache := fake.NewClientBuilder().WithScheme(hosting.Scheme()).Build()
	empty := scrape(t, cache)
	for _, o := range objects {
		require.NoError(t, cache.Create(t.Context(), o))
	}
	got := scrape(t, cache)
	for name, value := range empty {
		if got[name] == value {
			delete(got, name)
		}
	}
	require.Equal(t, want, got)
	for _, o := range objects {
		require.NoError(t, cache.Delete(t.Context(), o))
	}
	require.Equal(t, empty, scrape(t, cache))
}

func TestMetricsNameEachControlPlane(t *testing.T) {
	managed := &v1alpha1.VirtualizedControlPlane{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: "prod"}}
	managed.Spec.Replicas = 5
	unmanaged := &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "cp2", Name: "vm", Labels: map[string]string{markers.Cluster: "prod"}}}
	requireSeries(t, map[string]float64{
		"control_planes NotInstalled": 1, "control_planes Stopped": 1,

		"control_plane_state prod cp1 NotInstalled": 1, "control_plane_state prod cp1 Healthy": 0, "control_plane_state prod cp1 Unknown": 0,
		"control_plane_state prod cp1 QuorumHeld": 0, "control_plane_state prod cp1 QuorumLost": 0, "control_plane_state prod cp1 Stopped": 0,
		"control_plane_state prod cp1 Starting":  0,
		"control_plane_desired_members prod cp1": 5, "control_plane_healthy_members prod cp1": 0, "control_plane_quorum_members prod cp1": 3,
		"control_plane_failed_members prod cp1": 0, "control_plane_guarded prod cp1": 1, "control_plane_guard_enabled prod cp1": 1,
		"control_plane_drain_blocked prod cp1 NoMemberBlocked": 0, "control_plane_waiting_drains prod cp1": 0,

		"control_plane_state prod cp2 NotInstalled": 0, "control_plane_state prod cp2 Healthy": 0, "control_plane_state prod cp2 Unknown": 0,
		"control_plane_state prod cp2 QuorumHeld": 0, "control_plane_state prod cp2 QuorumLost": 0, "control_plane_state prod cp2 Stopped": 1,
		"control_plane_state prod cp2 Starting":  0,
		"control_plane_desired_members prod cp2": 1, "control_plane_healthy_members prod cp2": 0, "control_plane_quorum_members prod cp2": 1,
		"control_plane_failed_members prod cp2": 0, "control_plane_guarded prod cp2": 0, "control_plane_etcd_verified prod cp2": 0,
		"control_plane_guard_enabled prod cp2":                 0,
		"control_plane_drain_blocked prod cp2 NoMemberBlocked": 0, "control_plane_waiting_drains prod cp2": 0,
	}, managed, unmanaged)
}

func TestMetricsShowAHealthyControlPlaneThatBlocksDrains(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyRerunOnFailure)
	for cordoned, want := range map[string]float64{"host-0": 1, "host-1": 0} {
		builder := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(fixture.Namespaced(o)...)
		for name, node := range o.Nodes {
			node.Spec.Unschedulable = name == cordoned
			builder.WithObjects(node)
		}
		require.Subset(t, scrape(t, builder.Build()), map[string]float64{
			"control_plane_state prod cp1 Healthy": 1, "control_plane_etcd_verified prod cp1": 0, "control_plane_failed_members prod cp1": 0,
			"control_plane_drain_blocked prod cp1 MemberCannotRestart": 1, "control_plane_waiting_drains prod cp1": want,
		})
	}
}

func TestMembersThatARefusedEvictionStopsAreNotGuardedButRaiseAlerts(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.VMIs[1].Spec.EvictionStrategy = new(kubevirtv1.EvictionStrategyExternal)
	cache := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(fixture.Namespaced(o)...).Build()
	require.Subset(t, scrape(t, cache), map[string]float64{"control_plane_guarded prod cp1": 0, "control_plane_guard_enabled prod cp1": 1})
}

func TestMetricsShowAStalledChangeAndFailoverRoom(t *testing.T) {
	for status, want := range map[metav1.ConditionStatus]float64{metav1.ConditionTrue: 1, metav1.ConditionFalse: 0} {
		plane := fixture.ControlPlane("cp1").Plane
		plane.Status.Conditions = []metav1.Condition{
			{Type: v1alpha1.Stalled, Status: status, Reason: v1alpha1.ReasonImportFailed},
			{Type: v1alpha1.FailoverReady, Status: status, Reason: v1alpha1.ReasonRoomUsedUp},
		}
		cache := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(plane).Build()
		require.Subset(t, scrape(t, cache), map[string]float64{
			"control_plane_stalled prod cp1 ImportFailed": want, "control_plane_failover_ready prod cp1 RoomUsedUp": want,
		})
	}
}

// scrapeMatching returns the samples of a control plane whose names have the prefix.
func scrapeMatching(t *testing.T, o *quorum.Objects, prefix string) map[string]float64 {
	t.Helper()
	builder := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(fixture.Namespaced(o)...)
	for _, node := range o.Nodes {
		builder.WithObjects(node)
	}
	samples := scrape(t, builder.Build())
	maps.DeleteFunc(samples, func(name string, _ float64) bool { return !strings.HasPrefix(name, prefix) })
	return samples
}

func TestMetricsShowTheFirstCertificateToExpireOnlyWhileConnected(t *testing.T) {
	const prefix = "control_plane_certificate_"
	o := fixture.ControlPlane("cp1")
	for i, c := range []quorum.Certificate{{NotBefore: 100, NotAfter: 900}, {NotBefore: 200, NotAfter: 500}, {}} {
		o.VMs[i].Annotations[markers.TargetHealth] = quorum.Verdict{Version: quorum.VerdictVersion, Certificate: c}.Encode()
	}
	require.Empty(t, scrapeMatching(t, o, prefix))
	o.Plane.Spec.Health.Target = &v1alpha1.Target{SecretName: "reader"}
	require.Equal(t, map[string]float64{
		prefix + "expiry_timestamp_seconds prod cp1": 500, prefix + "lifetime_seconds prod cp1": 300,
	}, scrapeMatching(t, o, prefix))
}

func TestMetricsNameALostMemberAndItsNode(t *testing.T) {
	const prefix = "control_plane_member_lost "
	type edit = func(*quorum.Objects)
	dies := func(o *quorum.Objects) { o.Nodes["host-0"].Status.Conditions = nil }
	cordoned := func(o *quorum.Objects) { o.Nodes["host-0"].Spec.Unschedulable = true }
	deleted := func(o *quorum.Objects) { delete(o.Nodes, "host-0") }
	notInstalled := func(o *quorum.Objects) { o.Plane.Status.Members[0].Installed = false }
	starts := func(o *quorum.Objects) {
		o.VMIs[0].Status = kubevirtv1.VirtualMachineInstanceStatus{Phase: kubevirtv1.Scheduling}
		o.Launchers[0].Spec.NodeName = ""
	}
	fitsNowhere := func(o *quorum.Objects) {
		o.VMIs[0].Status.Conditions = []kubevirtv1.VirtualMachineInstanceCondition{{Type: "PodScheduled", Reason: "Unschedulable"}}
	}
	for name, c := range map[string]struct {
		edits []edit
		want  string
	}{
		"healthy":                  {nil, ""},
		"not fenced":               {[]edit{dies}, "NodeLost prod cp1 host-0 prod-0"},
		"not installed":            {[]edit{dies, notInstalled}, ""},
		"fenced and moving":        {[]edit{dies, starts}, ""},
		"fenced without a spare":   {[]edit{dies, starts, fitsNowhere}, "NodeFailed prod cp1 host-0 prod-0"},
		"its node is deleted":      {[]edit{deleted, starts, fitsNowhere}, "NoNode prod cp1  prod-0"},
		"it waits for maintenance": {[]edit{cordoned, starts, fitsNowhere}, ""},
	} {
		o := fixture.ControlPlane("cp1")
		for _, edit := range c.edits {
			edit(o)
		}
		want := map[string]float64{}
		if c.want != "" {
			want[prefix+c.want] = 1
		}
		require.Equal(t, want, scrapeMatching(t, o, prefix), name)
	}
}

func TestMetricsNameTheNodeUnderMaintenance(t *testing.T) {
	newMaintenance := func(name string, phase v1alpha1.MaintenancePhase, steps ...v1alpha1.HostStep) client.Object {
		m := &v1alpha1.HostMaintenance{ObjectMeta: metav1.ObjectMeta{Name: name}, Status: v1alpha1.HostMaintenanceStatus{Phase: phase}}
		for i, step := range steps {
			m.Status.Hosts = append(m.Status.Hosts, v1alpha1.HostStatus{Name: string(rune('a' + i)), Step: step})
			if step != v1alpha1.HostQueued {
				m.Status.Hosts[i].Since = &metav1.MicroTime{Time: noon.Add(-time.Hour)}
			}
		}
		return m
	}
	requireSeries(t, map[string]float64{
		"host_maintenances Running": 2, "host_maintenances Aborted": 1,
		"host_maintenance_phase firmware Running": 1, "host_maintenance_phase next Running": 1, "host_maintenance_phase old Aborted": 1,
		"host_maintenance_step_age_seconds b firmware Holding": 3600,
	},
		newMaintenance("firmware", v1alpha1.MaintenanceRunning, v1alpha1.HostDone, v1alpha1.HostHolding, v1alpha1.HostQueued),
		newMaintenance("next", v1alpha1.MaintenanceRunning, v1alpha1.HostQueued),
		newMaintenance("old", v1alpha1.MaintenanceAborted, v1alpha1.HostHolding))
}
