package controlplane

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const controllerRoles = baseManifests + "/controller/rbac.yaml"

// withdrawEvictionLease leaves the controller's Role as it was before evictions were recorded in a Lease.
func (e *env) withdrawEvictionLease() (restore func()) {
	e.Helper()
	restore = func() { e.kubectl("apply", "-f", controllerRoles, "--namespace", markers.Product).succeeds() }
	e.Cleanup(restore)
	e.kubectl("patch", "role", "kubevirt-redfish-controller", "--namespace", markers.Product, "--type=json", "--patch", `[
  {"op": "test", "path": "/rules/3/resourceNames/2", "value": "kubevirt-redfish-evictions"},
  {"op": "remove", "path": "/rules/3/resourceNames/2"}]`).succeeds()
	e.eventually("the permission is gone", func() bool {
		return e.kubectl("auth", "can-i", "get", "leases/kubevirt-redfish-evictions", "--namespace", markers.Product, asController).fails()
	})
	return restore
}

func (e *env) waitReadiness(r harness.Server, status int, text string) {
	e.Helper()
	e.eventually("/readyz says "+http.StatusText(status)+": "+text, func() bool {
		got := r.Metrics.Try(e, "GET /readyz", nil)
		return got.Status == status && strings.Contains(got.Text, text)
	})
}

func TestControllerStartsOnlyWithItsPermissionsAndStaysInServiceWithout(t *testing.T) {
	const missing = "get, update leases.coordination.k8s.io kubevirt-redfish-evictions"
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	require.Zero(t, e.controller.Terminate(t))
	leaderLease := func() string {
		return e.kubectl("get", "lease", markers.LeaderLease, "--namespace", markers.Product, "--ignore-not-found", "-o", "jsonpath={.spec}").succeeds()
	}

	t.Log("at the start")
	restore, before := e.withdrawEvictionLease(), leaderLease()
	r := e.launchReplica(harness.Product(t), e.guard)
	e.waitReadiness(r, http.StatusServiceUnavailable, missing)
	r.Metrics.Get(t, "/healthz")
	require.Contains(t, e.run(0, "status"), "does not reach the eviction guard")
	require.Equal(t, before, leaderLease())
	restore()
	e.waitReadiness(r, http.StatusOK, "")
	e.waitEvictable("cp-0")

	t.Log("later")
	e.withdrawEvictionLease()
	e.waitDenied("cp-0", "failed to evaluate the eviction")
	require.Contains(t, e.run(3, "check-drain", p.host(0)), "failed to evaluate the eviction")
	e.waitReadiness(r, http.StatusOK, missing)
	metrics := r.Metrics.Get(t, "/metrics").Text
	require.Contains(t, metrics, "\nkubevirt_redfish_controller_missing_permissions 2\n")
	require.Regexp(t, `\nkubevirt_redfish_guard_failures_total [1-9]`, metrics)
	require.Zero(t, r.Terminate(t))
	e.proxy.forbidden = harness.Log{}
}
