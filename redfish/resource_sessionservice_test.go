package redfish_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	sessionService = "/redfish/v1/SessionService"
	sessions       = sessionService + "/Sessions"
)

type clientSession struct{ token, uri string }

func credentials(user, password string) string {
	return `{"UserName":"` + user + `","Password":"` + password + `"}`
}

func logIn(t *testing.T, s http.Handler, user string) clientSession {
	t.Helper()
	resp := serve(s, post("", sessions, credentials(user, password)))
	require.Equal(t, http.StatusCreated, resp.Code, resp.Body.String())
	return clientSession{resp.Header().Get("X-Auth-Token"), resp.Header().Get("Location")}
}

func (l clientSession) request(method, uri, body string) *http.Request {
	r := request(method, uri, "", body)
	r.Header.Set("X-Auth-Token", l.token)
	return r
}

func decodeBody(t *testing.T, resp *httptest.ResponseRecorder) map[string]any {
	t.Helper()
	var body map[string]any
	require.NoError(t, json.Unmarshal(resp.Body.Bytes(), &body))
	return body
}

// REQ_POST_CREATE_VIA_COLLECTION, REQ_POST_CREATE_TO_MEMBERS_PROP, REQ_POST_CREATE_URI_IN_LOCATION_HDR,
// REQ_POST_CREATE_NOT_IDEMPOTENT, RESP_HEADERS_LOCATION, SEC_REQUIRE_LOGIN_SESSIONS, SEC_SESSION_POST_RESPONSE,
// SEC_NO_AUTH_COOKIES, PROTO_URI_*.
func TestLoginCreatesSession(t *testing.T) {
	s := redfish.New(options(newBackend()))
	seen := map[string]bool{}
	for _, uri := range []string{sessions, sessions + "/Members", sessions + "/", sessions} {
		resp := serve(s, post("", uri, credentials("operator", password)))
		require.Equal(t, http.StatusCreated, resp.Code, resp.Body.String())
		header, body := resp.Header(), decodeBody(t, resp)
		location := header.Get("Location")
		require.Regexp(t, `^/redfish/v1/SessionService/Sessions/[0-9a-f]{16}$`, location)
		require.Regexp(t, `^[A-Za-z0-9_-]{43}$`, header.Get("X-Auth-Token"))
		require.Equal(t, location, body["@odata.id"])
		require.Equal(t, "#Session.v1_8_0.Session", body["@odata.type"])
		require.True(t, strings.HasSuffix(location, "/"+body["Id"].(string)))
		require.Equal(t, "operator", body["UserName"])
		require.Equal(t, "192.0.2.1", body["ClientOriginIPAddress"])
		require.Nil(t, body["Password"])
		require.NotContains(t, resp.Body.String(), header.Get("X-Auth-Token"))
		require.NotContains(t, resp.Body.String(), password)
		require.Empty(t, header["Set-Cookie"])
		require.Equal(t, header.Get("ETag"), body["@odata.etag"])
		require.False(t, seen[location], "two logins are two sessions")
		seen[location] = true
		read := serve(s, get("operator", location))
		require.Equal(t, http.StatusOK, read.Code)
		require.Equal(t, resp.Body.String(), read.Body.String())
	}
}

func TestLogoutInvalidatesToken(t *testing.T) { // SEC_BOTH_AUTH_TYPES, REQ_DELETE_METHOD_REQUIRED
	s := redfish.New(options(newBackend()))
	session := logIn(t, s, "operator")
	require.Equal(t, http.StatusOK, serve(s, session.request(http.MethodGet, sessions, "")).Code)
	require.Equal(t, http.StatusOK, serve(s, get("operator", sessions)).Code, "Basic still works")
	require.Equal(t, http.StatusNoContent, serve(s, session.request(http.MethodDelete, session.uri, "")).Code)
	for _, uri := range []string{node0, sessions, "/redfish/v1/Nonsense"} {
		resp := serve(s, session.request(http.MethodGet, uri, ""))
		require.Equal(t, http.StatusUnauthorized, resp.Code, "a revoked token gets 401 on any URI")
		require.NotEmpty(t, resp.Header().Get("WWW-Authenticate"))
	}
	require.Equal(t, http.StatusUnauthorized, serve(s, session.request(http.MethodDelete, session.uri, "")).Code)
	require.Equal(t, http.StatusNotFound, serve(s, request(http.MethodDelete, session.uri, "operator", "")).Code)
}

