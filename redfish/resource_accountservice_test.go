package redfish_test

import (
	"encoding/json"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	accountService = "/redfish/v1/AccountService"
	accounts       = accountService + "/Accounts"
	newAccount     = `{"UserName":"rfpv1","Password":"Aa1-longer.enough","RoleId":"ReadOnly"}`
	createdAccount = accounts + "/rfpv1"
)

// withAccount returns a service in which the administrator has created newAccount.
func withAccount(t *testing.T) (*redfish.Service, redfish.Options) {
	t.Helper()
	opts := options(newBackend())
	s := redfish.New(opts)
	resp := serve(s, post("admin", accounts, newAccount))
	require.Equal(t, http.StatusCreated, resp.Code, resp.Body.String())
	return s, opts
}

func basicRequest(user, password, method, uri, body string) *http.Request {
	r := request(method, uri, "", body)
	r.SetBasicAuth(user, password)
	return r
}

func patchAccount(user, uri, body string) *http.Request {
	return request(http.MethodPatch, uri, user, body)
}

// PROTO_HTTP_SUPPORTED_METHODS, SEC_PRIV_ONE_ROLE_PRE_USER, SEC_PRIV_ROLE_ASSIGNED_AT_ACCOUNT_CREATE,
// PROTO_ETAG_ON_GET_ACCOUNT, RESP_HEADERS_ETAG, RESP_HEADERS_LOCATION, REQ_HEADERS_CONTENT_TYPE.
func TestAccountLifecycle(t *testing.T) {
	s, _ := withAccount(t)
	read := serve(s, get("admin", createdAccount))
	require.Equal(t, http.StatusOK, read.Code)
	body := decodeBody(t, read)
	require.Equal(t, read.Header().Get("ETag"), body["@odata.etag"])
	require.Equal(t, "ReadOnly", body["RoleId"])
	require.Equal(t, true, body["Enabled"])
	require.Equal(t, false, body["Locked"])
	require.Equal(t, []any{"Redfish"}, body["AccountTypes"])
	require.Nil(t, body["Password"])
	require.Contains(t, members(t, s, accounts, "admin"), createdAccount)
	require.Equal(t, http.StatusOK, serve(s, basicRequest("rfpv1", "Aa1-longer.enough", http.MethodGet, createdAccount, "")).Code)

	again := serve(s, post("admin", accounts+"/Members", strings.ReplaceAll(newAccount, "rfpv1", "rfpv2")))
	require.Equal(t, http.StatusCreated, again.Code)
	require.Equal(t, accounts+"/rfpv2", again.Header().Get("Location"))

	for _, role := range []string{"Operator", "Administrator", "ReadOnly"} {
		r := patchAccount("admin", createdAccount, `{"RoleId":"`+role+`"}`)
		r.Header.Set("Content-Type", "application/json;charset=utf-8")
		require.Equal(t, role, decodeBody(t, serve(s, r))["RoleId"])
	}
	require.Equal(t, http.StatusOK, serve(s, patchAccount("admin", createdAccount, `{"Enabled":false}`)).Code)
	require.Equal(t, http.StatusUnauthorized, serve(s, basicRequest("rfpv1", "Aa1-longer.enough", http.MethodGet, createdAccount, "")).Code)
	require.Equal(t, http.StatusOK, serve(s, patchAccount("admin", createdAccount, `{"Enabled":true}`)).Code)
	require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodDelete, createdAccount, "admin", "")).Code)
	require.Equal(t, http.StatusNotFound, serve(s, get("admin", createdAccount)).Code)
	require.Equal(t, http.StatusNotFound, serve(s, request(http.MethodDelete, createdAccount, "admin", "")).Code)
	require.Equal(t, http.StatusUnauthorized, serve(s, basicRequest("rfpv1", "Aa1-longer.enough", http.MethodGet, createdAccount, "")).Code)
}

