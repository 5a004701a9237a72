package redfish_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func errorMessage(t *testing.T, resp *httptest.ResponseRecorder) string {
	t.Helper()
	message, _ := jsonAt(t, decodeBody(t, resp), "error", "message").(string)
	return message
}

func TestRejectionsNameCauseAndRemedy(t *testing.T) {
	const patchNode, create = "PATCH " + node0, "POST " + accounts
	for name, test := range map[string]struct{ operation, body, want string }{
		"UTF-16":              {resetNode, "\xff\xfe{\x00}\x00", "it is UTF-16; send UTF-8"},
		"no ResetType":        {resetNode, "{}", "ResetType must be one of: On, "},
		"unknown parameter":   {resetNode, extend(resetOn, `"Delay":60`), "The parameters are: ResetType."},
		"later apply time":    {resetNode, extend(resetOn, `"@Redfish.OperationApplyTime":"OnReset"`), "must be one of: Immediate."},
		"PowerState":          {patchNode, `{"PowerState":"Off"}`, "To change the power state, POST a ResetType to " + node0 + reset + "."},
		"read-only property":  {"PATCH " + sessionService, `{"ServiceEnabled":false}`, "The writable properties are: SessionTimeout."},
		"unknown property":    {"PATCH " + sessionService, `{"Timeout":60}`, "The writable properties are: SessionTimeout."},
		"misspelled property": {patchNode, bootBody(`"BootSourceOverrideTarget":"Cd","BootSourceOverrideEnable":"Once"`), "Did you mean Boot/BootSourceOverrideEnabled?"},
		"misplaced property":  {"PATCH " + createdAccount, `{"RoleId":"Operator","chassis":["cp1"]}`, "Did you mean Oem/KubeVirt/Chassis?"},
		"only an empty value": {"PATCH " + createdAccount, `{"RoleId":""}`, "RoleId must be one of: Administrator, Operator, ReadOnly."},
		"empty password":      {"PATCH " + createdAccount, `{"RoleId":"Operator","Password":""}`, "A password must have at least 8 characters"},
		"null chassis":        {create, extend(otherUser, `"Oem":{"KubeVirt":{"Chassis":null}}`), "Chassis must be an array of strings."},
		"null OEM object":     {create, extend(otherUser, `"Oem":{"KubeVirt":null}`), "KubeVirt must be an object."},
		"unknown restriction": {create, extend(otherUser, `"AccountExpiration":"2030-01-01T00:00:00Z"`), "The writable properties are: AccountTypes, "},
		"fraction":            {"PATCH " + sessionService, `{"SessionTimeout":1200.5}`, "SessionTimeout must be an integer."},
		"range":               {"PATCH " + sessionService, `{"SessionTimeout":1}`, "from 30 to 86400 seconds"},
		"quoted Boolean":      {insertToCD, extend(plainImage, `"Inserted":"true"`), "Inserted must be true or false, without quotes."},
		"not inserted":        {insertToCD, extend(plainImage, `"Inserted":false`), "Inserted must be true"},
		"other protocol":      {insertToCD, extend(plainImage, `"TransferProtocolType":"NFS"`), "TransferProtocolType must be one of: HTTP, HTTPS."},
		"writable USB stick":  {"POST " + emptyStick + insertMedia, extend(plainImage, `"WriteProtected":false`), "Media are read-only"},
		"unprotecting a CD":   {"PATCH " + fullCD, `{"WriteProtected":false}`, "Media are read-only"},
		"login in the URL":    {insertToCD, `{"Image":"http://u:hunter2@img.example.test/a.iso"}`, "Send credentials as UserName and Password."},
		"image, not inserted": {"PATCH " + emptyCD, extend(plainImage, `"Inserted":false`), "exactly when it has an Image"},
		"long context":        {subscribeTo, `{"Context":"` + strings.Repeat("x", 513) + `"}`, "at most 512 bytes"},
		"other Content-Type":  {subscribeTo, subscriptionBody(`,"HttpHeaders":[{"Content-Type":"text/xml"}]`), "Content-Type"},
		"heartbeat":           {subscribeTo, subscriptionBody(`,"SendHeartbeat":true`), "SendHeartbeat must be false."},
	} {
		t.Run(name, func(t *testing.T) {
			s := newWriteEnv(t)
			before := s.effects(t)
			resp := s.send(test.operation, test.body)
			require.Equal(t, http.StatusBadRequest, parseFailure(t, resp).status)
			require.Contains(t, errorMessage(t, resp), test.want)
			require.NotContains(t, resp.Body.String(), "hunter2")
			require.Equal(t, before, s.effects(t))
		})
	}
}

// input is a parameter or writable property. body is a valid request without it.
type input struct {
	operation, body string
	path            []string
}

