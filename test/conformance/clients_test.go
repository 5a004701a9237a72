package conformance_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// clientRequirements lists behavior that real clients depend on. test/e2e covers boot, media and inventory.
var clientRequirements = map[string]func(*testing.T, *testEnv){
	"the root needs no credentials or redirect":        checkRootURIs,
	"a trailing slash is ignored":                      checkTrailingSlashes,
	"the root links to the entry points":               checkRootLinks,
	"login needs no Authorization header":              checkAnonymousLogin,
	"a revoked token gets 401":                         checkRevokedToken,
	"a system has the essential properties":            checkSystemProperties,
	"a system has its manager, which has the same id":  checkSystemManagers,
	"the reset types that installers send are listed":  checkResetTypes,
	"errors have both severities":                      checkErrorFormat,
	"actions ignore If-Match":                          checkActionsIgnoreIfMatch,
	"PATCH accepts every form of If-Match":             checkIfMatchForms,
	"ETags are stable and equal in header and body":    checkStableETags,
	"a system has no settings object":                  checkNoSystemSettings,
	"no name triggers vendor quirks":                   checkNoVendorQuirks,
	"listed registries and schemas are served locally": checkFilesAreLocal,
	"hidden resources get 404, not 403":                checkHiddenIsNotFound,
	"every member of a collection can be read":         checkMembersReadable,
	"image errors do not trigger client fallbacks":     checkImageErrors,
	"expand probes succeed":                            checkExpandProbes,
	"collections are on one page by default":           checkSinglePage,
}

func TestClientRequirements(t *testing.T) { newTestEnv(t).runChecks(t, clientRequirements) }

func checkRootURIs(t *testing.T, s *testEnv) {
	client := *s.Client()
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	for _, uri := range []string{"/redfish", "/redfish/", "/redfish/v1", "/redfish/v1/"} {
		harness.Client{URL: s.URL, HTTP: &client}.Get(t, uri)
	}
}

func checkTrailingSlashes(t *testing.T, s *testEnv) {
	for _, uri := range []string{systemsURI, systemURI, sessionsURI, networkProtocolURI} {
		require.Equal(t, s.get(t, uri).Text, s.get(t, uri+"/").Text)
	}
	reset := systemURI + "/Actions/ComputerSystem.Reset/"
	require.Equal(t, http.StatusNoContent, s.Send(t, s.admin, "POST "+reset, map[string]string{"ResetType": "On"}).Status)
}

func checkRootLinks(t *testing.T, s *testEnv) {
	root := s.get(t, rootURI).Body
	for _, name := range []string{"Systems", "Managers", "Chassis", "SessionService"} {
		require.Equal(t, http.StatusOK, s.get(t, linkTo(t, root, name)).Status)
	}
	require.Equal(t, sessionsURI, linkTo(t, root, "Links", "Sessions"))
	for _, name := range []string{"RedfishVersion", "UUID", "Vendor"} {
		require.NotEmpty(t, root[name], name)
	}
}

func checkAnonymousLogin(t *testing.T, s *testEnv) {
	opened := s.logIn(t, string(e2e.Operator), e2e.Password)
	require.NotEmpty(t, opened.Header.Get("X-Auth-Token"))
	require.Equal(t, opened.Body["@odata.id"], opened.Header.Get("Location"))
	require.Equal(t, http.StatusOK, s.Send(t, e2e.BasicHeader(e2e.Operator), "GET "+systemsURI, nil).Status, "Basic works everywhere, too")
}

func checkRevokedToken(t *testing.T, s *testEnv) {
	opened := s.logIn(t, string(e2e.Admin), e2e.Password)
	require.Equal(t, http.StatusNoContent, s.Send(t, token(opened), "DELETE "+opened.Header.Get("Location"), nil).Status)
	for _, uri := range []string{systemsURI, systemURI, "/redfish/v1/Nonsense"} {
		got := s.Send(t, token(opened), "GET "+uri, nil)
		require.Equal(t, http.StatusUnauthorized, got.Status, uri)
		require.True(t, strings.HasPrefix(got.Header.Get("WWW-Authenticate"), "Basic "))
	}
}

