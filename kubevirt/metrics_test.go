package kubevirt

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// taskGauges returns the samples of the task collector, by name without the common prefix, and label values.
func taskGauges(t *testing.T, b *Backend) map[string]float64 {
	t.Helper()
	registry := prometheus.NewPedanticRegistry()
	registry.MustRegister(taskCollector{b})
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

func (b *Backend) cacheVM(namespace, name string, medium *model.Medium, start *record.PendingStart) {
	vm := modeltest.VM(namespace, name, 1)
	if medium != nil {
		vm.Annotations.MediaCd = medium.String()
	}
	if start != nil {
		vm.Annotations.PowerOn = start.String()
	}
	b.store.SetVM(vm.Key, vm)
}

func TestGaugesCountImportsAndPendingStarts(t *testing.T) {
	b := newOfflineBackend()
	b.Now = func() time.Time { return modeltest.Noon.Add(time.Minute) }
	idle := map[string]float64{
		"imports running": 0, "imports failed": 0, "oldest_import_age_seconds": 0, "pending_starts": 0, "oldest_pending_start_age_seconds": 0,
	}
	require.Equal(t, idle, taskGauges(t, b))

	old, start := modeltest.Medium("importing"), modeltest.PendingStart("a")
	old.Since = modeltest.Noon.Add(-9 * time.Minute)
	b.cacheVM("cp1", "old", old, start)
	b.cacheVM("cp1", "new", modeltest.Medium("importing"), nil)
	b.cacheVM("cp1", "failed", modeltest.Medium("failed"), start.WithOutcome(record.StartFailed, remedy.Failure{}, modeltest.Noon))
	b.cacheVM("cp1", "ejected", modeltest.Medium("failed").AsEjected(modeltest.Noon), nil)
	b.cacheVM("cp1", "cancelled", modeltest.Medium("importing").AsEjected(modeltest.Noon), nil)
	b.cacheVM("cp1", "ready", modeltest.Medium("importing").AsAttached(false, modeltest.Noon), nil)
	b.cacheVM("cp1", "restarting", nil, start)
	b.cacheVM("hidden", "old", old, start)
	require.Equal(t, map[string]float64{
		"imports running": 2, "imports failed": 2, "oldest_import_age_seconds": 600, "pending_starts": 2, "oldest_pending_start_age_seconds": 60,
	}, taskGauges(t, b))

	for _, name := range []string{"old", "new", "restarting"} {
		b.store.SetVM(model.Key{Namespace: "cp1", Name: name}, nil)
	}
	b.Now = func() time.Time { return modeltest.Noon.Add(61 * time.Minute) }
	require.Equal(t, idle, taskGauges(t, b), "failures expire with their tasks")
}

// newBusyBackend caches n VMs. Each imports an image of its own and waits to start.
func newBusyBackend(tb testing.TB, n int) (*Backend, *prometheus.Registry) {
	tb.Helper()
	registry := prometheus.NewRegistry()
	b, err := New(Options{
		Config: &rest.Config{}, Exposure: auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}),
		Logger: slog.New(slog.DiscardHandler), Metrics: registry,
	})
	require.NoError(tb, err)
	tb.Cleanup(b.reconciler.queue.ShutDown)
	for i := range n {
		medium := modeltest.Medium("importing")
		medium.Image, medium.UserName = fmt.Sprintf("https://img.example.test/%d.iso", i), fmt.Sprint("user-", i)
		b.cacheVM("cp1", fmt.Sprint("node-", i), medium, modeltest.PendingStart("a"))
	}
	return b, registry
}

func TestNumberOfSeriesDoesNotDependOnVMs(t *testing.T) {
	_, empty := newBusyBackend(t, 0)
	b, busy := newBusyBackend(t, 10_000)
	require.Equal(t, 10_000, int(taskGauges(t, b)["imports running"]))
	require.Equal(t, testutil.CollectAndCount(empty), testutil.CollectAndCount(busy))
}

func BenchmarkScrapeOf10000ImportingVMs(b *testing.B) {
	_, registry := newBusyBackend(b, 10_000)
	for b.Loop() {
		_, err := registry.Gather()
		require.NoError(b, err)
	}
}

func TestMissingPermissionsEndWithTheirChassis(t *testing.T) {
	cluster := startCluster(t)
	require.NoError(t, cluster.Faults().Inject("resource=virtualmachines deny"))
	b, _ := cluster.startReplica(t)
	missing := func() int {
		return testutil.CollectAndCount(b.Metrics.(*prometheus.Registry), "kubevirt_redfish_missing_rights")
	}
	require.Equal(t, 1, missing())
	b.Expose(auth.NewExposure(nil))
	poll.Until(t, func() bool { return missing() == 0 }, poll.Timeout, time.Millisecond)
}