// REQ_HEADERS_IF_MATCH, SEC_ACCOUNTS_SUPPORT_ETAGS, SEC_HEADERS_FIRST.
func TestAccountPreconditions(t *testing.T) {
	s, _ := withAccount(t)
	etag := serve(s, get("admin", createdAccount)).Header().Get("ETag")
	for sent, want := range map[string]int{etag: 200, "W/" + etag: 200, "*": 200, etag + "foobar": 412, `"old"`: 412} {
		r := patchAccount("admin", createdAccount, `{"Password":"Aa1-longer.enough"}`)
		r.Header.Set("If-Match", sent)
		require.Equal(t, want, serve(s, r).Code, sent)
	}
	r := get("", createdAccount)
	r.Header.Set("If-None-Match", etag)
	require.Equal(t, http.StatusUnauthorized, serve(s, r).Code)
}

func TestAccountChangeClosesSessions(t *testing.T) {
	tests := map[string]struct{ method, body string }{
		"another password": {http.MethodPatch, `{"Password":"Bb2-longer.enough"}`},
		"same password":    {http.MethodPatch, `{"Password":"Aa1-longer.enough"}`},
		"disabled":         {http.MethodPatch, `{"Enabled":false}`},
		"deleted":          {http.MethodDelete, ""},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			s, opts := withAccount(t)
			opened := serve(s, post("", sessions, credentials("rfpv1", "Aa1-longer.enough")))
			session := clientSession{opened.Header().Get("X-Auth-Token"), opened.Header().Get("Location")}
			require.Equal(t, http.StatusOK, serve(s, session.request(http.MethodGet, createdAccount, "")).Code)
			require.Contains(t, []int{200, 204}, serve(s, request(test.method, createdAccount, "admin", test.body)).Code)
			require.Equal(t, http.StatusUnauthorized, serve(s, session.request(http.MethodGet, createdAccount, "")).Code)
			require.Empty(t, opts.Sessions.List())
			serve(s, post("admin", accounts, newAccount)) // 409 unless it was deleted
			require.Equal(t, http.StatusOK, serve(s, patchAccount("admin", createdAccount, `{"Enabled":true}`)).Code)
			require.Equal(t, http.StatusUnauthorized, serve(s, session.request(http.MethodGet, createdAccount, "")).Code, "it does not come back")
			require.Empty(t, opts.Sessions.List())
		})
	}
}

func TestUsersCanChangeOnlyTheirOwnPassword(t *testing.T) { // SEC_PRIV_OPERATION_TO_PRIV_MAPPING
	s, _ := withAccount(t)
	const old, fresh = "Aa1-longer.enough", "Bb2-longer.enough"
	for uri, want := range map[string]int{createdAccount: 403, accounts + "/admin": 404, accounts + "/nobody-known": 404} {
		require.Equal(t, want, serve(s, basicRequest("rfpv1", old, http.MethodPatch, uri, `{"RoleId":"Administrator"}`)).Code, uri)
		require.Equal(t, want, serve(s, basicRequest("rfpv1", old, http.MethodDelete, uri, "")).Code, uri)
	}
	require.Equal(t, http.StatusNotFound, serve(s, basicRequest("rfpv1", old, http.MethodPatch, accounts+"/admin", `{"Password":"`+fresh+`"}`)).Code)
	require.Equal(t, http.StatusForbidden, serve(s, basicRequest("rfpv1", old, http.MethodPatch, createdAccount, `{"Password":"`+fresh+`","RoleId":"Administrator"}`)).Code)
	require.Equal(t, "ReadOnly", decodeBody(t, serve(s, get("admin", createdAccount)))["RoleId"])
	require.Equal(t, http.StatusForbidden, serve(s, basicRequest("rfpv1", old, http.MethodPost, accounts, newAccount)).Code)
	require.Equal(t, http.StatusOK, serve(s, basicRequest("rfpv1", old, http.MethodPatch, createdAccount, `{"Password":"`+fresh+`"}`)).Code)
	require.Equal(t, http.StatusUnauthorized, serve(s, basicRequest("rfpv1", old, http.MethodGet, createdAccount, "")).Code)
	require.Equal(t, http.StatusOK, serve(s, basicRequest("rfpv1", fresh, http.MethodGet, createdAccount, "")).Code)
	var body struct{ Members []map[string]string }
	require.NoError(t, json.Unmarshal(serve(s, basicRequest("rfpv1", fresh, http.MethodGet, accounts, "")).Body.Bytes(), &body))
	require.Equal(t, []map[string]string{{"@odata.id": createdAccount}}, body.Members)
}

