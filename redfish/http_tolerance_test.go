package redfish_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	emptyStick  = node0 + "/VirtualMedia/USBStick"
	testEvent   = "/redfish/v1/EventService/Actions/EventService.SubmitTestEvent"
	plainImage  = `{"Image":"https://img.example.test/a.iso"}`
	plainEvent  = `{"MessageId":"Base.1.22.Success"}`
	plainBoot   = `{"Boot":{"BootSourceOverrideTarget":"Cd"}}`
	otherUser   = `{"UserName":"other","Password":"long enough","RoleId":"ReadOnly"}`
	insertToCD  = "POST " + emptyCD + insertMedia
	resetNode   = "POST " + node0 + reset
	subscribeTo = "POST " + subscriptions
)

// extend adds members to a JSON object.
func extend(object, members string) string {
	return strings.TrimSuffix(object, "}") + "," + members + "}"
}

// writeEnv is a fresh service that supports every write, with the account createdAccount.
type writeEnv struct {
	*redfish.Service
	backend *fakeBackend
}

func newWriteEnv(t *testing.T) writeEnv {
	t.Helper()
	f := newBackend()
	opts := options(f)
	opts.Sender, opts.Certificates = &fakeSender{}, newCertificates(&pairStore{})
	require.NoError(t, opts.Accounts.Create(t.Context(), auth.Account{Name: "rfpv1", Password: passwordHash(), Role: auth.ReadOnly, Grants: auth.NewGrants("cp2")}))
	return writeEnv{redfish.New(opts), f}
}

// send takes a method and a URI, separated by a space.
func (s writeEnv) send(operation, body string) *httptest.ResponseRecorder {
	method, uri, _ := strings.Cut(operation, " ")
	return serve(s, request(method, uri, "admin", body))
}

// effects describes what the backend was asked to do.
func (s writeEnv) effects(t *testing.T) string {
	t.Helper()
	var all []any
	for _, m := range s.backend.machines {
		all = append(all, m.resets, m.changes, m.media)
	}
	text, err := json.Marshal(all)
	require.NoError(t, err)
	return string(text)
}

// outcome sends a request that must succeed, and returns its status, effects and body without random parts.
func outcome(t *testing.T, operation, body string) []any {
	t.Helper()
	s := newWriteEnv(t)
	resp := s.send(operation, body)
	require.Less(t, resp.Code, http.StatusMultipleChoices, resp.Body.String())
	var result map[string]any
	if resp.Body.Len() > 0 {
		result = decodeBody(t, resp)
	}
	for _, name := range []string{"@odata.id", "@odata.etag", "Id", "@Message.ExtendedInfo"} {
		delete(result, name)
	}
	return []any{resp.Code, s.effects(t), result}
}

// tolerated is a body as some client sends it, and the plain body that means the same.
type tolerated struct{ operation, sent, plain string }