// systems returns all systems by URI.
func (s *testEnv) systems(t *testing.T) map[string]map[string]any {
	t.Helper()
	found := map[string]map[string]any{}
	for uri, resp := range s.allResources(t) {
		if rest, below := strings.CutPrefix(uri, systemsURI+"/"); below && !strings.Contains(rest, "/") {
			found[uri] = resp.Body
		}
	}
	require.Greater(t, len(found), 10)
	return found
}

func checkSystemProperties(t *testing.T, s *testEnv) {
	for uri, body := range s.systems(t) {
		require.NotEmpty(t, body["Boot"], uri)
		require.NotEmpty(t, body["Actions"], uri)
		for _, name := range []string{"Id", "Name", "UUID", "PowerState", "Manufacturer", "Model", "SerialNumber", "Status", "MemorySummary", "ProcessorSummary"} {
			require.NotEmpty(t, body[name], "%s of %s", name, uri)
		}
		require.Contains(t, body, "BiosVersion")
	}
}

func checkSystemManagers(t *testing.T, s *testEnv) {
	for uri, body := range s.systems(t) {
		links, _ := body["Links"].(map[string]any)
		id := strings.TrimPrefix(uri, systemsURI)
		require.Equal(t, []any{map[string]any{"@odata.id": "/redfish/v1/Managers" + id}}, links["ManagedBy"])
		require.NotEmpty(t, links["Chassis"])
		manager, _ := s.get(t, "/redfish/v1/Managers"+id).Body["Links"].(map[string]any)
		require.Equal(t, []any{map[string]any{"@odata.id": uri}}, manager["ManagerForServers"])
	}
}

func checkResetTypes(t *testing.T, s *testEnv) {
	for uri, body := range s.systems(t) {
		actions, _ := body["Actions"].(map[string]any)
		reset, _ := actions["#ComputerSystem.Reset"].(map[string]any)
		require.Equal(t, uri+"/Actions/ComputerSystem.Reset", reset["target"])
		require.Subset(t, reset["ResetType@Redfish.AllowableValues"], []any{"On", "ForceOff", "ForceRestart", "GracefulShutdown", "GracefulRestart"})
	}
}

func checkErrorFormat(t *testing.T, s *testEnv) {
	for _, requestLine := range []string{"GET " + systemsURI + "/cp1.nope", "POST " + systemURI + "/Actions/ComputerSystem.Reset", "PUT " + systemURI} {
		got := s.Send(t, s.admin, requestLine, map[string]any{})
		require.NotEmpty(t, messageIDs(t, got))
		for _, message := range got.Body["error"].(map[string]any)["@Message.ExtendedInfo"].([]any) {
			for _, name := range []string{"MessageId", "Message", "MessageArgs", "MessageSeverity", "Severity", "Resolution"} {
				require.Contains(t, message, name, requestLine)
			}
		}
	}
}

func checkActionsIgnoreIfMatch(t *testing.T, s *testEnv) {
	stale := withHeader(s.admin, "If-Match", `"stale"`)
	for requestLine, body := range map[string]any{
		"POST " + systemURI + "/Actions/ComputerSystem.Reset":                    map[string]string{"ResetType": "On"},
		"POST " + systemURI + "/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia": nil,
	} {
		require.Equal(t, http.StatusNoContent, s.Send(t, stale, requestLine, body).Status, requestLine)
	}
}

func checkIfMatchForms(t *testing.T, s *testEnv) {
	const uri = systemsURI + "/cp1.node-1"
	body := map[string]any{"Boot": map[string]string{"BootSourceOverrideEnabled": "Disabled"}}
	etag := s.get(t, uri).Header.Get("ETag")
	for _, form := range []string{etag, "W/" + etag, strings.Trim(etag, `"`), "*"} {
		require.Equal(t, http.StatusOK, s.Send(t, withHeader(s.admin, "If-Match", form), "PATCH "+uri, body).Status, form)
	}
	require.Equal(t, http.StatusOK, s.Send(t, s.admin, "PATCH "+uri, body).Status)
	rejected := s.Send(t, withHeader(s.admin, "If-Match", `"outdated"`), "PATCH "+uri, body)
	require.Equal(t, http.StatusPreconditionFailed, rejected.Status)
	require.Equal(t, []string{"PreconditionFailed"}, messageIDs(t, rejected))
}

