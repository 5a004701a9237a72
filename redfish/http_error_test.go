package redfish_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/conformance"
)

// failure is an error response: its status, its headers except Content-Length, and each message's key and arguments.
type failure struct {
	status   int
	headers  map[string]string
	messages [][]string
}

// newFailure adds the headers common to all errors.
func newFailure(status int, messages ...[]string) failure {
	return failure{status, map[string]string{
		"Cache-Control": "no-store", "Content-Type": "application/json", "Odata-Version": "4.0", "X-Request-Id": "0123456789abcdef",
	}, messages}
}

func (f failure) with(header, value string) failure { f.headers[header] = value; return f }

func parseFailure(t *testing.T, resp *httptest.ResponseRecorder) failure {
	t.Helper()
	text := resp.Body.String()
	if os.Getenv(conformance.EnvDir) != "" {
		require.NoError(t, conformance.FromEnv(t).ErrorBody([]byte(text)))
	}
	var body struct {
		Error struct {
			Code string
			Info []redfish.Message `json:"@Message.ExtendedInfo"`
		}
	}
	require.NoError(t, json.Unmarshal([]byte(text), &body))
	require.Equal(t, body.Error.Info[0].MessageID, body.Error.Code)
	got := failure{status: resp.Code, headers: map[string]string{}}
	for name, values := range resp.Header() {
		require.Len(t, values, 1, name)
		got.headers[name] = values[0]
	}
	require.Equal(t, fmt.Sprint(len(text)), got.headers["Content-Length"])
	delete(got.headers, "Content-Length")
	for _, m := range body.Error.Info {
		got.messages = append(got.messages, append([]string{strings.TrimPrefix(m.MessageID, "Base.1.22.")}, m.MessageArgs...))
	}
	return got
}

const (
	node0   = "/redfish/v1/Systems/cp1.node-0"
	reset   = "/Actions/ComputerSystem.Reset"
	resetOn = `{"ResetType":"On"}`
)

// errSecret is a cause that must not reach the client.
var errSecret = errors.New("token=hunter2")

// failureCase is a failing request. setup is optional.
type failureCase struct {
	request *http.Request
	setup   func(*redfish.Options, *fakeBackend)
	want    failure
}

func post(user, uri, body string) *http.Request { return request(http.MethodPost, uri, user, body) }
func get(user, uri string) *http.Request        { return request(http.MethodGet, uri, user, "") }

// withBrokenBody truncates the body, as a read timeout does.
func withBrokenBody(r *http.Request) *http.Request {
	r.Body = io.NopCloser(iotest.ErrReader(io.ErrUnexpectedEOF))
	return r
}

func withHeader(r *http.Request, name, value string) *http.Request {
	r.Header.Set(name, value)
	return r
}

