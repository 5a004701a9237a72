package redfish_test

import (
	"context"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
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

func changeRecords(b *fakeBackend) (records []string) {
	for _, m := range b.machines {
		for _, r := range m.records {
			records = append(records, string(r.Reason)+": "+r.Message)
		}
	}
	return records
}

func TestAcceptedChangesAreRecordedWithoutSecrets(t *testing.T) {
	const (
		image    = `{"Image":"https://img.example.test/hunter2.iso?token=hunter2","UserName":"hunter2","Password":"hunter2"}`
		inserted = `RedfishMediaInserted: User "operator" inserted an image from "https://img.example.test" into Cd`
		ejected  = `RedfishMediaEjected: User "operator" ejected Cd`
		set      = `RedfishSettingsChanged: User "operator" set `
	)
	for name, test := range map[string]struct {
		request *http.Request
		want    string
	}{
		"reset":           {post("operator", node0+reset, resetOn), `RedfishReset: User "operator" requested reset On`},
		"insert":          {post("operator", emptyCD+insertMedia, image), inserted},
		"insert by PATCH": {patch(emptyCD, image), inserted},
		"eject":           {post("operator", emptyCD+ejectMedia, ""), ejected},
		"eject by PATCH":  {patch(emptyCD, `{"Image":null}`), ejected},
		"verification":    {patch(emptyCD, `{"VerifyCertificate":false}`), set + `verifyCertificate="false" on Cd`},
		"boot override":   {patch(node0, `{"Boot":{"BootSourceOverrideEnabled":"Once","BootSourceOverrideTarget":"Cd"}}`), set + `override="Once" target="Cd"`},
		"chassis":         {patch(chassis+"legacy", `{"AssetTag":"a \"b\""}`), set + `assetTag="a \"b\""`},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBackend()
			response := serve(redfish.New(options(b)), test.request)
			require.Equal(t, []string{test.want}, changeRecords(b), response.Body)
		})
	}
}

func TestOtherRequestsAreNotRecorded(t *testing.T) {
	for name, test := range map[string]struct {
		request *http.Request
		status  int
	}{
		"read":              {get("operator", node0), 200},
		"nothing to change": {patch(emptyCD, `{"WriteProtected":true}`), 200},
		"manager reset":     {post("admin", manager+"legacy/Actions/Manager.Reset", ""), 204},
		"invalid body":      {post("operator", node0+reset, "{"), 400},
		"wrong password":    {post("stranger", node0+reset, resetOn), 401},
		"missing privilege": {post("reader", system+"cp2.node-0"+reset, resetOn), 403},
		"hidden VM":         {post("reader", node0+reset, resetOn), 404},
		"failed reset":      {post("operator", node0+reset, resetOn), 503},
		"failed boot":       {patch(node0, plainBoot), 503},
		"failed insert":     {post("operator", emptyCD+insertMedia, `{"Image":"`+iso+`"}`), 503},
		"failed eject":      {post("operator", emptyCD+ejectMedia, ""), 503},
		"failed verify":     {patch(emptyCD, `{"VerifyCertificate":false}`), 503},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBackend()
			for _, m := range b.machines {
				if test.status == http.StatusServiceUnavailable {
					m.writeErr = redfish.ErrUnavailable
					m.reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) { return "", redfish.ErrUnavailable }
				}
			}
			require.Equal(t, test.status, serve(redfish.New(options(b)), test.request).Code)
			require.Empty(t, changeRecords(b))
		})
	}
}

func TestRecordOfALongUserNameIsOneShortLine(t *testing.T) {
	b, principal := newBackend(), callers["operator"]
	principal.User = auth.UserName(strings.Repeat("a\n\x1b", 5000))
	opts := options(b)
	opts.Authenticator = fixedAuthenticator(principal)
	serve(redfish.New(opts), post("", node0+reset, resetOn))
	require.Regexp(t, `^RedfishReset: User "\PC{256,900}" requested reset On$`, changeRecords(b)[0])
}

func TestAuditSaysWhenAnAcceptedRequestHasChangedNothing(t *testing.T) {
	for name, test := range map[string]struct {
		request *http.Request
		want    any
	}{
		"nothing to change": {patch(emptyCD, `{"WriteProtected":true}`), false},
		"reset":             {post("operator", node0+reset, resetOn), nil},
		"manager reset":     {post("admin", manager+"legacy/Actions/Manager.Reset", ""), nil},
		"invalid body":      {post("operator", node0+reset, "{"), nil},
	} {
		t.Run(name, func(t *testing.T) {
			records, _ := captureLog(t, newBackend(), test.request)
			require.Equal(t, "audit", records[len(records)-1]["msg"])
			require.Equal(t, test.want, records[len(records)-1]["changed"])
		})
	}
}