func TestTokenTakesPrecedenceOverBasic(t *testing.T) {
	s := redfish.New(options(newBackend()))
	session := logIn(t, s, "reader")
	r := session.request(http.MethodGet, node0, "")
	r.SetBasicAuth("admin", "")
	require.Equal(t, http.StatusNotFound, serve(s, r).Code, "the reader does not see it")
	r.Header.Set("X-Auth-Token", "dead")
	require.Equal(t, http.StatusUnauthorized, serve(s, r).Code)
}

// Only an administrator of all chassis can read and delete other users' sessions.
func TestSessionsOfOthersAreHidden(t *testing.T) {
	opts := options(newBackend())
	s := redfish.New(opts)
	session, other := logIn(t, s, "operator"), logIn(t, s, "reader")
	require.Equal(t, []string{session.uri}, members(t, s, sessions, "operator"))
	require.ElementsMatch(t, []string{session.uri, other.uri}, members(t, s, sessions, "admin"))
	for _, method := range []string{http.MethodGet, http.MethodDelete, http.MethodPatch} {
		require.Equal(t, http.StatusNotFound, serve(s, request(method, other.uri, "operator", "")).Code, method)
	}
	require.Equal(t, http.StatusOK, serve(s, get("admin", other.uri)).Code)
	require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodDelete, other.uri, "admin", "")).Code)
	require.Equal(t, http.StatusUnauthorized, serve(s, other.request(http.MethodGet, node0, "")).Code)
	require.Equal(t, http.StatusOK, serve(s, session.request(http.MethodGet, node0, "")).Code)

	account, _ := opts.Accounts.Find("operator")
	account.Role = auth.Administrator // still limited to one chassis
	require.NoError(t, opts.Accounts.Configure([]auth.Account{account, {Name: "reader", Password: passwordHash(), Role: auth.ReadOnly}}))
	other = logIn(t, s, "reader")
	require.Equal(t, http.StatusNotFound, serve(s, session.request(http.MethodDelete, other.uri, "")).Code)
}

func TestPatchSessionTimeout(t *testing.T) {
	opts := options(newBackend())
	s := redfish.New(opts)
	set := func(user, seconds string) *httptest.ResponseRecorder {
		return serve(s, request(http.MethodPatch, sessionService, user, `{"SessionTimeout":`+seconds+`}`))
	}
	require.EqualValues(t, 1800, decodeBody(t, serve(s, get("reader", sessionService)))["SessionTimeout"])
	for _, user := range []string{"operator", "reader"} {
		require.Equal(t, http.StatusForbidden, set(user, "60").Code)
	}
	for seconds, status := range map[string]int{"29": 400, "86401": 400, "30.5": 400, `"60"`: 400, "null": 400, "30": 200, "86400": 200, "60": 200} {
		require.Equal(t, status, set("admin", seconds).Code, seconds)
	}
	require.Equal(t, http.StatusOK, set("admin", "60").Code)
	require.EqualValues(t, 60, decodeBody(t, serve(s, get("reader", sessionService)))["SessionTimeout"])
	require.Equal(t, time.Minute, opts.Sessions.Timeout())
}

