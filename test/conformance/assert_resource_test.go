package conformance_test

import (
	"encoding/json"
	"mime"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
)

// resourceAssertions cover URIs, media types and ETags.
var resourceAssertions = map[string]assertion{
	"PROTO_URI_SAFE_CHARS":                 {check: checkURIsMatch(`^[A-Za-z0-9\-._~:/@!$&'()*+,;=]+$`)},
	"PROTO_URI_NO_ENCODED_CHARS":           {check: checkURIsMatch(`^[^%]+$`)},
	"PROTO_URI_RELATIVE_REFS":              {check: checkURIsMatch(`^/[^/].*[^/]$|^/redfish/v1/$`)},
	"PROTO_HTTP_SUPPORTED_METHODS":         {check: checkSupportedMethods},
	"PROTO_HTTP_UNSUPPORTED_METHODS":       {check: checkUnsupportedMethods},
	"PROTO_REDIRECT_ENFORCES_TARGET_PRIVS": {notApplicable: "plain HTTP on the port is not redirected", check: checkPlainHTTPFails},
	"PROTO_JSON_ALL_RESOURCES":             {check: checkEveryResponse(requireJSON)},
	"PROTO_JSON_RFC":                       {check: checkEveryResponse(requireJSON)},
	"PROTO_JSON_ACCEPTED":                  {check: checkWritesReturnJSON},
	"PROTO_ETAG_ON_GET_ACCOUNT":            {check: checkAccountETags},
	"RESP_HEADERS_ETAG":                    {check: checkAccountETags},
	"PROTO_ETAG_RFC7232":                   {check: checkEveryResponse(requireValidETag)},
	"PROTO_STD_URI_SERVICE_ROOT":           {check: checkPublic(rootURI)},
	"PROTO_STD_URIS_SUPPORTED":             {check: checkPublic("/redfish", rootURI, odataURI, metadataURI)},
	"PROTO_STD_URI_VERSION":                {check: checkVersions},
	"PROTO_STD_URI_SERVICE_ROOT_REDIRECT":  {check: checkRootWithoutSlash},
}

// checkURIsMatch covers all linked and newly created resources.
func checkURIsMatch(form string) func(*testing.T, *testEnv) {
	want := regexp.MustCompile(form)
	return func(t *testing.T, s *testEnv) {
		t.Helper()
		all := s.allResources(t)
		require.Greater(t, len(all), 300)
		for uri := range all {
			require.Regexp(t, want, uri)
		}
		require.Regexp(t, want, s.createAccount(t, auth.ReadOnly).uri)
		require.Regexp(t, want, s.logIn(t, string(e2e.Admin), e2e.Password).Header.Get("Location"))
	}
}

func checkEveryResponse(check func(*testing.T, e2e.Response)) func(*testing.T, *testEnv) {
	return func(t *testing.T, s *testEnv) {
		t.Helper()
		for uri, resp := range s.allResources(t) {
			require.Equal(t, http.StatusOK, resp.Status, uri)
			check(t, resp)
		}
	}
}

// checkPublic reads the URIs without credentials.
func checkPublic(uris ...string) func(*testing.T, *testEnv) {
	return func(t *testing.T, s *testEnv) {
		t.Helper()
		for _, uri := range uris {
			got := s.Send(t, nil, "GET "+uri, nil)
			require.Equal(t, http.StatusOK, got.Status, uri)
			if uri == metadataURI {
				require.Contains(t, got.Text, "Edmx")
				continue
			}
			requireJSON(t, got)
		}
	}
}

func requireJSON(t *testing.T, a e2e.Response) {
	t.Helper()
	kind, _, err := mime.ParseMediaType(a.Header.Get("Content-Type"))
	require.NoError(t, err)
	require.Equal(t, "application/json", kind)
	require.NoError(t, json.Unmarshal([]byte(a.Text), &map[string]any{}))
}

var entityTag = regexp.MustCompile(`^(W/)?"[^"]+"$`)

func requireValidETag(t *testing.T, a e2e.Response) {
	t.Helper()
	require.Regexp(t, entityTag, a.Header.Get("ETag"))
	if inBody, present := a.Body["@odata.etag"]; present {
		require.Equal(t, a.Header.Get("ETag"), inBody)
	}
}

func checkSupportedMethods(t *testing.T, s *testEnv) {
	a := s.createAccount(t, auth.ReadOnly) // a POST
	require.Equal(t, http.StatusOK, s.get(t, a.uri).Status)
	require.Equal(t, http.StatusOK, s.Send(t, s.admin, "PATCH "+a.uri, map[string]any{"Enabled": false}).Status)
	require.Equal(t, http.StatusNoContent, s.Send(t, s.admin, "DELETE "+a.uri, nil).Status)
}

func checkUnsupportedMethods(t *testing.T, s *testEnv) {
	for method, want := range map[string]int{"DELETE": 405, "PATCH": 405, "POST": 405, "PUT": 405, "FAKEMETHODFORTEST": 501} {
		for _, body := range []any{nil, map[string]any{}} {
			require.Equal(t, want, s.Send(t, s.admin, method+" "+rootURI, body).Status, method)
		}
	}
}

func checkWritesReturnJSON(t *testing.T, s *testEnv) {
	a := s.createAccount(t, auth.ReadOnly)
	requireJSON(t, s.Send(t, s.admin, "PATCH "+a.uri, map[string]any{"Enabled": false}))
	requireJSON(t, s.logIn(t, string(e2e.Admin), e2e.Password))
}

func checkAccountETags(t *testing.T, s *testEnv) {
	seen := 0
	for uri, resp := range s.allResources(t) {
		if strings.HasPrefix(uri, accountsURI+"/") {
			requireValidETag(t, resp)
			seen++
		}
	}
	require.Positive(t, seen)
	requireValidETag(t, s.get(t, s.createAccount(t, auth.ReadOnly).uri))
}

func checkVersions(t *testing.T, s *testEnv) {
	require.JSONEq(t, `{"v1":"/redfish/v1/"}`, s.Send(t, nil, "GET /redfish", nil).Text)
}

func checkRootWithoutSlash(t *testing.T, s *testEnv) {
	got := s.Send(t, nil, "GET "+strings.TrimSuffix(rootURI, "/"), nil)
	require.Equal(t, http.StatusOK, got.Status)
	require.Equal(t, rootURI, got.Body["@odata.id"])
}