// SEC_PWD_CHANGE_REQ_*.
func TestPasswordChangeRequired(t *testing.T) {
	s, _ := withAccount(t)
	const old, fresh = "Aa1-longer.enough", "Bb2-longer.enough"
	set := serve(s, patchAccount("admin", createdAccount, `{"PasswordChangeRequired":true}`))
	require.Equal(t, true, decodeBody(t, set)["PasswordChangeRequired"])

	opened := serve(s, post("", sessions, credentials("rfpv1", old)))
	require.Equal(t, http.StatusCreated, opened.Code)
	require.Contains(t, opened.Body.String(), "Base.1.22.PasswordChangeRequired")
	session := clientSession{opened.Header().Get("X-Auth-Token"), opened.Header().Get("Location")}
	requests := map[string]func(method, uri, body string) *http.Request{
		"token": session.request, "Basic": func(method, uri, body string) *http.Request { return basicRequest("rfpv1", old, method, uri, body) },
	}
	for name, newRequest := range requests {
		require.Equal(t, http.StatusOK, serve(s, newRequest(http.MethodGet, createdAccount, "")).Code, name)
		for _, uri := range []string{sessions, node0, accounts, "/redfish/v1/Nonsense"} {
			rejected := serve(s, newRequest(http.MethodGet, uri, ""))
			if uri == "/redfish/v1/Nonsense" {
				require.Equal(t, http.StatusNotFound, rejected.Code)
				continue
			}
			require.Equal(t, newFailure(403, []string{"PasswordChangeRequired", createdAccount}), parseFailure(t, rejected), name)
		}
		require.Equal(t, http.StatusForbidden, serve(s, newRequest(http.MethodPatch, createdAccount, `{"PasswordChangeRequired":false}`)).Code, name)
	}
	same := serve(s, session.request(http.MethodPatch, createdAccount, `{"Password":"`+old+`"}`))
	require.Equal(t, newFailure(400, []string{"PropertyValueError", "Password"}), parseFailure(t, same), "the old password cannot be reused")
	changed := serve(s, session.request(http.MethodPatch, createdAccount, `{"Password":"`+fresh+`"}`))
	require.Equal(t, http.StatusOK, changed.Code)
	require.Equal(t, false, decodeBody(t, changed)["PasswordChangeRequired"])
	require.Equal(t, http.StatusOK, serve(s, basicRequest("rfpv1", fresh, http.MethodGet, sessions, "")).Code)
}

func TestCreatedAccountInheritsGrants(t *testing.T) {
	s, opts := withAccount(t)
	account, _ := opts.Accounts.Find("rfpv1")
	require.Equal(t, callers["admin"].Grants, account.Grants)
	require.Equal(t, http.StatusOK, serve(s, basicRequest("rfpv1", "Aa1-longer.enough", http.MethodGet, node0, "")).Code)
	opts = options(newBackend())
	opts.Authenticator = fixedAuthenticator(auth.Principal{User: "u", Role: auth.Administrator, Grants: auth.NewGrants("cp1")})
	require.Equal(t, http.StatusForbidden, serve(redfish.New(opts), post("", accounts, newAccount)).Code, "creating accounts requires all chassis")
}

