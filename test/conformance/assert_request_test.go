package conformance_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

var requestHeaderAssertions = map[string]assertion{
	"REQ_HEADERS_ACCEPT":        {check: checkAccept},
	"REQ_HEADERS_AUTHORIZATION": {check: checkBasicAuth},
	"REQ_HEADERS_CONTENT_TYPE":  {check: checkRequestContentTypes},
	"REQ_HEADERS_HOST":          {check: checkHeaderIgnored("Host", "bmc.example.test:8443")},
	"REQ_HEADERS_USER_AGENT":    {check: checkHeaderIgnored("User-Agent", "rfpv")},
	"REQ_HEADERS_X_AUTH_TOKEN":  {check: checkTokenAuth},
	"REQ_HEADERS_IF_MATCH":      {check: checkIfMatch},
	"REQ_HEADERS_ODATA_VERSION": {check: checkODataVersions},
	"REQ_HEADERS_ORIGIN":        {check: checkHeaderIgnored("Origin", "https://elsewhere.example.test")},
}

// readAssertions cover GET, HEAD and query parameters.
var readAssertions = map[string]assertion{
	"REQ_GET_NO_ACCEPT_HEADER":               {check: checkPublic(rootURI)},
	"REQ_GET_IGNORE_BODY":                    {check: checkGETIgnoresBody},
	"REQ_GET_COLLECTION_COUNT_PROP_REQUIRED": {check: checkMemberCounts},
	"REQ_GET_COLLECTION_COUNT_PROP_TOTAL":    {check: checkMemberCounts},
	"REQ_GET_SERVICE_ROOT_URL":               {check: checkPublic(rootURI)},
	"REQ_GET_SERVICE_ROOT_NO_AUTH":           {check: checkPublic("/redfish", rootURI)},
	"REQ_GET_METADATA_URI":                   {check: checkPublic(metadataURI)},
	"REQ_GET_ODATA_URI":                      {check: checkPublic(odataURI)},
	"REQ_GET_METADATA_ODATA_NO_AUTH":         {check: checkPublic(metadataURI, odataURI)},
	"REQ_QUERY_PROTOCOL_FEATURES_SUPPORTED":  {check: checkProtocolFeatures},
	"REQ_QUERY_IGNORE_UNSUPPORTED":           {check: checkQueryStatus("?rpvunknown", http.StatusOK)},
	"REQ_QUERY_UNSUPPORTED_DOLLAR_PARAMS":    {check: checkQueryStatus("?$rpvunknown", http.StatusNotImplemented)},
	"REQ_QUERY_UNSUPPORTED_PARAMS_EXT_ERROR": {check: checkUnsupportedQuery},
	"REQ_QUERY_INVALID_VALUES":               {check: checkInvalidQueries},
	"REQ_HEAD_DIFFERS_FROM_GET":              {check: checkHEAD},
}

func checkAccept(t *testing.T, s *testEnv) {
	for uri, kinds := range map[string][]string{
		rootURI:     {"application/json", "application/*", "*/*", "application/json;charset=utf-8", "application/*;charset=utf-8", "*/*;charset=utf-8"},
		metadataURI: {"application/xml", "application/*", "*/*", "application/xml;charset=utf-8"},
	} {
		for _, kind := range kinds {
			require.Equal(t, http.StatusOK, s.Send(t, http.Header{"Accept": {kind}}, "GET "+uri, nil).Status, kind)
		}
	}
	require.Equal(t, http.StatusNotFound, s.get(t, "/redfish/v1/openapi.yaml").Status, "it would have media types of its own")
}

func checkBasicAuth(t *testing.T, s *testEnv) {
	got := s.get(t, sessionsURI)
	require.Equal(t, http.StatusOK, got.Status)
	require.Empty(t, got.Header.Get("X-Auth-Token"))
}

func checkTokenAuth(t *testing.T, s *testEnv) {
	opened := s.logIn(t, string(e2e.Admin), e2e.Password)
	require.Equal(t, http.StatusOK, s.Send(t, token(opened), "GET "+sessionsURI, nil).Status)
	require.Equal(t, http.StatusUnauthorized, s.Send(t, http.Header{"X-Auth-Token": {"x"}}, "GET "+sessionsURI, nil).Status)
}

func checkRequestContentTypes(t *testing.T, s *testEnv) {
	a := s.createAccount(t, auth.ReadOnly)
	for kind, want := range map[string]int{"application/json": 200, "application/json;charset=utf-8": 200, "text/plain": 415} {
		require.Equal(t, want, s.client(withHeader(s.admin, "Content-Type", kind)).Do(t, "PATCH "+a.uri, harness.Raw(`{"Enabled":true}`)).Status, kind)
	}
}

