package redfish_test

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	insertMedia = "/Actions/VirtualMedia.InsertMedia"
	ejectMedia  = "/Actions/VirtualMedia.EjectMedia"
	emptyCD     = "/redfish/v1/Systems/cp1.node-0/VirtualMedia/Cd"
	fullCD      = "/redfish/v1/Systems/cp1.media/VirtualMedia/Cd"
)

func (f *fakeBackend) named(name string) *fakeMachine {
	for _, m := range f.machines {
		if m.KubeVirt.Name == name && m.KubeVirt.Namespace == "cp1" {
			return m
		}
	}
	panic(name)
}

func TestMediaAreReachedByEveryPath(t *testing.T) {
	for _, device := range []string{
		emptyCD, "/redfish/v1/Managers/cp1.node-0/VirtualMedia/Cd", "/redfish/v1/Systems/cp1.node-0/VirtualMedia/cdrom0",
		"/redfish/v1/Chassis/cp1/Systems/node-0/VirtualMedia/Cd",
	} {
		f := newBackend()
		s := redfish.New(options(f))
		require.Equal(t, http.StatusNoContent, serve(s, post("operator", device+insertMedia, `{"Image":"`+iso+`"}`)).Code, device)
		require.Equal(t, http.StatusNoContent, serve(s, post("operator", device+ejectMedia, "")).Code, device)
		require.Equal(t, []string{"insert Cd {Image:" + iso + " UserName: Password: Verify:<nil>}", "eject Cd"}, f.machines[0].media)
	}
}

func TestInsertMediaToleratesClientVariations(t *testing.T) {
	long := "http://img.example.test/" + strings.Repeat("token/", 100) + "a.iso"
	plain := func(url string) string { return "insert Cd {Image:" + url + " UserName: Password: Verify:<nil>}" }
	tests := map[string]struct{ body, want string }{
		"the URL alone":   {`{"Image":"http://img.example.test/a.iso"}`, plain("http://img.example.test/a.iso")},
		"everything":      {`{"Image":"https://img.example.test/a","Inserted":true,"WriteProtected":true,"TransferProtocolType":"HTTPS","TransferMethod":"Stream"}`, plain("https://img.example.test/a")},
		"null parameters": {`{"Image":"http://img.example.test/a","UserName":null,"Password":null,"TransferMethod":null}`, plain("http://img.example.test/a")},
		"credentials":     {`{"Image":"http://img.example.test/a","UserName":"u","Password":"p"}`, "insert Cd {Image:http://img.example.test/a UserName:u Password:p Verify:<nil>}"},
		"replace":         {`{"Image":"http://img.example.test/a","Oem":{"KubeVirt":{"Replace":true}}}`, "insert Cd {Image:http://img.example.test/a UserName: Password: Verify:<nil> Replace:true}"},
		"another Oem":     {`{"Image":"http://img.example.test/a","Oem":["Replace"]}`, plain("http://img.example.test/a")},
		"a long URL":      {`{"Image":"` + long + `"}`, plain(long)},
		"IPv6 and a port": {`{"Image":"http://[2001:db8::10]:8080/a.iso"}`, plain("http://[2001:db8::10]:8080/a.iso")},
		"escapes":         {`{"Image":"http://img.example.test/a%20b.iso?x=%2F&type=minimal-iso"}`, plain("http://img.example.test/a%20b.iso?x=%2F&type=minimal-iso")},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			f := newBackend()
			r := post("operator", emptyCD+insertMedia, test.body)
			r.Header.Set("If-Match", `"stale"`) // actions ignore If-Match
			resp := serve(redfish.New(options(f)), r)
			require.Equal(t, http.StatusNoContent, resp.Code, resp.Body.String())
			require.Equal(t, []string{test.want}, f.machines[0].media)
		})
	}
}

func TestEjectNeedsNoBody(t *testing.T) {
	for name, change := range map[string]func(*http.Request){
		"no body":           func(*http.Request) {},
		"form content type": func(r *http.Request) { r.Header.Set("Content-Type", "application/x-www-form-urlencoded") },
		"JSON of no length": func(r *http.Request) { r.Header.Set("Content-Type", "application/json") },
		"an empty object":   func(r *http.Request) { *r = *post("operator", emptyCD+ejectMedia, "{}") },
		"a stale If-Match":  func(r *http.Request) { r.Header.Set("If-Match", `"stale"`) },
	} {
		r := post("operator", emptyCD+ejectMedia, "")
		change(r)
		require.Equal(t, http.StatusNoContent, serve(redfish.New(options(newBackend())), r).Code, name)
	}
}