func toleratedActions() map[string]tolerated {
	insert := func(members string) tolerated { return tolerated{insertToCD, extend(plainImage, members), plainImage} }
	eject := func(body string) tolerated { return tolerated{"POST " + fullCD + ejectMedia, body, "{}"} }
	event := func(members string) tolerated {
		return tolerated{"POST " + testEvent, extend(plainEvent, members), plainEvent}
	}
	return map[string]tolerated{
		"byte order mark":             {resetNode, "\uFEFF" + resetOn, resetOn},
		"name of the action":          {resetNode, extend(resetOn, `"Action":"Reset"`), resetOn},
		"another vendor's extension":  {resetNode, extend(resetOn, `"Oem":{"Other":{"Fast":true}}`), resetOn},
		"empty unknown parameters":    {resetNode, extend(resetOn, `"Delay":null,"Comment":"","List":[ ]`), resetOn},
		"immediate apply time":        {resetNode, extend(resetOn, `"@Redfish.OperationApplyTime":"Immediate"`), resetOn},
		"empty manager ResetType":     {"POST " + managerReset, `{"ResetType":""}`, "{}"},
		"protocol of another scheme":  insert(`"TransferProtocolType":"HTTP"`),
		"protocol in lower case":      insert(`"TransferProtocolType":"https"`),
		"upload":                      insert(`"TransferMethod":"Upload"`),
		"empty media parameters":      insert(`"TransferMethod":"","TransferProtocolType":"","UserName":"","Password":"","Inserted":null,"VerifyCertificate":""`),
		"media type":                  insert(`"MediaType":"CD","MediaTypes":["CD"]`),
		"CD without write protection": insert(`"WriteProtected":false`),
		"URL with a line end":         {insertToCD, `{"Image":" https://img.example.test/a.iso\n"}`, plainImage},
		"protocol in place of scheme": {insertToCD, `{"Image":"img.example.test/a.iso","TransferProtocolType":"HTTPS"}`, plainImage},
		"eject with null":             eject("null"),
		"eject with a line end":       eject("\n"),
		"eject with InsertMedia's":    eject(extend(plainImage, `"Inserted":false,"WriteProtected":true`)),
		"empty event parameters":      event(`"EventTimestamp":"","EventType":"","MessageSeverity":"","EventId":"","MessageArgs":null`),
		"event origin as a link":      event(`"OriginOfCondition":{"@odata.id":"` + node0 + `"}`),
		"event type that is not sent": event(`"EventType":"ResourceAdded"`),
		"event group with a fraction": event(`"EventGroupId":1.0`),
	}
}

func toleratedProperties() map[string]tolerated {
	const timeout, role, legacy = `{"SessionTimeout":1200}`, `{"RoleId":"Operator"}`, `{"Attributes":{"BootMode":"Legacy"}}`
	system := func(members string) tolerated {
		return tolerated{"PATCH " + node0, extend(plainBoot, members), plainBoot}
	}
	media := func(members string) tolerated {
		return tolerated{"PATCH " + emptyCD, extend(plainImage, members), plainImage}
	}
	subscribe := func(members string) tolerated {
		return tolerated{subscribeTo, subscriptionBody("," + members), subscriptionBody("")}
	}
	origins := func(origin string) string { return subscriptionBody(`,"OriginResources":[` + origin + `]`) }
	login := credentials("operator", password)
	return map[string]tolerated{
		"integer with a fraction":      {"PATCH " + sessionService, `{"SessionTimeout":1200.0}`, timeout},
		"integer with an exponent":     {"PATCH " + sessionService, `{"SessionTimeout":1.2e3}`, timeout},
		"unchanged ServiceEnabled":     {"PATCH " + sessionService, extend(timeout, `"ServiceEnabled":true`), timeout},
		"unsupported property":         system(`"PowerOnDelaySeconds":5`),
		"part of a read-only object":   {"PATCH " + node0, `{"Status":{"State":"Enabled"}}`, `{"SystemType":"Virtual"}`},
		"null object":                  {"PATCH " + node0, `{"AssetTag":"a","Boot":null}`, `{"AssetTag":"a"}`},
		"read-only BIOS attribute":     {"PATCH " + node0 + "/Bios/Settings", `{"Attributes":{"BootMode":"Legacy","ThreadsPerCore":1}}`, legacy},
		"empty Image ejects":           {"PATCH " + fullCD, `{"Image":""}`, `{"Image":null}`},
		"empty media properties":       media(`"TransferMethod":"","TransferProtocolType":"","Inserted":null,"WriteProtected":null,"VerifyCertificate":null`),
		"media hints":                  media(`"TransferMethod":"Upload","TransferProtocolType":"http","WriteProtected":false`),
		"empty account properties":     {"PATCH " + createdAccount, extend(role, `"Password":null,"Enabled":null,"UserName":""`), role},
		"new account with extras":      {"POST " + accounts, extend(otherUser, `"Id":"3","Name":"User","Description":"x","Links":{"Role":{}}`), otherUser},
		"new account with empties":     {"POST " + accounts, extend(otherUser, `"Enabled":null,"Locked":null,"AccountTypes":[],"Oem":null`), otherUser},
		"login with extras":            {"POST " + sessions, extend(login, `"Context":"cli","SessionType":"Redfish","Oem":{"Other":1}`), login},
		"named subscription":           subscribe(`"Name":"mine","Description":"x","Oem":{"Other":{"Retries":3}}`),
		"empty subscription options":   subscribe(`"DeliveryRetryPolicy":"","SubscriptionType":"","EventFormatType":"","HttpHeaders":{}`),
		"subscription defaults":        subscribe(`"SendHeartbeat":false,"IncludeOriginOfCondition":false`),
		"redundant Content-Type":       subscribe(`"HttpHeaders":[{"Content-Type":"application/json"}]`),
		"headers as one object":        subscribe(`"HttpHeaders":{"X-Token":"a"}`),
		"origin as a sloppy, bare URI": {subscribeTo, origins(`"/` + node0 + `/"`), origins(`{"@odata.id":"` + node0 + `"}`)},
	}
}