func checkHeaderIgnored(name, value string) func(*testing.T, *testEnv) {
	return func(t *testing.T, s *testEnv) {
		t.Helper()
		require.Equal(t, http.StatusOK, s.client(withHeader(s.admin, name, value)).Do(t, "GET "+sessionsURI, nil).Status)
		require.Equal(t, http.StatusUnauthorized, s.client(withHeader(nil, name, value)).Do(t, "GET "+sessionsURI, nil).Status)
	}
}

func checkIfMatch(t *testing.T, s *testEnv) {
	a := s.createAccount(t, auth.ReadOnly)
	etag := s.get(t, a.uri).Header.Get("ETag")
	body := map[string]any{"Password": "Bb2-longer.than.8"}
	for _, wrong := range []string{etag + "foobar", `"other"`} {
		require.Equal(t, http.StatusPreconditionFailed, s.Send(t, withHeader(s.admin, "If-Match", wrong), "PATCH "+a.uri, body).Status, wrong)
	}
	require.Equal(t, http.StatusOK, s.Send(t, a.header(), "GET "+a.uri, nil).Status, "the password is the old one")
	require.Equal(t, http.StatusOK, s.Send(t, withHeader(s.admin, "If-Match", etag), "PATCH "+a.uri, body).Status)
	require.Equal(t, http.StatusUnauthorized, s.Send(t, a.header(), "GET "+a.uri, nil).Status)
}

func checkODataVersions(t *testing.T, s *testEnv) {
	for version, want := range map[string]int{"4.0": 200, "4.1": 412} {
		require.Equal(t, want, s.Send(t, http.Header{"Odata-Version": {version}}, "GET "+rootURI, nil).Status)
	}
}

func checkGETIgnoresBody(t *testing.T, s *testEnv) {
	require.Equal(t, s.Send(t, nil, "GET "+rootURI, nil).Text, s.Send(t, nil, "GET "+rootURI, map[string]any{"a": 1}).Text)
}

func checkMemberCounts(t *testing.T, s *testEnv) {
	s.logIn(t, string(e2e.Admin), e2e.Password)
	for _, uri := range []string{sessionsURI, accountsURI, systemsURI} {
		body := s.get(t, uri).Body
		members, _ := body["Members"].([]any)
		require.NotEmpty(t, members)
		require.InDelta(t, len(members), body["Members@odata.count"], 0)
	}
	part := s.get(t, accountsURI+"?$top=1").Body
	require.Len(t, part["Members"], 1)
	require.Greater(t, part["Members@odata.count"], 1.0)
	require.Contains(t, part, "Members@odata.nextLink")
}

func checkProtocolFeatures(t *testing.T, s *testEnv) {
	advertised, _ := s.get(t, rootURI).Body["ProtocolFeaturesSupported"].(map[string]any)
	require.NotEmpty(t, advertised)
	for name, parameter := range map[string]string{
		"FilterQuery": "?$filter=Id%20ne%20null", "OnlyMemberQuery": "?only", "SelectQuery": "?$select=Name", "TopSkipQuery": "?$top=1&$skip=1",
	} {
		require.Equal(t, true, advertised[name])
		require.Equal(t, http.StatusOK, s.get(t, rolesURI+parameter).Status, parameter)
	}
	expand, _ := advertised["ExpandQuery"].(map[string]any)
	for name, parameter := range map[string]string{"ExpandAll": "*", "NoLinks": ".", "Links": "~", "Levels": ".($levels=2)"} {
		require.Equal(t, true, expand[name])
		require.Equal(t, http.StatusOK, s.get(t, rolesURI+"?$expand="+parameter).Status, parameter)
	}
	require.InDelta(t, 3, expand["MaxLevels"], 0)
	require.Equal(t, http.StatusBadRequest, s.get(t, rolesURI+"?$expand=.($levels=4)").Status)
	require.Equal(t, false, advertised["ExcerptQuery"])
}

func checkQueryStatus(parameters string, want int) func(*testing.T, *testEnv) {
	return func(t *testing.T, s *testEnv) {
		t.Helper()
		require.Equal(t, want, s.get(t, rootURI+parameters).Status)
	}
}

func checkUnsupportedQuery(t *testing.T, s *testEnv) {
	require.Equal(t, []string{"QueryParameterUnsupported"}, messageIDs(t, s.get(t, rootURI+"?$rpvunknown")))
}

// The service does not advertise excerpt, so it ignores that parameter.
func checkInvalidQueries(t *testing.T, s *testEnv) {
	require.Equal(t, http.StatusBadRequest, s.get(t, sessionsURI+"?only=foo").Status)
	require.Equal(t, http.StatusOK, s.get(t, rootURI+"?excerpt=foo").Status)
}

func checkHEAD(t *testing.T, s *testEnv) {
	got := s.Send(t, nil, "HEAD "+rootURI, nil)
	require.Equal(t, http.StatusOK, got.Status)
	require.Empty(t, got.Text)
}
