package conformance_test

import (
	"encoding/base64"
	"encoding/xml"
	"mime"
	"net/http"
	"path"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
)

// responseAssertions cover response headers, errors and the OData documents.
var responseAssertions = map[string]assertion{
	"RESP_HEADERS_ACCESS_CONTROL_ALLOW_ORIGIN": {notApplicable: "CORS is optional and not supported", check: checkNoCORS},
	"RESP_HEADERS_ALLOW_METHOD_NOT_ALLOWED":    {check: checkAllowOn405},
	"RESP_HEADERS_ALLOW_GET_OR_HEAD":           {check: checkAllowOnReads},
	"RESP_HEADERS_CACHE_CONTROL":               {check: checkRootHeader("Cache-Control", "no-store")},
	"RESP_HEADERS_ODATA_VERSION":               {check: checkRootHeader("OData-Version", "4.0")},
	"RESP_HEADERS_CONTENT_TYPE":                {check: checkMediaTypes},
	"RESP_HEADERS_LINK_REL_DESCRIBED_BY":       {check: checkSchemaLinks},
	"RESP_HEADERS_LINK_SCHEMA_VER_MATCH":       {check: checkSchemaLinks},
	"RESP_HEADERS_LOCATION":                    {check: checkLocation},
	"RESP_HEADERS_WWW_AUTHENTICATE":            {check: checkAuthChallenge},
	"RESP_HEADERS_X_AUTH_TOKEN":                {check: checkTokens},
	"RESP_STATUS_BAD_REQUEST":                  {check: checkBadRequest},
	"RESP_STATUS_INTERNAL_SERVER_ERROR":        {notApplicable: "no request causes a 500; package redfish tests the body with injected failures"},
	"RESP_ODATA_METADATA_MIME_TYPE":            {check: checkMediaTypes},
	"RESP_ODATA_METADATA_ENTITY_CONTAINER":     {check: checkEntityContainer},
	"RESP_ODATA_SERVICE_MIME_TYPE":             {check: checkPublic(odataURI)},
	"RESP_ODATA_SERVICE_CONTEXT":               {check: checkODataContext},
	"RESP_ODATA_SERVICE_VALUE_PROP":            {check: checkODataContext},
}

func checkNoCORS(t *testing.T, s *testEnv) {
	header := s.Send(t, withHeader(nil, "Origin", "https://elsewhere.example.test"), "GET "+rootURI, nil).Header
	require.Empty(t, header.Get("Access-Control-Allow-Origin"))
}

func checkAllowOn405(t *testing.T, s *testEnv) {
	for _, requestLine := range []string{"POST " + rootURI, "PUT " + systemURI, "DELETE " + systemsURI, "PATCH " + sessionsURI} {
		got := s.Send(t, s.admin, requestLine, map[string]any{})
		require.Equal(t, http.StatusMethodNotAllowed, got.Status)
		method, _, _ := strings.Cut(requestLine, " ")
		require.Contains(t, got.Header.Get("Allow"), "GET")
		require.NotContains(t, got.Header.Get("Allow"), method)
	}
}

func checkAllowOnReads(t *testing.T, s *testEnv) {
	for _, method := range []string{"GET", "HEAD"} {
		require.Equal(t, "GET, HEAD", s.Send(t, nil, method+" "+rootURI, nil).Header.Get("Allow"))
	}
}

func checkRootHeader(name, want string) func(*testing.T, *testEnv) {
	return func(t *testing.T, s *testEnv) {
		t.Helper()
		require.Equal(t, want, s.Send(t, nil, "GET "+rootURI, nil).Header.Get(name))
	}
}

func checkMediaTypes(t *testing.T, s *testEnv) {
	for uri, want := range map[string]string{rootURI: "application/json", metadataURI: "application/xml"} {
		kind, parameters, err := mime.ParseMediaType(s.Send(t, nil, "GET "+uri, nil).Header.Get("Content-Type"))
		require.NoError(t, err)
		require.Equal(t, want, kind)
		require.Empty(t, parameters)
	}
}

var describedBy = regexp.MustCompile(`<([^>]+)>; *rel="?describedby`)

// checkSchemaLinks checks that each Link header names the schema version in @odata.type.
func checkSchemaLinks(t *testing.T, s *testEnv) {
	for uri, got := range s.allResources(t) {
		link := describedBy.FindStringSubmatch(got.Header.Get("Link"))
		require.NotNil(t, link, uri)
		kind, _ := got.Body["@odata.type"].(string)
		require.Equal(t, kind[1:strings.LastIndexByte(kind, '.')]+".json", path.Base(link[1]), uri)
	}
	require.Regexp(t, describedBy, s.Send(t, nil, "HEAD "+rootURI, nil).Header.Get("Link"))
}

func checkLocation(t *testing.T, s *testEnv) {
	a := s.createAccount(t, auth.ReadOnly)
	require.Equal(t, accountsURI+"/"+a.name, a.uri)
	require.NotEmpty(t, s.logIn(t, a.name, a.password).Header.Get("X-Auth-Token"))
}

func checkAuthChallenge(t *testing.T, s *testEnv) {
	for _, uri := range []string{sessionsURI, networkProtocolURI, systemsURI, accountsURI, accountServiceURI, privilegeMapURI} {
		got := s.Send(t, nil, "GET "+uri, nil)
		require.Equal(t, http.StatusUnauthorized, got.Status, uri)
		require.True(t, strings.HasPrefix(got.Header.Get("WWW-Authenticate"), "Basic "))
	}
}

// checkTokens checks uniqueness and length. The validator's randomness tests, which good tokens sometimes fail, apply
// only to hexadecimal ones.
func checkTokens(t *testing.T, s *testEnv) {
	seen := map[string]bool{}
	for range 5 {
		text := s.logIn(t, string(e2e.Admin), e2e.Password).Header.Get("X-Auth-Token")
		raw, err := base64.RawURLEncoding.DecodeString(text)
		require.NoError(t, err)
		require.GreaterOrEqual(t, len(raw), 16)
		seen[text] = true
	}
	require.Len(t, seen, 5)
}

func checkBadRequest(t *testing.T, s *testEnv) {
	got := s.Send(t, s.admin, "POST "+accountsURI, map[string]any{"UserName": "x"})
	require.Equal(t, http.StatusBadRequest, got.Status)
	requireJSON(t, got)
	require.NotEmpty(t, messageIDs(t, got))
}

func checkEntityContainer(t *testing.T, s *testEnv) {
	var doc struct {
		Schemas []struct {
			Containers []struct{} `xml:"EntityContainer"`
		} `xml:"DataServices>Schema"`
	}
	require.NoError(t, xml.Unmarshal([]byte(s.Send(t, nil, "GET "+metadataURI, nil).Text), &doc))
	require.Len(t, doc.Schemas[0].Containers, 1)
}

func checkODataContext(t *testing.T, s *testEnv) {
	body := s.Send(t, nil, "GET "+odataURI, nil).Body
	require.Equal(t, metadataURI, body["@odata.context"])
	require.NotEmpty(t, body["value"].([]any))
}
