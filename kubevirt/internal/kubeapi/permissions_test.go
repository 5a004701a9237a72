package kubeapi

import (
	"log/slog"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
)

func TestDenialIsAMetricUntilThePermissionIsGranted(t *testing.T) {
	p := NewPermissions(slog.New(slog.DiscardHandler), prometheus.NewRegistry(), time.Now)
	p.RecordDenied(StopVMs, "cp1")
	require.InDelta(t, 1, testutil.ToFloat64(p.gauge.WithLabelValues("update virtualmachines/stop", "cp1")), 0)
	require.False(t, p.Observe(StopVMs, "cp1", nil))
	require.Zero(t, testutil.CollectAndCount(p.gauge))
}