func TestAccountChassisGrants(t *testing.T) {
	opts := options(newBackend())
	s := redfish.New(opts)
	chassis := func(names string) string { return `"Oem":{"KubeVirt":{"Chassis":[` + names + `]}}` }
	limited := strings.Replace(newAccount, `"UserName"`, chassis(`"cp2"`)+`,"UserName"`, 1)
	resp := serve(s, post("admin", accounts, limited))
	require.Equal(t, http.StatusCreated, resp.Code, resp.Body.String())
	require.Contains(t, resp.Body.String(), `"Chassis":["cp2"]`)
	statusOf := func(uri string) int {
		return serve(s, basicRequest("rfpv1", "Aa1-longer.enough", http.MethodGet, uri, "")).Code
	}
	require.Equal(t, http.StatusNotFound, statusOf(node0))
	require.Equal(t, http.StatusOK, statusOf("/redfish/v1/Systems/cp2.node-0"))
	for names, want := range map[string]int{`"cp1"`: 200, `"nowhere"`: 400, `7`: 400, `"*"`: 200} {
		require.Equal(t, want, serve(s, patchAccount("admin", createdAccount, "{"+chassis(names)+"}")).Code, names)
	}
	require.Equal(t, http.StatusOK, serve(s, patchAccount("admin", createdAccount, "{"+chassis("")+"}")).Code)
	require.Empty(t, members(t, s, "/redfish/v1/Systems", "nobody"))
	require.Equal(t, http.StatusNotFound, statusOf("/redfish/v1/Systems/cp2.node-0"))
	require.Equal(t, http.StatusForbidden, serve(s, basicRequest("rfpv1", "Aa1-longer.enough", http.MethodPatch, createdAccount, "{"+chassis(`"*"`)+"}")).Code)
}

func TestAccountServiceNamesOnlyTheCallersChassis(t *testing.T) {
	backend := newBackend()
	s := redfish.New(options(backend))
	for user, names := range map[string]string{"admin": `["cp1","cp2","empty","cp1.named-like-a-chassis"]`, "operator": `["cp1"]`, "nobody": `[]`} {
		require.Contains(t, serve(s, get(user, accountService)).Body.String(), `"Chassis":`+names, user)
	}
	backend.err = redfish.ErrNotReady
	resp := serve(s, get("admin", accountService))
	require.Equal(t, http.StatusOK, resp.Code)
	require.NotContains(t, resp.Body.String(), "Chassis")
}

func TestLockedAccountIsReportedAndUnlocked(t *testing.T) {
	s, _ := withAccount(t)
	for i := range auth.LockoutThreshold {
		require.Equal(t, http.StatusUnauthorized, serve(s, basicRequest("rfpv1", strings.Repeat("wrong", i+1), http.MethodGet, createdAccount, "")).Code)
	}
	require.Equal(t, http.StatusUnauthorized, serve(s, basicRequest("rfpv1", "Aa1-longer.enough", http.MethodGet, createdAccount, "")).Code)
	require.Equal(t, true, decodeBody(t, serve(s, get("admin", createdAccount)))["Locked"])
	require.Equal(t, true, decodeOK(t, serve(s, patchAccount("admin", createdAccount, `{"Locked":true}`)))["Locked"], "unchanged")
	require.Equal(t, false, decodeBody(t, serve(s, patchAccount("admin", createdAccount, `{"Locked":false}`)))["Locked"])
	require.Equal(t, http.StatusBadRequest, serve(s, patchAccount("admin", createdAccount, `{"Locked":true}`)).Code)
	require.Equal(t, http.StatusOK, serve(s, basicRequest("rfpv1", "Aa1-longer.enough", http.MethodGet, createdAccount, "")).Code)
}

