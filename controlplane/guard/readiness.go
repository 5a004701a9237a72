package guard

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
)

const permissionInterval = time.Minute

// serveReadiness names a permission that was withdrawn after the start, but stays ready. All replicas lose it together,
// and a Service without endpoints would let every eviction pass. A guard that cannot evaluate one denies it.
func (s *server) serveReadiness(w http.ResponseWriter, _ *http.Request) {
	if _, err := s.certificate.current(nil); err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	if problem := s.permissions.Problem(); problem != "" {
		_, _ = fmt.Fprintln(w, "warning:", problem)
	}
}

// watchPermissions begins with a pause, because the controller starts only with all its permissions.
func (s *server) watchPermissions(ctx context.Context) {
	_ = wait.PollUntilContextCancel(ctx, permissionInterval, false, func(ctx context.Context) (bool, error) {
		if err := s.permissions.Check(ctx); err != nil {
			s.Logger.Debug("permissions are unknown", "err", err) // the watches report an outage
		}
		return false, nil
	})
}

func missingPermissionsMetric(checker *permission.Checker) prometheus.Collector {
	return prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "kubevirt_redfish_controller_missing_permissions", Help: "Required permissions that the controller has lost since its start, or lacks in a listed namespace.",
	}, func() float64 { return float64(checker.Count()) })
}