func TestImportReturnsTask(t *testing.T) {
	f := newBackend()
	f.machines[0].task = "cp1.node-0.a1"
	resp := serve(redfish.New(options(f)), post("operator", emptyCD+insertMedia, `{"Image":"`+iso+`"}`))
	require.Equal(t, http.StatusAccepted, resp.Code)
	require.Equal(t, "/redfish/v1/TaskService/TaskMonitors/cp1.node-0.a1", resp.Header().Get("Location"))
}

func TestMediaPatches(t *testing.T) {
	stick := "/redfish/v1/Managers/cp1.node-0/VirtualMedia/USBStick"
	tests := map[string]struct {
		machine, uri, body string
		want               []string
	}{
		"insert":                    {"node-0", emptyCD, `{"Image":"http://a.example.test/a.iso","Inserted":true,"WriteProtected":true}`, []string{"insert Cd {Image:http://a.example.test/a.iso UserName: Password: Verify:<nil>}"}},
		"insert, Image alone":       {"node-0", stick, `{"Image":"http://a.example.test/a.img"}`, []string{"insert USBStick {Image:http://a.example.test/a.img UserName: Password: Verify:<nil>}"}},
		"insert with a login":       {"node-0", emptyCD, `{"Image":"http://a.example.test/a.iso","UserName":"u","Password":"p"}`, []string{"insert Cd {Image:http://a.example.test/a.iso UserName:u Password:p Verify:<nil>}"}},
		"eject":                     {"media", fullCD, `{"Image":null,"Inserted":false}`, []string{"eject Cd"}},
		"eject, Image alone":        {"media", fullCD, `{"Image":null}`, []string{"eject Cd"}},
		"eject, Inserted alone":     {"media", fullCD, `{"Inserted":false}`, []string{"eject Cd"}},
		"retry a failed import":     {"media", "/redfish/v1/Systems/cp1.media/VirtualMedia/USBStick", `{"Inserted":true}`, []string{"insert USBStick {Image:http://[2001:db8::10]:8080/ UserName: Password: Verify:<nil>}"}},
		"eject, not verified":       {"media", fullCD, `{"Image":null,"VerifyCertificate":false}`, []string{"eject Cd", "verify Cd false"}},
		"eject, verified as before": {"media", fullCD, `{"Image":null,"VerifyCertificate":true}`, []string{"eject Cd", "verify Cd true"}},
		"unchanged":                 {"media", fullCD, `{"Inserted":true,"WriteProtected":true}`, nil},
		"unchanged login":           {"media", fullCD, `{"UserName":"reader","Password":null}`, nil},
		"disable verification":      {"node-0", emptyCD, `{"VerifyCertificate":false}`, []string{"verify Cd false"}},
		"demand verification":       {"node-0", emptyCD, `{"VerifyCertificate":true}`, []string{"verify Cd true"}},
		"configured verification":   {"node-0", emptyCD, `{"VerifyCertificate":null}`, []string{"verify Cd null"}},
		"empty device written back": {"node-0", emptyCD, `{"Image":null,"Inserted":false,"VerifyCertificate":true}`, []string{"eject Cd"}},
		"unchanged verification":    {"media", fullCD, `{"VerifyCertificate":true}`, nil},
		"unchanged empty login":     {"node-0", emptyCD, `{"UserName":"","Password":""}`, nil},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			f := newBackend()
			resp := serve(redfish.New(options(f)), patch(test.uri, test.body))
			require.Equal(t, http.StatusOK, resp.Code, resp.Body.String())
			require.Equal(t, test.want, f.named(test.machine).media)
		})
	}
}