func TestConfiguredAccountsCanBeUnlockedOnly(t *testing.T) {
	s := redfish.New(options(newBackend()))
	const reader = accounts + "/reader"
	require.Contains(t, decodeBody(t, serve(s, get("admin", reader)))["Description"], "configuration")
	for body, message := range map[string]string{
		`{"Password":"Bb2-longer.enough"}`: "PropertyNotWritable", `{"RoleId":"Operator"}`: "PropertyNotWritable", `{"Enabled":false}`: "PropertyNotWritable",
	} {
		resp := serve(s, patchAccount("admin", reader, body))
		require.Equal(t, http.StatusBadRequest, resp.Code, body)
		require.Contains(t, resp.Body.String(), message)
	}
	require.Equal(t, http.StatusOK, serve(s, patchAccount("admin", reader, `{"Locked":false}`)).Code)
	resp := serve(s, request(http.MethodDelete, reader, "admin", ""))
	require.Equal(t, newFailure(409, []string{"ResourceCannotBeDeleted"}), parseFailure(t, resp))
}

func accountFailures() map[string]failureCase {
	without := func(part string) *http.Request {
		return post("admin", accounts, strings.Replace(newAccount, part, "", 1))
	}
	with := func(old, value string) *http.Request {
		return post("admin", accounts, strings.Replace(newAccount, old, value, 1))
	}
	const hidden = "(not shown)"
	noStore := func(o *redfish.Options, _ *fakeBackend) {
		authenticator, _ := auth.NewAuthenticator(auth.Options{})
		o.Accounts = auth.NewAccounts(authenticator, nil, nil)
	}
	return map[string]failureCase{
		"400 account without a name":        {without(`"UserName":"rfpv1",`), nil, newFailure(400, []string{"CreateFailedMissingReqProperties", "UserName"})},
		"400 account without a password":    {without(`"Password":"Aa1-longer.enough",`), nil, newFailure(400, []string{"CreateFailedMissingReqProperties", "Password"})},
		"400 account without a role":        {without(`,"RoleId":"ReadOnly"`), nil, newFailure(400, []string{"CreateFailedMissingReqProperties", "RoleId"})},
		"400 account with a short password": {with("Aa1-longer.enough", "Aa1-sho"), nil, newFailure(400, []string{"PropertyValueFormatError", hidden, "Password"})},
		"400 account with a long password":  {with("Aa1-longer.enough", strings.Repeat("x", 73)), nil, newFailure(400, []string{"PropertyValueFormatError", hidden, "Password"})},
		"400 account with an unknown role":  {with("ReadOnly", "Root"), nil, newFailure(400, []string{"PropertyValueNotInList", "Root", "RoleId"})},
		"400 account name not URI-safe":     {with("rfpv1", "a/b"), nil, newFailure(400, []string{"PropertyValueFormatError", "a/b", "UserName"})},
		"400 account with a reserved name":  {with("rfpv1", "Members"), nil, newFailure(400, []string{"PropertyValueFormatError", "Members", "UserName"})},
		"400 unsupported account type":      {with(`"UserName"`, `"AccountTypes":["SNMP"],"UserName"`), nil, newFailure(400, []string{"PropertyValueNotInList", `["SNMP"]`, "AccountTypes"})},
		"400 account with unknown property": {with(`"UserName"`, `"BogusProp":1,"UserName"`), nil, newFailure(400, []string{"PropertyUnknown", "BogusProp"})},
		"400 PATCH of an account, unknown":  {patchAccount("admin", accounts+"/reader", `{"BogusProp":1}`), nil, newFailure(400, []string{"PropertyUnknown", "BogusProp"})},
		"400 PATCH of an account, a typo":   {patchAccount("admin", accounts+"/reader", `{"Locked":false,"Lock":true}`), nil, newFailure(400, []string{"PropertyUnknown", "Lock"})},
		"400 PATCH of an account, OData":    {patchAccount("admin", accounts+"/reader", `{"@odata.id":"`+accounts+`/reader/"}`), nil, newFailure(400, []string{"NoOperation"})},
		"403 account by an operator":        {post("operator", accounts, newAccount), nil, newFailure(403, []string{"InsufficientPrivilege"})},
		"404 no such role":                  {get("admin", accountService+"/Roles/Root"), nil, newFailure(404, []string{"ResourceMissingAtURI", accountService + "/Roles/Root"})},
		"405 PATCH of a role":               {patchAccount("admin", accountService+"/Roles/ReadOnly", `{"AssignedPrivileges":["Login","ConfigureUsers"]}`), nil, newFailure(405, []string{"OperationNotAllowed"}).with("Allow", "GET, HEAD")},
		"409 account exists":                {with("rfpv1", "reader"), nil, newFailure(409, []string{"ResourceAlreadyExists", "ManagerAccount", "UserName", "reader"})},
		"501 no account store":              {post("admin", accounts, newAccount), noStore, newFailure(501, []string{"GeneralError"})},
	}
}