// with returns the body with the input set to value.
func (in input) with(t *testing.T, value any) string {
	t.Helper()
	var body map[string]any
	require.NoError(t, json.Unmarshal([]byte(in.body), &body))
	for _, name := range slices.Backward(in.path[1:]) {
		value = map[string]any{name: value}
	}
	body[in.path[0]] = value
	text, err := json.Marshal(body)
	require.NoError(t, err)
	return string(text)
}

// allInputs lists what the service itself advertises, and what it names when it rejects a new resource.
func allInputs(t *testing.T, s writeEnv) []input {
	t.Helper()
	var all []input
	replace := `{"CertificateUri":"` + certificateURI + `","CertificateType":"PEM","CertificateString":"x"}`
	for uri, body := range map[string]string{
		node0 + reset: resetOn, managerReset: "{}", emptyCD + insertMedia: plainImage, testEvent: plainEvent, csrURI: params(t, minimalCSR, nil), replaceURI: replace,
	} {
		owner, name, _ := strings.Cut(uri, "/Actions/")
		_, parameters := readAction(t, s, owner, name)
		for _, p := range parameters {
			path := []string{p.Name}
			if p.Name == "Oem" { // the rest of it is for other vendors
				path = append(path, "KubeVirt", "AcceptedRisks")
			}
			all = append(all, input{"POST " + uri, body, path})
		}
	}
	for uri, body := range map[string]string{accounts: otherUser, sessions: credentials("operator", password), subscriptions: subscriptionBody("")} {
		_, list, found := strings.Cut(errorMessage(t, s.send("POST "+uri, `{"Nonsense":1}`)), "The writable properties are: ")
		require.True(t, found, uri)
		list, _, _ = strings.Cut(list, ".")
		for name := range strings.SplitSeq(list, ", ") {
			all = append(all, input{"POST " + uri, body, strings.Split(name, "/")})
		}
	}
	for _, uri := range []string{
		node0, chassis + "cp1.node-0", emptyCD, node0 + "/SecureBoot", node0 + "/Bios/Settings", node0 + "/BootOptions/Boot7B1B", sessionService, createdAccount,
		s.send(subscribeTo, subscriptionBody("")).Header().Get("Location"),
	} {
		walkWriteable(nil, decodeOK(t, s.send("GET "+uri, "")), func(path []string, _ map[string]any, names []any) {
			for _, name := range names {
				all = append(all, input{"PATCH " + uri, "{}", append(slices.Clone(path), name.(string))})
			}
		})
	}
	return all
}

// The registry's own texts say only that a value is wrong, so a hint must precede them.
func TestEveryRejectedValueGetsAHint(t *testing.T) {
	s := newWriteEnv(t)
	inputs := allInputs(t, s)
	require.Greater(t, len(inputs), 80)
	long := strings.Repeat("x", 5000)
	for _, in := range inputs {
		rejected := 0
		for _, value := range []any{"Non sense\x01", long, true, false, -1, 0.5, []any{"Non sense"}, []any{long}, []any{1}, map[string]any{"a": 1}} {
			resp := s.send(in.operation, in.with(t, value))
			about := fmt.Sprintf("%s: %v = %.20v", in.operation, in.path, value)
			require.Less(t, resp.Code, http.StatusInternalServerError, about)
			if resp.Code == http.StatusBadRequest {
				rejected++
				require.NotRegexp(t, `^(The value ("|of )|The (parameter|property) "|Action "|Cannot create)`, errorMessage(t, resp), about)
			}
		}
		require.Positive(t, rejected, in)
	}
}

func TestAccountChangeIsRetriableWhileChassisAreUnknown(t *testing.T) {
	const grants = `"Oem":{"KubeVirt":{"Chassis":["cp1"]}}`
	for operation, body := range map[string]string{"POST " + accounts: extend(otherUser, grants), "PATCH " + createdAccount: "{" + grants + "}"} {
		s := newWriteEnv(t)
		s.backend.err = redfish.ErrNotReady
		want := newFailure(503, []string{"ServiceTemporarilyUnavailable", "5"}).with("Retry-After", "5")
		require.Equal(t, want, parseFailure(t, s.send(operation, body)), operation)
	}
}

func TestTransientFailuresOfVMWritesAreRetriable(t *testing.T) {
	for operation, body := range map[string]string{
		insertToCD: plainImage, "POST " + emptyCD + ejectMedia: "{}", "PATCH " + emptyCD: plainImage, "PATCH " + emptyStick: `{"VerifyCertificate":false}`,
		"PATCH " + node0: plainBoot, "PATCH " + node0 + "/SecureBoot": `{"SecureBootEnable":false}`, "PATCH " + node0 + "/Bios/Settings": `{"Attributes":{"BootMode":"Legacy"}}`,
	} {
		s := newWriteEnv(t)
		s.backend.machines[0].writeErr = newRefusal(redfish.ErrUnavailable)
		want := newFailure(503, []string{"ServiceTemporarilyUnavailable", "5"}).with("Retry-After", "5")
		require.Equal(t, want, parseFailure(t, s.send(operation, body)), operation)
	}
}