func checkStableETags(t *testing.T, s *testEnv) {
	for _, uri := range []string{systemsURI + "/cp1.node-2", "/redfish/v1/Managers/cp1.node-2", "/redfish/v1/SessionService"} {
		first, second := s.get(t, uri), s.get(t, uri)
		require.Regexp(t, `^"[^"]+"$`, first.Header.Get("ETag"))
		require.Equal(t, first.Header.Get("ETag"), first.Body["@odata.etag"])
		require.Equal(t, first.Header.Get("ETag"), second.Header.Get("ETag"))
	}
}

func checkNoSystemSettings(t *testing.T, s *testEnv) {
	for uri, body := range s.systems(t) {
		require.NotContains(t, body, "@Redfish.Settings", uri)
	}
}

// Clients enable vendor workarounds on substrings of Vendor, Manufacturer and Model.
func checkNoVendorQuirks(t *testing.T, s *testEnv) {
	names := []any{s.get(t, rootURI).Body["Vendor"], s.get(t, rootURI).Body["Product"]}
	for _, body := range s.systems(t) {
		names = append(names, body["Manufacturer"], body["Model"])
	}
	for _, name := range names {
		text, _ := name.(string)
		for _, quirk := range []string{"supermicro", "ami", "american megatrends", "asrockrack", "redfish_compatible", "dell", "lenovo", "hp"} {
			require.NotContains(t, strings.ToLower(text), quirk)
		}
	}
	require.NotContains(t, s.get(t, rootURI).Body, "Oem")
}

func checkFilesAreLocal(t *testing.T, s *testEnv) {
	seen := 0
	for uri, resp := range s.allResources(t) {
		files, _ := resp.Body["Location"].([]any)
		for _, file := range files {
			local, _ := file.(map[string]any)["Uri"].(string)
			require.Equal(t, http.StatusOK, s.get(t, local).Status, uri)
			seen++
		}
	}
	require.Positive(t, seen)
}

func checkHiddenIsNotFound(t *testing.T, s *testEnv) {
	operator := e2e.BasicHeader(e2e.Operator)
	for requestLine, body := range map[string]any{
		"GET " + systemURI: nil, "PATCH " + systemURI: map[string]any{}, "GET " + networkProtocolURI: nil,
		"POST " + systemURI + "/Actions/ComputerSystem.Reset": map[string]string{"ResetType": "On"},
	} {
		require.Equal(t, http.StatusNotFound, s.Send(t, operator, requestLine, body).Status, requestLine)
	}
	reader := s.createAccount(t, auth.ReadOnly)
	got := s.Send(t, reader.header(), "POST "+systemURI+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "On"})
	require.Equal(t, http.StatusForbidden, got.Status, "visible, but without the privilege")
}

func checkMembersReadable(t *testing.T, s *testEnv) {
	for uri, resp := range s.allResources(t) {
		require.Equal(t, http.StatusOK, resp.Status, uri)
	}
}

func checkImageErrors(t *testing.T, s *testEnv) {
	for _, image := range []any{"ftp://img.example.test/a.iso", "nonsense", "", nil, 7} {
		got := s.Send(t, s.admin, "POST "+systemURI+"/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia", map[string]any{"Image": image})
		require.Equal(t, http.StatusBadRequest, got.Status, image)
		ids := messageIDs(t, got)
		for _, word := range []string{"UserName", "Password", "parameter missing", "TransferProtocolType", "TransferMethod"} {
			require.False(t, slices.Contains(ids, "GeneralError") && strings.Contains(got.Text, word), got.Text)
		}
	}
}

func checkExpandProbes(t *testing.T, s *testEnv) {
	for _, uri := range []string{systemURI + "/Storage", "/redfish/v1/Chassis/cp1.node-0", systemsURI} {
		require.Equal(t, http.StatusOK, s.get(t, uri+"?$expand=.($levels=1)").Status)
	}
}

func checkSinglePage(t *testing.T, s *testEnv) {
	for uri, resp := range s.allResources(t) {
		require.NotContains(t, resp.Body, "Members@odata.nextLink", uri)
	}
}