func TestRolesHaveTheStandardPrivileges(t *testing.T) { // SEC_PRIV_SUPPORT_PREDEFINED_ROLES, SEC_PRIV_PREDEFINED_ROLE_NOT_MODIFIABLE
	s := redfish.New(options(newBackend()))
	for role, want := range map[string][]any{
		"Administrator": {"Login", "ConfigureManager", "ConfigureUsers", "ConfigureComponents", "ConfigureSelf"},
		"Operator":      {"Login", "ConfigureComponents", "ConfigureSelf"},
		"ReadOnly":      {"Login", "ConfigureSelf"},
	} {
		body := decodeBody(t, serve(s, get("reader", accountService+"/Roles/"+role)))
		require.Equal(t, want, body["AssignedPrivileges"])
		require.Equal(t, true, body["IsPredefined"])
	}
	require.Len(t, members(t, s, accountService+"/Roles", "reader"), 3)
}

func TestPasswordsAreNeverEchoedOrLogged(t *testing.T) {
	const secret = "hunter2-hunter2"
	for _, r := range []*http.Request{
		post("admin", accounts, strings.Replace(newAccount, "Aa1-longer.enough", secret, 1)),
		post("admin", accounts, `{"Password":"`+secret+`"}`), post("admin", accounts, `{"Password":["`+secret+`"]}`),
		patchAccount("admin", accounts+"/reader", `{"Password":"`+secret+`"}`), patchAccount("operator", accounts+"/operator", `{"Password":{"a":"`+secret+`"}}`),
		post("", sessions, credentials("operator", secret)), post("", sessions, `{"UserName":"operator","Password":{"x":"`+secret+`"}}`),
		basicRequest("operator", secret, http.MethodGet, node0, ""),
	} {
		var log strings.Builder
		opts := options(newBackend())
		opts.Logger = slog.New(slog.NewJSONHandler(&log, nil))
		require.NotContains(t, serve(redfish.New(opts), r).Body.String(), secret)
		require.NotEmpty(t, log.String())
		require.NotContains(t, log.String(), secret)
	}
}

func TestAuditEntryHasAnAccountsNewAccess(t *testing.T) {
	var log strings.Builder
	opts := options(newBackend())
	opts.Logger = slog.New(slog.NewJSONHandler(&log, nil))
	s := redfish.New(opts)
	require.Equal(t, http.StatusCreated, serve(s, post("admin", accounts, newAccount)).Code)
	require.Contains(t, log.String(), `"account":"rfpv1","role":"ReadOnly"`)
	for body, want := range map[string]string{
		`{"RoleId":"Administrator"}`:             `"role":"Administrator"`,
		`{"Enabled":false}`:                      `"enabled":false`,
		`{"Oem":{"KubeVirt":{"Chassis":["*"]}}}`: `"chassis":["*"]`,
	} {
		log.Reset()
		require.Equal(t, http.StatusOK, serve(s, patchAccount("admin", createdAccount, body)).Code)
		require.Contains(t, log.String(), want)
	}
}
