package redfish_test

import (
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestAuditNamesNamespace(t *testing.T) {
	const legacy, image = system + "legacy", `{"Image":"` + iso + `"}`
	for name, test := range map[string]struct {
		request *http.Request
		status  int
		system  string
	}{
		"legacy ID":           {post("operator", legacy+reset, resetOn), 204, "legacy"},
		"enhanced alias":      {post("operator", system+"cp1.legacy"+reset, resetOn), 204, "legacy"},
		"legacy URI":          {post("operator", chassis+"cp1/Systems/legacy"+reset, resetOn), 204, "legacy"},
		"manager":             {post("operator", manager+"legacy/VirtualMedia/Cd"+insertMedia, image), 204, "legacy"},
		"chassis":             {patch(chassis+"legacy", `{"AssetTag":"a"}`), 200, "legacy"},
		"invalid body":        {post("operator", legacy+reset, "{"), 400, "legacy"},
		"invalid query":       {post("operator", legacy+reset+"?$top=1", resetOn), 400, "legacy"},
		"unknown device":      {post("operator", legacy+"/VirtualMedia/Floppy"+ejectMedia, ""), 404, "legacy"},
		"missing privilege":   {post("operator", manager+"legacy/Actions/Manager.Reset", ""), 403, "legacy"},
		"failed precondition": {withHeader(patch(legacy, plainBoot), "If-Match", `"old"`), 412, "legacy"},
		"hidden VM":           {post("reader", node0+reset, resetOn), 404, "cp1.node-0"},
		"wrong password":      {post("stranger", node0+reset, resetOn), 401, "cp1.node-0"},
	} {
		t.Run(name, func(t *testing.T) {
			records, _ := captureLog(t, newBackend(), test.request)
			want := logEntry{"msg": "audit", "status": float64(test.status), "system": test.system, "namespace": "cp1"}
			require.Subset(t, records[len(records)-1], want)
		})
	}
}

// A bare name means nothing to a caller who sees no such VM, so the record must not guess a namespace.
func TestAuditNamesPathOfUnresolvedVM(t *testing.T) {
	for _, uri := range []string{system + "legacy" + reset, system + "cp1.gone" + reset} {
		records, _ := captureLog(t, newBackend(), post("reader", uri, resetOn))
		require.Subset(t, records[len(records)-1], logEntry{"msg": "audit", "system": "", "namespace": "", "path": uri})
	}
}

func TestAuditLogNamesNamespaceOfRejectedRequests(t *testing.T) {
	s := redfish.New(options(newBackend()))
	require.Equal(t, http.StatusBadRequest, serve(s, post("operator", system+"legacy"+reset+"?$top=1", resetOn)).Code)
	entries := readLogEntries(t, s, "operator", manager+"legacy"+auditEntries)
	require.Len(t, entries, 1)
	require.Contains(t, entries[0]["Message"], "returned 400 for VM legacy in namespace cp1.")
}

func TestChangeBeforeRequiredPasswordChangeIsAudited(t *testing.T) {
	var log strings.Builder
	opts, principal := options(newBackend()), callers["operator"]
	principal.MustChangePassword = true
	opts.Authenticator, opts.Logger = fixedAuthenticator(principal), slog.New(slog.NewTextHandler(&log, nil))
	s := redfish.New(opts)
	require.Equal(t, http.StatusForbidden, serve(s, get("", system+"legacy")).Code)
	require.NotContains(t, log.String(), "msg=audit")
	require.Equal(t, http.StatusForbidden, serve(s, post("", system+"legacy"+reset, resetOn)).Code)
	require.Contains(t, log.String(), "system=legacy namespace=cp1 status=403")
}