func bodyFailures() map[string]failureCase {
	const action = "ComputerSystem.Reset"
	parameter := func(message ...string) failure { return newFailure(400, message) }
	return map[string]failureCase{
		"400 malformed JSON":         {post("admin", node0+reset, `{"ResetType":`), nil, newFailure(400, []string{"MalformedJSON"})},
		"400 no JSON object":         {post("admin", node0+reset, `["On"]`), nil, newFailure(400, []string{"UnrecognizedRequestBody"})},
		"400 null body":              {post("admin", node0+reset, `null`), nil, parameter("ActionParameterMissing", action, "ResetType")},
		"400 two documents":          {post("admin", node0+reset, resetOn+resetOn), nil, newFailure(400, []string{"MalformedJSON"})},
		"400 missing parameter":      {post("admin", node0+reset, `{}`), nil, parameter("ActionParameterMissing", action, "ResetType")},
		"400 no body":                {post("admin", node0+reset, ""), nil, parameter("ActionParameterMissing", action, "ResetType")},
		"400 unknown parameter":      {post("admin", node0+reset, `{"ResetType":"On","Delay":1}`), nil, parameter("ActionParameterUnknown", action, "Delay")},
		"400 number":                 {post("admin", node0+reset, `{"ResetType":7}`), nil, parameter("ActionParameterValueTypeError", "7", "ResetType", action)},
		"400 null parameter":         {post("admin", node0+reset, `{"ResetType":null}`), nil, parameter("ActionParameterValueTypeError", "null", "ResetType", action)},
		"400 unlisted value":         {post("admin", node0+reset, `{"ResetType":"Nmi"}`), nil, parameter("ActionParameterValueNotInList", "Nmi", "ResetType", action)},
		"400 other case":             {post("admin", node0+reset, `{"ResetType":"on"}`), nil, parameter("ActionParameterValueNotInList", "on", "ResetType", action)},
		"400 long value is cut":      {post("admin", node0+reset, `{"ResetType":"`+strings.Repeat("x", 9999)+`"}`), nil, parameter("ActionParameterValueNotInList", strings.Repeat("x", 64)+"…", "ResetType", action)},
		"400 broken body":            {withBrokenBody(post("admin", node0+reset, "")), nil, newFailure(400, []string{"MalformedJSON"})},
		"400 duplicate key":          {post("admin", node0+reset, `{"ResetType":"On","ResetType":"ForceOff"}`), nil, newFailure(400, []string{"PropertyDuplicate", "ResetType"})},
		"400 duplicate key, escaped": {post("admin", node0+reset, `{"ResetType":"On","Reset\u0054ype":"ForceOff"}`), nil, newFailure(400, []string{"PropertyDuplicate", "ResetType"})},
		"400 duplicate key, nested":  {request(http.MethodPatch, node0, "admin", `{"Boot":{"a":[{"b":1,"b":1}]}}`), nil, newFailure(400, []string{"PropertyDuplicate", "b"})},
		"400 duplicate key, with /":  {post("admin", node0+reset, `{"a/~b":1,"a/~b":1}`), nil, newFailure(400, []string{"PropertyDuplicate", "a/~b"})},
		"400 deep":                   {post("admin", node0+reset, `{"ResetType":`+strings.Repeat("[", 9000)+strings.Repeat("]", 9000)+`}`), nil, newFailure(400, []string{"UnrecognizedRequestBody"})},
		"413 large body":             {post("admin", node0+reset, `{"ResetType":"`+strings.Repeat("x", 200_000)+`"}`), nil, newFailure(413, []string{"PayloadTooLarge"})},
		"415 form":                   {withHeader(post("admin", node0+reset, resetOn), "Content-Type", "application/x-www-form-urlencoded"), nil, newFailure(415, []string{"UnrecognizedRequestBody"})},
	}
}

func callerFailures() map[string]failureCase {
	unauthorized := newFailure(401, []string{"AccessUnauthorized"}).with("Www-Authenticate", `Basic realm="KubeVirt Redfish", charset="UTF-8"`)
	return map[string]failureCase{
		"401 without credentials":     {get("", "/redfish/v1/Systems"), nil, unauthorized},
		"401 wrong credentials":       {get("stranger", node0), nil, unauthorized},
		"401 before 404":              {get("", "/redfish/v1/Nonsense"), nil, unauthorized},
		"401 before 304":              {withHeader(get("", node0), "If-None-Match", "*"), nil, unauthorized},
		"401 before 405":              {request(http.MethodDelete, "/redfish/v1", "", ""), nil, unauthorized},
		"401 before the body is read": {post("", node0+reset, `{`), nil, unauthorized},
		"401 at an alias":             {get("", "/redfish/v1/Chassis/cp1/Systems/node-0"), nil, unauthorized},
		"403 for no role":             {get("norole", node0), nil, newFailure(403, []string{"InsufficientPrivilege"})},
		"403 missing privilege":       {post("reader", "/redfish/v1/Systems/cp2.node-0"+reset, resetOn), nil, newFailure(403, []string{"InsufficientPrivilege"})},
		"403 before the body is read": {post("reader", "/redfish/v1/Systems/cp2.node-0"+reset, `{`), nil, newFailure(403, []string{"InsufficientPrivilege"})},
	}
}

