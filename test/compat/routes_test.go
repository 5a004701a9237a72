package compat

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// requireRoutes sends PUT, which no route supports, to each released route and checks the methods in the Allow header.
func requireRoutes(t *testing.T, server harness.Client, r release) {
	t.Helper()
	ids := strings.NewReplacer("{SystemId}", "cp.prod-0", "{ChassisId}", "vms", "{StorageId}", "virtio", "{DriveId}", "root", "TaskMonitors/{TaskId}", "TaskMonitors/1")
	for line := range strings.Lines(r.read(t, "routes.txt")) {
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
