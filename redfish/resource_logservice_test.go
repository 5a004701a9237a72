package redfish_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const auditEntries = "/LogServices/Audit/Entries"

func readLogEntries(t *testing.T, s *redfish.Service, user, uri string) []map[string]any {
	t.Helper()
	var list struct{ Members []map[string]any }
	resp := serve(s, get(user, uri))
	require.Equal(t, http.StatusOK, resp.Code, resp.Body)
	require.NoError(t, json.Unmarshal(resp.Body.Bytes(), &list))
	entries := make([]map[string]any, len(list.Members))
	for i, member := range list.Members {
		resp := serve(s, get(user, member["@odata.id"].(string)))
		require.Equal(t, http.StatusOK, resp.Code, resp.Body)
		require.NoError(t, json.Unmarshal(resp.Body.Bytes(), &entries[i]))
		delete(entries[i], "@odata.etag")
		require.Equal(t, entries[i], member, "the collection holds whole entries")
	}
	return entries
}

// Entries are newest first, and name the user only to those who may see that user's sessions.
func TestAuditLogListsWrites(t *testing.T) {
	s := redfish.New(options(newBackend()))
	require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodPost, node0+reset, "operator", resetOn)).Code)
	require.Equal(t, http.StatusBadRequest, serve(s, request(http.MethodPost, node0+reset, "admin", `{"ResetType":"Nonsense"}`)).Code)
	require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodPost, system+"cp2.node-0"+reset, "admin", resetOn)).Code)
	serve(s, get("operator", node0))

	entries := readLogEntries(t, s, "operator", manager+"cp1.node-0"+auditEntries)
	require.Len(t, entries, 2, "excludes reads and other VMs")
	action := "POST /redfish/v1/Systems/cp1.node-0/Actions/ComputerSystem.Reset"
	require.Equal(t, action+" returned 400 for VM node-0 in namespace cp1.", entries[0]["Message"])
	require.Equal(t, "Warning", entries[0]["Severity"])
	require.NotContains(t, entries[0], "Username", "another user's entry")
	require.NotContains(t, entries[0], "OriginAddress")
	require.Equal(t, action+` reset="On" returned 204 for VM node-0 in namespace cp1.`, entries[1]["Message"])
	require.Equal(t, "operator", entries[1]["Username"])
	require.Equal(t, "https://192.0.2.1", entries[1]["OriginAddress"])

	entries = readLogEntries(t, s, "admin", manager+"cp1.node-0"+auditEntries)
	require.Equal(t, "admin", entries[0]["Username"])
	require.Equal(t, "operator", entries[1]["Username"])
	require.Equal(t, http.StatusNotFound, serve(s, get("reader", manager+"cp1.node-0"+auditEntries)).Code)
	require.Equal(t, http.StatusNotFound, serve(s, get("reader", entries[0]["@odata.id"].(string))).Code)
}

func TestAuditLogListsDeniedWrites(t *testing.T) {
	s := redfish.New(options(newBackend()))
	require.Equal(t, http.StatusForbidden, serve(s, request(http.MethodPost, system+"cp2.node-0"+reset, "reader", resetOn)).Code)
	require.Equal(t, http.StatusNotFound, serve(s, request(http.MethodPost, node0+reset, "reader", resetOn)).Code)
	require.Len(t, readLogEntries(t, s, "admin", manager+"cp2.node-0"+auditEntries), 1)
	require.Empty(t, readLogEntries(t, s, "admin", manager+"cp1.node-0"+auditEntries), "a request for a hidden VM is not in its log")
}

// The requests are invalid, because it is the backend that keeps and bounds the accepted changes.
func TestAuditLogIsBoundedPerVM(t *testing.T) {
	s := redfish.New(options(newBackend()))
	serve(s, request(http.MethodPost, system+"cp2.node-0"+reset, "admin", "{"))
	for range 100 {
		serve(s, request(http.MethodPost, node0+reset, "admin", "{"))
	}
	entries := readLogEntries(t, s, "admin", manager+"cp1.node-0"+auditEntries)
	require.Len(t, entries, 32)
	ids := map[any]bool{}
	for _, e := range entries {
		ids[e["Id"]] = true
	}
	require.Len(t, ids, 32)
	require.Len(t, readLogEntries(t, s, "admin", manager+"cp2.node-0"+auditEntries), 1)
}