func TestToleratedRequestsActLikePlainOnes(t *testing.T) {
	tests := toleratedActions()
	maps.Copy(tests, toleratedProperties())
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, outcome(t, test.operation, test.plain), outcome(t, test.operation, test.sent))
		})
	}
}

func TestMediaDeviceNamesIgnoreCase(t *testing.T) {
	require.Equal(t, outcome(t, insertToCD, plainImage), outcome(t, "POST "+node0+"/VirtualMedia/CD"+insertMedia, plainImage))
}

func TestEveryResourceCanBeWrittenBackUnchanged(t *testing.T) {
	s := newWriteEnv(t)
	uris := []string{fullCD, createdAccount, accounts + "/reader", s.send(subscribeTo, subscriptionBody("")).Header().Get("Location")}
	for _, op := range redfish.Operations() {
		if uri, ok := targets()[0].expandURI(op.Path); ok && op.Method == http.MethodPatch && op.Type != "ManagerAccount" {
			uris = append(uris, strings.Replace(uri, chassis+"cp1", chassis+"cp1.node-0", 1))
		}
	}
	for _, uri := range uris {
		before := s.send("GET "+uri, "").Body.String()
		resp := s.send("PATCH "+uri, before)
		require.Equal(t, http.StatusOK, resp.Code, "%s: %s", uri, resp.Body)
		require.JSONEq(t, before, resp.Body.String(), uri)
	}
	require.Empty(t, s.backend.named("media").media, "a new insertion would lack the password, which reads as null")
}

func TestOwnerCanWriteBackAccountWithNewPassword(t *testing.T) {
	s := newWriteEnv(t)
	asOwner := func(password, method, body string) *httptest.ResponseRecorder {
		return serve(s, basicRequest("rfpv1", password, method, createdAccount, body))
	}
	const old, changed = password, "another password"
	body := strings.Replace(asOwner(old, http.MethodGet, "").Body.String(), `"Password":null`, fmt.Sprintf(`"Password":%q`, changed), 1)
	require.Equal(t, http.StatusForbidden, asOwner(old, http.MethodPatch, strings.Replace(body, `"ReadOnly"`, `"Operator"`, 1)).Code)
	require.Equal(t, http.StatusOK, asOwner(old, http.MethodPatch, body).Code)
	require.Equal(t, "ReadOnly", decodeOK(t, asOwner(changed, http.MethodGet, ""))["RoleId"])
}

func TestIgnoredPropertiesAreReported(t *testing.T) {
	for members, want := range map[string]string{
		`"PowerOnDelaySeconds":5`:         "PropertyUnknown",
		`"PowerRestorePolicy":"AlwaysOn"`: "PropertyNotWritable",
		`"PowerState":"Off"`:              "To change the power state, POST a ResetType to " + node0 + reset,
	} {
		info, err := json.Marshal(decodeOK(t, newWriteEnv(t).send("PATCH "+node0, extend(plainBoot, members)))["@Message.ExtendedInfo"])
		require.NoError(t, err)
		require.Contains(t, string(info), want)
	}
	many := plainBoot
	for i := range 1000 {
		many = extend(many, fmt.Sprintf(`"Extra%d":1`, i))
	}
	require.Len(t, decodeOK(t, newWriteEnv(t).send("PATCH "+node0, many))["@Message.ExtendedInfo"], 32)
}