func uriFailures() map[string]failureCase {
	missing := func(uri string) failure { return newFailure(404, []string{"ResourceMissingAtURI", uri}) }
	return map[string]failureCase{
		"404 hidden, not 403":         {post("reader", node0+reset, resetOn), nil, missing(node0 + reset)},
		"404 hidden machine":          {get("reader", node0), nil, missing(node0)},
		"404 hidden chassis":          {get("reader", "/redfish/v1/Chassis/cp1"), nil, missing("/redfish/v1/Chassis/cp1")},
		"404 hidden task":             {get("reader", "/redfish/v1/TaskService/Tasks/cp1.held.a1"), nil, missing("/redfish/v1/TaskService/Tasks/cp1.held.a1")},
		"404 hidden task monitor":     {get("reader", "/redfish/v1/TaskService/TaskMonitors/cp1.held.a1"), nil, missing("/redfish/v1/TaskService/TaskMonitors/cp1.held.a1")},
		"404 hidden at an alias":      {get("reader", "/redfish/v1/Chassis/cp1/Systems/node-0"), nil, missing("/redfish/v1/Chassis/cp1/Systems/node-0")},
		"404 reset of unknown system": {post("admin", "/redfish/v1/Systems/cp1.nope"+reset, resetOn), nil, missing("/redfish/v1/Systems/cp1.nope" + reset)},
		"404 PATCH of unknown system": {request(http.MethodPatch, "/redfish/v1/Systems/cp1.nope", "admin", "{}"), nil, missing("/redfish/v1/Systems/cp1.nope")},
		"404 unknown URI":             {get("admin", "/redfish/v1/Nonsense"), nil, missing("/redfish/v1/Nonsense")},
		"404 unknown action":          {post("admin", node0+"/Actions/ComputerSystem.Explode", "{}"), nil, newFailure(404, []string{"ActionNotSupported", "ComputerSystem.Explode"})},
		"404 unknown media action":    {post("admin", node0+"/VirtualMedia/Cd/Actions/VirtualMedia.Explode", "{}"), nil, newFailure(404, []string{"ActionNotSupported", "VirtualMedia.Explode"})},
	}
}

func protocolFailures() map[string]failureCase {
	notAllowed := func(allow string) failure {
		return newFailure(405, []string{"OperationNotAllowed"}).with("Allow", allow)
	}
	return map[string]failureCase{
		"405 DELETE of a system":  {request(http.MethodDelete, node0, "admin", ""), nil, notAllowed("GET, HEAD, PATCH")},
		"405 PUT of a system":     {request(http.MethodPut, node0, "admin", "{}"), nil, notAllowed("GET, HEAD, PATCH")},
		"405 GET of an action":    {get("admin", node0+reset), nil, notAllowed("POST")},
		"405 POST to tasks":       {post("admin", "/redfish/v1/TaskService/Tasks", "{}"), nil, notAllowed("GET, HEAD")},
		"412 other OData version": {withHeader(get("admin", node0), "OData-Version", "4.1"), nil, newFailure(412, []string{"HeaderInvalid", "OData-Version"})},
		"501 invented method":     {request("BREW", node0, "admin", ""), nil, newFailure(501, []string{"OperationNotAllowed"})},
		"501 unsupported query":   {get("admin", "/redfish/v1/Systems?$search=x"), nil, newFailure(501, []string{"QueryParameterUnsupported", "$search"})},
		"501 encoded dollar":      {get("admin", "/redfish/v1/Systems?a=b&%24orderby=1"), nil, newFailure(501, []string{"QueryParameterUnsupported", "$orderby"})},
	}
}

type busyAuthenticator struct{}

func (busyAuthenticator) Authenticate(*http.Request) (auth.Principal, error) {
	return auth.Principal{}, auth.ErrBusy
}

func (busyAuthenticator) LogIn(*http.Request, string, string) (auth.Opened, error) {
	return auth.Opened{}, auth.ErrBusy
}

