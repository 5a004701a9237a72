package conformance_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// sessionAssertions cover authentication.
var sessionAssertions = map[string]assertion{
	"SEC_SUPPORT_BASIC_AUTH":                  {check: checkBasicAuth},
	"SEC_BASIC_AUTH_STANDALONE":               {check: checkBasicAuth},
	"SEC_BOTH_AUTH_TYPES":                     {check: checkBothAuthTypes},
	"SEC_WRITE_REQUIRES_AUTH":                 {check: checkWritesRequireAuth},
	"SEC_READ_REQUIRES_AUTH":                  {check: checkReadsRequireAuth},
	"SEC_HEADERS_FIRST":                       {check: checkAuthBeforePreconditions},
	"SEC_NO_AUTH_COOKIES":                     {check: checkNoCookies},
	"SEC_NO_PRIV_INFO_IN_MSGS":                {check: checkNoSecretsInErrors},
	"SEC_REQUIRE_LOGIN_SESSIONS":              {check: checkSessionBody},
	"SEC_SESSION_POST_RESPONSE":               {check: checkSessionBody},
	"SEC_SESSIONS_URI_LOCATION":               {check: checkSessionsLink},
	"SEC_PWD_CHANGE_REQ_ALLOW_SESSION_LOGIN":  {check: checkPasswordChangeRequired},
	"SEC_PWD_CHANGE_REQ_ALLOW_GET_ACCOUNT":    {check: checkPasswordChangeRequired},
	"SEC_PWD_CHANGE_REQ_DISALLOW_ALL_OTHERS":  {check: checkPasswordChangeRequired},
	"SEC_PWD_CHANGE_REQ_ALLOW_PATCH_PASSWORD": {check: checkPasswordChangeRequired},
}

func checkBothAuthTypes(t *testing.T, s *testEnv) {
	checkBasicAuth(t, s)
	checkTokenAuth(t, s)
}

func checkWritesRequireAuth(t *testing.T, s *testEnv) {
	a := s.createAccount(t, auth.ReadOnly)
	opened := s.logIn(t, a.name, a.password).Header.Get("Location") // the only anonymous write
	for requestLine, body := range map[string]any{
		"POST " + accountsURI: map[string]any{"UserName": "x", "Password": a.password, "RoleId": "ReadOnly"}, "PATCH " + a.uri: map[string]any{"Enabled": false},
		"DELETE " + a.uri: nil, "DELETE " + opened: nil,
	} {
		require.Equal(t, http.StatusUnauthorized, s.Send(t, nil, requestLine, body).Status, requestLine)
	}
	require.Equal(t, http.StatusOK, s.get(t, opened).Status)
	require.Equal(t, true, s.get(t, a.uri).Body["Enabled"])
}

func checkReadsRequireAuth(t *testing.T, s *testEnv) {
	for uri := range s.allResources(t) {
		if uri != rootURI {
			require.Equal(t, http.StatusUnauthorized, s.Send(t, nil, "GET "+uri, nil).Status, uri)
		}
	}
	checkPublic("/redfish", "/redfish/v1", rootURI, odataURI, metadataURI)(t, s)
}

func checkAuthBeforePreconditions(t *testing.T, s *testEnv) {
	uri := s.createAccount(t, auth.ReadOnly).uri
	etag := s.get(t, uri).Header.Get("ETag")
	require.Equal(t, http.StatusNotModified, s.Send(t, withHeader(s.admin, "If-None-Match", etag), "GET "+uri, nil).Status)
	require.Equal(t, http.StatusUnauthorized, s.Send(t, withHeader(nil, "If-None-Match", etag), "GET "+uri, nil).Status)
}

func checkNoCookies(t *testing.T, s *testEnv) {
	require.Empty(t, s.logIn(t, string(e2e.Admin), e2e.Password).Header.Values("Set-Cookie"))
}

func checkNoSecretsInErrors(t *testing.T, s *testEnv) {
	a := s.createAccount(t, auth.ReadOnly)
	live := token(s.logIn(t, a.name, a.password)).Get("X-Auth-Token")
	for _, got := range []e2e.Response{
		s.Send(t, harness.Basic(a.name, "Cc3-wrong.password"), "GET "+sessionsURI, nil),
		s.Send(t, http.Header{"X-Auth-Token": {live + "x"}}, "GET "+sessionsURI, nil),
		s.Send(t, nil, "POST "+sessionsURI, map[string]string{"UserName": a.name, "Password": "Cc3-wrong.password"}),
	} {
		require.Equal(t, http.StatusUnauthorized, got.Status)
		for _, secret := range []string{a.password, live, "Cc3-wrong.password", e2e.Password, "assword"} {
			require.NotContains(t, got.Text, secret)
		}
	}
}

func checkSessionBody(t *testing.T, s *testEnv) {
	opened := s.logIn(t, string(e2e.Admin), e2e.Password)
	require.NotEmpty(t, opened.Header.Get("X-Auth-Token"))
	require.Equal(t, opened.Header.Get("Location"), opened.Body["@odata.id"])
	require.True(t, strings.HasPrefix(opened.Body["@odata.type"].(string), "#Session."))
	require.NotEmpty(t, opened.Body["Id"])
	require.NotEmpty(t, opened.Body["Name"])
	require.Equal(t, string(e2e.Admin), opened.Body["UserName"])
}

func checkSessionsLink(t *testing.T, s *testEnv) {
	root := s.get(t, rootURI).Body
	service := s.get(t, linkTo(t, root, "SessionService")).Body
	require.Equal(t, linkTo(t, service, "Sessions"), linkTo(t, root, "Links", "Sessions"))
}

func checkPasswordChangeRequired(t *testing.T, s *testEnv) {
	a := s.createAccount(t, auth.ReadOnly)
	require.Equal(t, http.StatusOK, s.Send(t, s.admin, "PATCH "+a.uri, map[string]any{"PasswordChangeRequired": true}).Status)
	opened := s.logIn(t, a.name, a.password)
	require.Equal(t, []string{"PasswordChangeRequired"}, extendedInfoIDs(t, opened.Body))
	require.Equal(t, http.StatusOK, s.Send(t, token(opened), "GET "+a.uri, nil).Status)
	for _, uri := range []string{sessionsURI, systemsURI, rolesURI} {
		rejected := s.Send(t, token(opened), "GET "+uri, nil)
		require.Equal(t, http.StatusForbidden, rejected.Status)
		require.Equal(t, []string{"PasswordChangeRequired"}, messageIDs(t, rejected))
	}
	changed := s.Send(t, token(opened), "PATCH "+a.uri, map[string]any{"Password": "Bb2-longer.than.8"})
	require.Equal(t, http.StatusOK, changed.Status, changed.Text)
	require.Equal(t, false, changed.Body["PasswordChangeRequired"])
	require.Equal(t, http.StatusOK, s.Send(t, harness.Basic(a.name, "Bb2-longer.than.8"), "GET "+rolesURI, nil).Status)
}