func TestOtherRequestsCannotDisplaceAcceptedChanges(t *testing.T) {
	const vm = system + "cp2.node-0"
	for name, flood := range map[string]func() *http.Request{
		"denied":  func() *http.Request { return post("reader", vm+reset, resetOn) },
		"invalid": func() *http.Request { return post("admin", vm+reset, "{") },
		"no change": func() *http.Request {
			return request(http.MethodPatch, vm+"/VirtualMedia/Cd", "admin", `{"WriteProtected":true}`)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := redfish.New(options(newBackend()))
			require.Equal(t, http.StatusNoContent, serve(s, post("admin", vm+reset, resetOn)).Code)
			for range 100 {
				serve(s, flood())
			}
			entries := readLogEntries(t, s, "admin", manager+"cp2.node-0"+auditEntries)
			require.Len(t, entries, 33)
			require.Contains(t, entries[32]["Message"], `reset="On" returned 204`)
		})
	}
}

func TestLogURIsAndPaging(t *testing.T) {
	s := redfish.New(options(newBackend()))
	for _, uri := range []string{
		node0 + "/LogServices/Audit", node0 + auditEntries, manager + "cp1.node-0/LogServices/Events", node0 + "/LogServices/Events/Entries/e3",
		manager + "cp1.node-0" + auditEntries + "/e1",
	} {
		require.Equal(t, http.StatusNotFound, serve(s, get("admin", uri)).Code, uri)
	}
	resp := serve(s, get("admin", node0+"/LogServices/Events/Entries?$top=1"))
	require.Contains(t, resp.Body.String(), `"Members@odata.count":2`)
	require.Contains(t, resp.Body.String(), "$skip=1")
	require.Contains(t, resp.Body.String(), "/e2")
}

func TestQueriesKeepLogEntriesWhole(t *testing.T) {
	s := redfish.New(options(newBackend()))
	const uri = node0 + "/LogServices/Events/Entries"
	members := func(query string) any { return decodeOK(t, serve(s, get("admin", uri+query)))["Members"] }
	all := members("").([]any)
	require.Len(t, all, 2)
	require.Contains(t, all[0], "Message")
	for query, want := range map[string][]any{
		"?$top=1": all[:1], "?$skip=1": all[1:], "?$skip=9": {}, "?$filter=Id+eq+'e1'": all[1:], "?$expand=.": all, "?$expand=*": all, "?$expand=.($levels=2)": all,
	} {
		require.Equal(t, want, members(query), query)
	}
	first := members("?$expand=*($levels=2)").([]any)[0].(map[string]any)
	require.Equal(t, "cp1.node-0", jsonAt(t, first, "Links", "OriginOfCondition", "Id"))
}

func TestEventLogIsDisabledWithoutPermission(t *testing.T) {
	f := newBackend()
	f.machines[0].events, f.machines[0].eventsErr = nil, fmt.Errorf("events: %w", redfish.ErrForbidden)
	s := redfish.New(options(f))
	require.Empty(t, readLogEntries(t, s, "admin", node0+"/LogServices/Events/Entries"))
	resp := serve(s, get("admin", node0+"/LogServices/Events"))
	require.Contains(t, resp.Body.String(), `"ServiceEnabled":false`)
	f.machines[0].eventsErr = redfish.ErrNotReady
	require.Equal(t, http.StatusServiceUnavailable, serve(s, get("admin", node0+"/LogServices/Events")).Code)
}

func TestAuditLogOmitsSecrets(t *testing.T) {
	s := redfish.New(options(newBackend()))
	body := `{"Image":"http://img.example.test/a.iso?token=hunter2","UserName":"hunter2","Password":"hunter2"}`
	serve(s, request(http.MethodPost, emptyCD+"/Actions/VirtualMedia.InsertMedia", "admin", body))
	entries := readLogEntries(t, s, "admin", manager+"cp1.node-0"+auditEntries)
	require.Len(t, entries, 1)
	text, err := json.Marshal(entries)
	require.NoError(t, err)
	require.NotContains(t, string(text), "hunter2")
	require.Contains(t, string(text), `InsertMedia image=\"http://img.example.test\" returned`)
}