func backendFailures() map[string]failureCase {
	failReads := func(err error) func(*redfish.Options, *fakeBackend) {
		return func(_ *redfish.Options, f *fakeBackend) { f.err = err }
	}
	failReset := func(err error) func(*redfish.Options, *fakeBackend) {
		return func(_ *redfish.Options, f *fakeBackend) {
			f.machines[0].reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) { return "", err }
		}
	}
	unavailable := newFailure(503, []string{"ServiceTemporarilyUnavailable", "5"}).with("Retry-After", "5")
	unavailableWithReason := newFailure(503, []string{"ServiceTemporarilyUnavailable", "5"}).with("Retry-After", "5")
	return map[string]failureCase{
		"409 not in this state":          {post("admin", node0+reset, resetOn), failReset(newRefusal(redfish.ErrConflict)), newFailure(409, []string{"ActionParameterValueConflict", "ResetType", "On"})},
		"500 panic":                      {get("admin", node0), func(o *redfish.Options, _ *fakeBackend) { o.Backend = nil }, newFailure(500, []string{"InternalError"})},
		"500 unknown cause":              {get("admin", node0), failReads(errSecret), newFailure(500, []string{"InternalError"})},
		"503 cache not synced":           {get("admin", node0), failReads(redfish.ErrNotReady), unavailable},
		"503 collection":                 {get("admin", "/redfish/v1/Chassis"), failReads(redfish.ErrNotReady), unavailable},
		"503 API server down":            {post("admin", node0+reset, resetOn), failReset(newRefusal(redfish.ErrUnavailable)), unavailableWithReason},
		"503 too many concurrent logins": {post("", sessions, credentials("operator", password)), func(o *redfish.Options, _ *fakeBackend) { o.Authenticator = busyAuthenticator{} }, unavailable},
		"503 too many passwords":         {get("admin", node0), func(o *redfish.Options, _ *fakeBackend) { o.Authenticator = busyAuthenticator{} }, unavailable},
		"501 RBAC permission denied":     {post("admin", node0+reset, resetOn), failReset(newRefusal(redfish.ErrForbidden)), newFailure(501, []string{"GeneralError"})},
		"503 API server timeout":         {post("admin", node0+reset, resetOn), failReset(fmt.Errorf("call: %w", context.DeadlineExceeded)), unavailable},
	}
}

func newRefusal(kind error) error {
	return &redfish.Refusal{Kind: kind, Reason: "The cluster rejected the request.", Err: errSecret}
}

func TestEveryFailureIsARedfishError(t *testing.T) {
	tests := map[string]failureCase{}
	for _, group := range []map[string]failureCase{bodyFailures(), callerFailures(), uriFailures(), protocolFailures(), backendFailures(), patchFailures(), queryFailures(), mediaFailures(), loginFailures(), accountFailures()} {
		maps.Copy(tests, group)
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			f := newBackend()
			opts := options(f)
			if test.setup != nil {
				test.setup(&opts, f)
			}
			resp := serve(redfish.New(opts), test.request)
			require.Equal(t, test.want, parseFailure(t, resp))
			if test.setup == nil {
				require.Empty(t, f.machines[0].resets, "a rejected request has no effect")
				require.Empty(t, f.machines[0].changes)
				require.Empty(t, f.machines[0].media)
			}
		})
	}
}

func TestErrorsMentionOnlyExistingAnnotations(t *testing.T) {
	for name, tc := range map[string]struct{ uri, body string }{
		"boot target": {node0, `{"Boot":{"BootSourceOverrideTarget":"Floppy"}}`},
		"write":       {emptyCD, `{"WriteProtected":false}`},
		"method":      {emptyCD, `{"TransferMethod":"Carry"}`},
		"boot option": {node0 + "/BootOptions/BootA2D5", `{"BootOptionEnabled":false}`},
		"boot order":  {node0, `{"Boot":{"BootOrder":[]}}`},
		"role":        {createdAccount, `{"RoleId":"Root"}`},
		"chassis":     {createdAccount, `{"Oem":{"KubeVirt":{"Chassis":["nowhere"]}}}`},
	} {
		s, _ := withAccount(t)
		errBody := serve(s, patchAccount("admin", tc.uri, tc.body)).Body.String()
		require.Contains(t, errBody, "PropertyValueNotInList", name)
		resource := serve(s, request(http.MethodGet, tc.uri, "admin", "")).Body.String()
		if !strings.Contains(resource, "@Redfish.AllowableValues") {
			require.NotContains(t, errBody, "AllowableValues", name)
		}
	}
}