func mediaFailures() map[string]failureCase {
	insert := func(body string) *http.Request { return post("operator", emptyCD+insertMedia, body) }
	rejectWith := func(kind error) func(*redfish.Options, *fakeBackend) {
		return func(_ *redfish.Options, f *fakeBackend) {
			f.machines[0].writeErr = &redfish.Refusal{Kind: kind, Reason: "For a reason."}
		}
	}
	image := `{"Image":"` + iso + `"}`
	format := newFailure(400, []string{"ActionParameterValueFormatError", "(not shown)", "Image", "VirtualMedia.InsertMedia"})
	unsupported := func(name string) failure {
		return newFailure(400, []string{"ActionParameterNotSupported", name, "VirtualMedia.InsertMedia"})
	}
	return map[string]failureCase{
		"400 no image":                         {insert(`{}`), nil, newFailure(400, []string{"ActionParameterMissing", "VirtualMedia.InsertMedia", "Image"})},
		"400 image is not a string":            {insert(`{"Image":["hunter2"]}`), nil, newFailure(400, []string{"ActionParameterValueTypeError", "(not shown)", "Image", "VirtualMedia.InsertMedia"})},
		"400 another scheme":                   {insert(`{"Image":"nfs://img.example.test/a.iso","TransferProtocolType":"HTTP"}`), nil, format},
		"400 no host":                          {insert(`{"Image":"http:///a.iso"}`), nil, format},
		"400 credentials in the URL":           {insert(`{"Image":"http://u:hunter2@img.example.test/a.iso"}`), nil, format},
		"400 writable media":                   {post("operator", emptyStick+insertMedia, `{"Image":"http://a.example.test/a","WriteProtected":false}`), nil, unsupported("WriteProtected")},
		"400 not to be inserted":               {insert(`{"Image":"http://a.example.test/a","Inserted":false}`), nil, unsupported("Inserted")},
		"400 unknown method":                   {insert(`{"Image":"http://a.example.test/a","TransferMethod":"Carry"}`), nil, unsupported("TransferMethod")},
		"400 protocol does not match URL":      {insert(`{"Image":"http://a.example.test/a","TransferProtocolType":"NFS"}`), nil, unsupported("TransferProtocolType")},
		"400 password of wrong type":           {insert(`{"Image":"http://a.example.test/a","Password":123456}`), nil, newFailure(400, []string{"ActionParameterValueTypeError", "(not shown)", "Password", "VirtualMedia.InsertMedia"})},
		"400 password without user":            {insert(`{"Image":"http://a.example.test/a","Password":"hunter2"}`), nil, newFailure(400, []string{"ActionParameterMissing", "VirtualMedia.InsertMedia", "UserName"})},
		"400 a source not allowed":             {insert(image), rejectWith(redfish.ErrInvalid), newFailure(400, []string{"ActionParameterValueError", "Image", "VirtualMedia.InsertMedia"})},
		"400 PATCH, source not allowed":        {patch(emptyCD, image), rejectWith(redfish.ErrInvalid), newFailure(400, []string{"PropertyValueError", "Image"})},
		"400 eject with a parameter":           {post("operator", emptyCD+ejectMedia, `{"Force":true}`), nil, newFailure(400, []string{"ActionParameterUnknown", "VirtualMedia.EjectMedia", "Force"})},
		"400 inserted without an image":        {patch(emptyCD, `{"Inserted":true}`), nil, newFailure(400, []string{"PropertyValueConflict", "Inserted", "Image"})},
		"400 an image, not inserted":           {patch(emptyCD, `{"Image":"http://a.example.test/a","Inserted":false}`), nil, newFailure(400, []string{"PropertyValueConflict", "Inserted", "Image"})},
		"400 login without an image":           {patch(emptyCD, `{"UserName":"u","Password":"hunter2"}`), nil, newFailure(400, []string{"PropertyMissing", "Image"})},
		"400 VerifyCertificate while inserted": {patch(fullCD, `{"VerifyCertificate":false}`), nil, newFailure(400, []string{"PropertyValueConflict", "VerifyCertificate", "Image"})},
		"400 PATCH of a password alone":        {patch(emptyCD, `{"Password":"hunter2"}`), nil, newFailure(400, []string{"PropertyMissing", "UserName"})},
		"400 PATCH, password, no user":         {patch(emptyCD, `{"Image":"http://a.example.test/a","Password":"hunter2"}`), nil, newFailure(400, []string{"PropertyMissing", "UserName"})},
		"400 PATCH of a bad URL":               {patch(emptyCD, `{"Image":"ftp://hunter2"}`), nil, newFailure(400, []string{"PropertyValueFormatError", "(not shown)", "Image"})},
		"404 unknown device":                   {post("operator", "/redfish/v1/Systems/cp1.node-0/VirtualMedia/Floppy"+insertMedia, image), nil, newFailure(404, []string{"ResourceMissingAtURI", "/redfish/v1/Systems/cp1.node-0/VirtualMedia/Floppy" + insertMedia})},
		"404 media of a hidden machine":        {post("reader", emptyCD+insertMedia, image), nil, newFailure(404, []string{"ResourceMissingAtURI", emptyCD + insertMedia})},
		"409 another medium is inserted":       {insert(image), rejectWith(redfish.ErrConflict), newFailure(409, []string{"ResourceInUse"})},
	}
}

func TestImageSecretsAreNeverEchoedOrLogged(t *testing.T) {
	for name, test := range mediaFailures() {
		f := newBackend()
		if test.setup != nil {
			test.setup(nil, f)
		}
		records, resp := serveWithLog(t, f, test.request)
		require.NotContains(t, resp.Body.String()+records, "hunter2", name)
	}
}

func serveWithLog(t *testing.T, f *fakeBackend, r *http.Request) (string, *httptest.ResponseRecorder) {
	t.Helper()
	var log strings.Builder
	opts := options(f)
	opts.Logger = slog.New(slog.NewJSONHandler(&log, nil))
	resp := serve(redfish.New(opts), r)
	return log.String(), resp
}
