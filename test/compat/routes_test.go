package compat

import (
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// The server runs on the baseline's objects, because some routes need a task, a session or a subscription.
func TestReleasedRoutesAndMetricsAreServed(t *testing.T) {
	t.Parallel()
	c := restoreCluster(t, baseline)
	config := harness.File(t, baseline.serverConfig(t))
	server := startServer(t, c, config)
	client := server.KeepAlive(t)

	// A metric with labels appears on first use: cause a config reload, a denied permission and a rejected reset.
	require.NoError(t, os.WriteFile(config, []byte(baseline.serverConfig(t)+"kubevirt: {timeout: 20}\n"), 0o600))
	require.NoError(t, c.faults.Inject("resource=virtualmachines/stop deny"))
	requireResetProtection(t, c, client)

	t.Run("routes", func(t *testing.T) { requireRoutes(t, client) })
	t.Run("metrics", func(t *testing.T) { requireMetrics(t, server.Metrics, baseline.read(t, "metrics-server.txt")) })
}

// requireRoutes sends PUT, which no route supports, to each released route and checks the methods in the Allow header.
func requireRoutes(t *testing.T, server harness.Client) {
	t.Helper()
	ids := strings.NewReplacer("{SystemId}", "cp.prod-0", "{ChassisId}", "vms", "{StorageId}", "virtio", "{DriveId}", "root", "TaskMonitors/{TaskId}", "TaskMonitors/1")
	for line := range strings.Lines(baseline.read(t, "routes.txt")) {
		route, methods, _ := strings.Cut(line, " ")
		path := resolveMembers(t, server, ids.Replace(route))
		response := server.With(admin).Do(t, "PUT "+path, nil)
		require.Equal(t, http.StatusMethodNotAllowed, response.Status, path)
		require.Subset(t, strings.Split(response.Header.Get("Allow"), ", "), strings.Fields(methods), route)
	}
}

// resolveMembers replaces each placeholder in path with the first member of the collection before it.
func resolveMembers(t *testing.T, server harness.Client, path string) string {
	t.Helper()
	collection, rest, found := strings.Cut(path, "/{")
	if !found {
		return path
	}
	var members []any
	harness.Eventually(t, func() bool {
		members, _ = server.With(admin).Do(t, "GET "+collection, nil).Body["Members"].([]any)
		return len(members) > 0
	}, "%s has no members", collection)
	_, rest, _ = strings.Cut(rest, "}")
	return resolveMembers(t, server, members[0].(map[string]any)["@odata.id"].(string)+rest)
}