// Many clients show only error.message or the first message.
func TestErrorMessageStartsWithReason(t *testing.T) {
	rejectWith := func(kind error) func(*fakeBackend) {
		return func(f *fakeBackend) {
			f.machines[0].writeErr = newRefusal(kind)
			f.machines[0].reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) { return "", newRefusal(kind) }
		}
	}
	const reason = "The cluster rejected the request."
	const limits = "A password must have at least 8 characters and at most 72 bytes."
	for name, tc := range map[string]struct {
		request *http.Request
		setup   func(*fakeBackend)
		want    string
	}{
		"rejected image":           {post("admin", emptyCD+insertMedia, `{"Image":"`+iso+`"}`), rejectWith(redfish.ErrInvalid), reason},
		"rejected image, by PATCH": {patch(emptyCD, `{"Image":"`+iso+`"}`), rejectWith(redfish.ErrInvalid), reason},
		"no URL":                   {post("admin", emptyCD+insertMedia, `{"Image":"a.iso"}`), nil, "Use an absolute http or https URL"},
		"no URL, by PATCH":         {patch(emptyCD, `{"Image":"a.iso"}`), nil, "Use an absolute http or https URL"},
		"misspelled parameter":     {post("admin", node0+reset, `{"resetType":"On"}`), nil, "Parameter names are case-sensitive: use ResetType."},
		"number for a string":      {post("admin", node0+reset, `{"ResetType":1}`), nil, "ResetType must be a string."},
		"malformed filter":         {get("admin", "/redfish/v1/Systems?$filter=PowerState=On"), nil, "Write comparisons like PowerState eq 'On'."},
		"cluster unavailable":      {post("admin", node0+reset, resetOn), rejectWith(redfish.ErrUnavailable), reason},
		"state conflict":           {post("admin", node0+reset, resetOn), rejectWith(redfish.ErrConflict), reason},
		"a short password":         {post("admin", accounts, strings.Replace(newAccount, "Aa1-longer.enough", "short", 1)), nil, limits},
		"short password, by PATCH": {patchAccount("admin", createdAccount, `{"Password":"short"}`), nil, limits},
	} {
		t.Run(name, func(t *testing.T) {
			f := newBackend()
			if tc.setup != nil {
				tc.setup(f)
			}
			s := redfish.New(options(f))
			require.Equal(t, http.StatusCreated, serve(s, post("admin", accounts, newAccount)).Code)
			var body struct {
				Error struct {
					Message string
					Info    []redfish.Message `json:"@Message.ExtendedInfo"`
				}
			}
			require.NoError(t, json.Unmarshal(serve(s, tc.request).Body.Bytes(), &body))
			require.Truef(t, strings.HasPrefix(body.Error.Message, tc.want), body.Error.Message)
			require.Equal(t, body.Error.Message, body.Error.Info[0].Message)
		})
	}
}

func TestInternalCausesAreNotSent(t *testing.T) {
	for name, err := range map[string]error{"refusal": newRefusal(redfish.ErrConflict), "cause": errSecret, "panic": nil} {
		f := newBackend()
		f.machines[0].reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) {
			if err == nil {
				panic(errSecret)
			}
			return "", err
		}
		text := serve(redfish.New(options(f)), post("admin", node0+reset, resetOn)).Body.String()
		require.NotContains(t, text, "hunter2", name)
		require.Equal(t, name == "refusal", strings.Contains(text, "The cluster rejected the request."), name)
	}
}

func TestFailedHEADHasNoBody(t *testing.T) {
	s := redfish.New(options(newBackend()))
	get := serve(s, request(http.MethodGet, "/redfish/v1/Nonsense", "admin", ""))
	head := serve(s, request(http.MethodHead, "/redfish/v1/Nonsense", "admin", ""))
	require.Equal(t, http.StatusNotFound, head.Code)
	require.Empty(t, head.Body.String())
	require.True(t, maps.EqualFunc(get.Header(), head.Header(), func(a, b []string) bool { return a[0] == b[0] }))
}

func TestServiceSurvivesPanic(t *testing.T) {
	f := newBackend()
	f.machines[0].reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) { panic("defect") }
	s := redfish.New(options(f))
	require.Equal(t, http.StatusInternalServerError, serve(s, post("admin", node0+reset, resetOn)).Code)
	require.Equal(t, http.StatusOK, serve(s, get("admin", node0)).Code)
}
