package e2e

import (
	"net/http"
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

func logEntries(t *testing.T, p *Product, user auth.UserName, log string) []map[string]any {
	t.Helper()
	members, _ := p.Get(t, user, log+"/Entries")["Members"].([]any)
	entries := make([]map[string]any, len(members))
	for i, member := range members {
		uri, _ := member.(map[string]any)["@odata.id"].(string)
		entries[i] = p.Get(t, user, uri)
	}
	return entries
}

func messageIDs(entries []map[string]any) []any {
	found := make([]any, len(entries))
	for i, e := range entries {
		found[i] = e["MessageId"]
	}
	return found
}

// The system's log lists Kubernetes Events, identically on all replicas. The manager's log lists client requests.
func TestLogServicesListEventsAndAuditEntries(t *testing.T) {
	t.Parallel()
	both, config := startReplicas(t, 2)
	a, b := both[0], both[1]
	const log = "/redfish/v1/Systems/cp1.node-1/LogServices/Events"
	require.Equal(t, http.StatusNoContent, a.Reset(t, Operator, "cp1.node-1", "On").Status)
	a.WaitPower(t, Operator, "cp1.node-1", "On")
	waitComplete := func(p *Product) {
		harness.Eventually(t, func() bool {
			found := messageIDs(logEntries(t, p, Operator, log))
			return slices.Contains(found, "Started") && slices.Contains(found, "SuccessfulCreate")
		}, "Events of both the VM and the VMI")
	}
	waitInSync := func(p *Product) {
		waitComplete(p)
		harness.Eventually(t, func() bool {
			return reflect.DeepEqual(logEntries(t, a, Operator, log), logEntries(t, p, Operator, log))
		}, "the replicas are in sync")
	}
	waitComplete(a)
	waitInSync(b)
	waitInSync(Start(t, config))
	entries := logEntries(t, a, Operator, log)
	require.Equal(t, "Started", entries[0]["MessageId"], "newest first")

	audit := logEntries(t, a, Operator, "/redfish/v1/Managers/cp1.node-1/LogServices/Audit")
	require.Len(t, audit, 1)
	require.Contains(t, audit[0]["Message"], `reset="On" returned 204`)
	require.Equal(t, string(Operator), audit[0]["Username"])
}

// Reading a log makes no API requests, and logs of hidden VMs return 404.
func TestLogsAreReadFromMemoryAndHidden(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	const log = "/redfish/v1/Systems/cp1.node-1/LogServices/Events"
	require.Equal(t, http.StatusNoContent, p.Reset(t, Operator, "cp1.node-1", "On").Status)
	harness.Eventually(t, func() bool { return len(logEntries(t, p, Operator, log)) >= 2 })
	before := p.Calls.Load()
	entries := logEntries(t, p, Operator, log)
	require.Equal(t, before, p.Calls.Load())
	require.Equal(t, http.StatusNotFound, p.Do(t, Operator, http.MethodGet, "/redfish/v1/Systems/cp1.node-0/LogServices/Events/Entries", nil).Status)
	id, _ := entries[0]["Id"].(string)
	require.Equal(t, http.StatusNotFound, p.Do(t, Operator, http.MethodGet, "/redfish/v1/Systems/cp1.node-0/LogServices/Events/Entries/"+id, nil).Status)
	require.Equal(t, http.StatusNotFound, p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp1.node-0/LogServices/Events/Entries/"+id, nil).Status, "the entry belongs to another VM")
}

func TestEventLogIsDisabledWithoutPermission(t *testing.T) {
	t.Parallel()
	cluster := simcluster.Start(t, sim.Options{Fleet: sim.DefaultFleet()})
	require.NoError(t, cluster.Faults().Inject("resource=events deny"))
	p := Start(t, Config{Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}})
	const log = "/redfish/v1/Systems/cp1.node-1/LogServices/Events"
	harness.Eventually(t, func() bool { return p.Get(t, Admin, log)["ServiceEnabled"] == false })
	require.Empty(t, logEntries(t, p, Admin, log))
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp1.node-1", "On").Status)
	p.WaitPower(t, Admin, "cp1.node-1", "On")
	p.Stop()
	require.Len(t, p.Log.Records(permissionDeniedMessage), 2, "one each for watching and creating Events")
}