func loginFailures() map[string]failureCase {
	unauthorized := newFailure(401, []string{"AccessUnauthorized"}).with("Www-Authenticate", `Basic realm="KubeVirt Redfish", charset="UTF-8"`)
	return map[string]failureCase{
		"400 login without a body":        {post("", sessions, ""), nil, newFailure(400, []string{"UnrecognizedRequestBody"})},
		"400 login without a password":    {post("", sessions, `{"UserName":"operator"}`), nil, newFailure(400, []string{"CreateFailedMissingReqProperties", "Password"})},
		"400 login without a name":        {post("", sessions, `{"Password":"x"}`), nil, newFailure(400, []string{"CreateFailedMissingReqProperties", "UserName"})},
		"400 login with null":             {post("", sessions, `{"UserName":"operator","Password":null}`), nil, newFailure(400, []string{"PropertyValueTypeError", "(not shown)", "Password"})},
		"400 login with a number":         {post("", sessions, `{"UserName":"operator","Password":7}`), nil, newFailure(400, []string{"PropertyValueTypeError", "(not shown)", "Password"})},
		"400 login with unknown property": {post("", sessions, `{"UserName":"operator","Password":"x","Bogus":1}`), nil, newFailure(400, []string{"PropertyUnknown", "Bogus"})},
		"401 login with a wrong password": {post("", sessions, credentials("operator", "hunter2")), nil, unauthorized},
		"401 login of unknown user":       {post("", sessions, credentials("nobody-known", "hunter2")), nil, unauthorized},
		"401 login of a default user":     {post("", sessions, credentials("root", "calvin")), nil, unauthorized},
		"401 DELETE of sessions":          {request(http.MethodDelete, sessions, "", ""), nil, unauthorized},
		"401 GET of sessions":             {get("", sessions), nil, unauthorized},
		"404 no such session":             {get("admin", sessions+"/0123456789abcdef"), nil, newFailure(404, []string{"ResourceMissingAtURI", sessions + "/0123456789abcdef"})},
		"405 GET of Members":              {get("admin", sessions+"/Members"), nil, newFailure(405, []string{"OperationNotAllowed"}).with("Allow", "POST")},
		"405 PATCH of sessions":           {request(http.MethodPatch, sessions, "admin", "{}"), nil, newFailure(405, []string{"OperationNotAllowed"}).with("Allow", "GET, HEAD, POST")},
	}
}

// SEC_NO_PRIV_INFO_IN_MSGS, REQ_DATA_MOD_ERRORS.
func TestFailedLoginLeaksNothing(t *testing.T) {
	s := redfish.New(options(newBackend()))
	for _, r := range []*http.Request{post("", sessions, credentials("operator", "hunter2")), clientSession{token: "hunter2"}.request(http.MethodGet, node0, "")} {
		resp := serve(s, r)
		require.Equal(t, http.StatusUnauthorized, resp.Code)
		require.NotContains(t, strings.ToLower(resp.Body.String()), "hunter2")
		require.Empty(t, resp.Header()["Location"])
		require.Empty(t, resp.Header()["X-Auth-Token"])
	}
}

// SEC_SESSIONS_URI_LOCATION, RESP_HEADERS_LINK_REL_DESCRIBED_BY, RESP_HEADERS_LINK_SCHEMA_VER_MATCH,
// REQ_GET_COLLECTION_COUNT_PROP_REQUIRED.
func TestAuthResourcesAreLinkedAndDescribed(t *testing.T) {
	s := redfish.New(options(newBackend()))
	session := logIn(t, s, "admin")
	root := decodeBody(t, serve(s, get("", "/redfish/v1/")))
	require.Equal(t, map[string]any{"Sessions": map[string]any{"@odata.id": sessions}}, root["Links"])
	for _, name := range []string{"Systems", "Managers", "Chassis", "SessionService", "AccountService"} {
		require.Equal(t, map[string]any{"@odata.id": "/redfish/v1/" + name}, root[name])
	}
	require.Equal(t, root["Links"].(map[string]any)["Sessions"], decodeBody(t, serve(s, get("admin", sessionService)))["Sessions"])
	for uri, described := range map[string]string{
		sessions: "SessionCollection", session.uri: "Session.v1_8_0", accounts: "ManagerAccountCollection", accounts + "/admin": "ManagerAccount.v1_14_1",
		accountService: "AccountService.v1_18_1", accountService + "/PrivilegeMap": "PrivilegeRegistry.v1_2_0",
	} {
		for _, method := range []string{http.MethodGet, http.MethodHead} {
			resp := serve(s, session.request(method, uri, ""))
			require.Equal(t, http.StatusOK, resp.Code, uri)
			require.Contains(t, resp.Header().Get("Link"), "/"+described+".json>; rel=describedby")
		}
		body := decodeBody(t, serve(s, session.request(http.MethodGet, uri, "")))
		require.True(t, strings.HasPrefix(body["@odata.type"].(string), "#"+described+"."))
		if list, ok := body["Members"].([]any); ok {
			require.EqualValues(t, len(list), body["Members@odata.count"])
		}
	}
}
