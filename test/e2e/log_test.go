package e2e

import (
	"net/http"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// logged reads the entries of a log, in their order.
func logged(t *testing.T, p *Product, user auth.UserName, log string) []map[string]any {
	t.Helper()
	members, _ := p.Get(t, user, log+"/Entries")["Members"].([]any)
	entries := make([]map[string]any, len(members))
	for i, member := range members {
		uri, _ := member.(map[string]any)["@odata.id"].(string)
		entries[i] = p.Get(t, user, uri)
	}
	return entries
}

func reasons(entries []map[string]any) []any {
	found := make([]any, len(entries))
	for i, e := range entries {
		found[i] = e["MessageId"]
	}
	return found
}

// What the cluster says of a machine is in the log of its System, the same on all replicas and over a restart, and what
// clients did in that of its Manager.
func TestLogsTellWhatHappenedToAMachine(t *testing.T) {
	t.Parallel()
	both, config := replicas(t, 2)
	a, b := both[0], both[1]
	const log = "/redfish/v1/Systems/cp1.node-1/LogServices/Events"
	require.Equal(t, http.StatusNoContent, a.Reset(t, Operator, "cp1.node-1", "On").Status)
	a.WaitPower(t, Operator, "cp1.node-1", "On")
	whole := func(p *Product) {
		poll.Until(t, func() bool {
			found := reasons(logged(t, p, Operator, log))
			return slices.Contains(found, "Started") && slices.Contains(found, "SuccessfulCreate")
		}, patience, 10*time.Millisecond, "of the VM as well as of its instance")
	}
	same := func(p *Product) {
		whole(p)
		eventually(t, "it is the same on all", func() bool { // each watch brings it in its own time
			return reflect.DeepEqual(logged(t, a, Operator, log), logged(t, p, Operator, log))
		})
	}
	whole(a)
	same(b)
	same(Start(t, config))
	entries := logged(t, a, Operator, log)
	require.Equal(t, "Started", entries[0]["MessageId"], "the last one first")

	audit := logged(t, a, Operator, "/redfish/v1/Managers/cp1.node-1/LogServices/Audit")
	require.Len(t, audit, 1)
	require.Contains(t, audit[0]["Message"], `reset="On" was answered 204`)
	require.Equal(t, string(Operator), audit[0]["Username"])
}

// A log costs the cluster nothing to read, and hides what its reader may not see.
func TestLogsAreReadFromMemoryAndHidden(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	const log = "/redfish/v1/Systems/cp1.node-1/LogServices/Events"
	require.Equal(t, http.StatusNoContent, p.Reset(t, Operator, "cp1.node-1", "On").Status)
	poll.Until(t, func() bool { return len(logged(t, p, Operator, log)) >= 2 }, patience, 10*time.Millisecond)
	before := p.Calls.Load()
	entries := logged(t, p, Operator, log)
	require.Equal(t, before, p.Calls.Load())
	require.Equal(t, http.StatusNotFound, p.Do(t, Operator, http.MethodGet, "/redfish/v1/Systems/cp1.node-0/LogServices/Events/Entries", nil).Status)
	id, _ := entries[0]["Id"].(string)
	require.Equal(t, http.StatusNotFound, p.Do(t, Operator, http.MethodGet, "/redfish/v1/Systems/cp1.node-0/LogServices/Events/Entries/"+id, nil).Status)
	require.Equal(t, http.StatusNotFound, p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp1.node-0/LogServices/Events/Entries/"+id, nil).Status, "of another machine")
}

// Without the right to read Events all but the log works, and the log says that it is off.
func TestWithoutTheRightToEventsTheLogIsOff(t *testing.T) {
	t.Parallel()
	cluster, err := sim.Start(t.Context(), sim.Options{Fleet: sim.DefaultFleet()})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	require.NoError(t, cluster.Faults().Inject("resource=events deny"))
	p := Start(t, Config{Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}})
	const log = "/redfish/v1/Systems/cp1.node-1/LogServices/Events"
	poll.Until(t, func() bool { return p.Get(t, Admin, log)["ServiceEnabled"] == false }, patience, 10*time.Millisecond)
	require.Empty(t, logged(t, p, Admin, log))
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp1.node-1", "On").Status)
	p.WaitPower(t, Admin, "cp1.node-1", "On")
	require.Len(t, p.Log.Records("the service lacks a right on the cluster"), 1)
}
