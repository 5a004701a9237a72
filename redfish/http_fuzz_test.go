package redfish_test

import (
	"encoding/json"
	"encoding/xml"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// hiddenMark tags every VM that "reader" may not see.
const hiddenMark = "hidden-from-you"

func newMarkedBackend() *fakeBackend {
	f := newBackend()
	for _, m := range f.machines {
		if m.KubeVirt.Namespace != "cp2" {
			m.SerialNumber, m.HostName, m.KubeVirt.Node = hiddenMark, hiddenMark, hiddenMark
		}
	}
	return f
}

// FuzzPath checks that any method and path get a well-formed response that leaks no hidden VM.
func FuzzPath(f *testing.F) {
	for _, path := range []string{
		"/redfish", "/redfish/v1/", "/redfish/v1/$metadata", "/redfish/v1/Systems/cp1.node-0", "/redfish/v1/Systems/cp2.node-0/",
		"/redfish/v1/Systems//", "/redfish/v1/Chassis/cp1/Systems/node-0", "/redfish/v1/Chassis/cp2/Systems/node-0/Bios",
		"/redfish/v1/Chassis/cp2/Systems/../Systems/cp1.node-0", "/redfish/v1/Systems/cp2.node-0/Processors/CPU0%00",
		"/redfish/v1/Systems/cp2.node-0/Storage/virtio/Drives/root", "/redfish/v1/Systems/%2e%2e/Chassis/cp1",
		"/redfish/v1/TaskService/TaskMonitors/cp2.node-0.b1", "/redfish/v1/Systems/cp2.node-0/Actions/ComputerSystem.Reset",
		"/redfish/v1/Systems?$filter=x", "/redfish/v1?$expand=*($levels=2)", "/redfish/v1/Chassis?$expand=.&$select=Members/Links,Name&$top=2",
		"/redfish/v1/Systems?$filter=not%20(Name%20eq%20'x')%20and%20MemorySummary/TotalSystemMemoryGiB%20ge%201", "/redfish/v1/Systems?only", "//", "/", "*", "/redfish/v1/Systems/cp1%2enode-0", "/redfish/v1/Chassis/cp2%2fSystems%2fnode-0",
	} {
		for _, method := range []string{http.MethodGet, http.MethodPost, "X"} {
			f.Add(method, path)
		}
	}
	s := redfish.New(options(newMarkedBackend()))
	expected := []int{200, 202, 400, 403, 404, 405, 409, 501}
	f.Fuzz(func(t *testing.T, method, path string) {
		target, err := url.ParseRequestURI(path)
		if err != nil || !isValidMethod(t, method) {
			t.Skip("invalid request")
		}
		r, before := request(method, "/", "reader", ""), *target
		r.URL = target
		resp := serve(s, r)
		body := resp.Body.String()
		require.Contains(t, expected, resp.Code)
		require.NotContains(t, body, hiddenMark)
		require.Equal(t, before, *target, "the request URL must not be modified")
		switch {
		case method == http.MethodHead:
			require.Empty(t, body)
		case resp.Header().Get("Content-Type") == "application/xml":
			require.NoError(t, xml.Unmarshal([]byte(body), new(struct{})))
		default:
			require.True(t, json.Valid([]byte(body)), body)
		}
	})
}

func isValidMethod(t *testing.T, method string) bool {
	_, err := http.NewRequestWithContext(t.Context(), method, "/", nil)
	return err == nil && method != ""
}

// FuzzResetBody checks that only allowable resets reach the VM and that no body causes a 5xx.
func FuzzResetBody(f *testing.F) {
	for _, body := range []string{
		resetOn, `{"ResetType":"ForceOff","@odata.id":"x"}`, `{"ResetType":"on"}`, `{"ResetType":7}`, `{"ResetType":null}`, `{}`, ``, `[]`, `null`,
		`{"ResetType":"On"}{}`, `{"ResetType":"On","ResetType":"ForceOff"}`, `{"ResetType":{"a":[1e999]}}`, "\xff", `{"":1}`, `{"resettype":"On"}`,
	} {
		f.Add("application/json", body)
	}
	f.Add("text/plain", resetOn)
	f.Add("application/json; charset=\"", resetOn)
	f.Fuzz(func(t *testing.T, kind, body string) {
		backend := newBackend()
		r := httptest.NewRequest(http.MethodPost, node0+reset, strings.NewReader(body))
		r.SetBasicAuth("operator", "")
		r.Header.Set("Content-Type", kind)
		resp := serve(redfish.New(options(backend)), r)
		resets := backend.machines[0].resets
		if resp.Code == http.StatusNoContent {
			require.Len(t, resets, 1)
			require.Contains(t, backend.machines[0].Resets, resets[0])
			return
		}
		require.Empty(t, resets)
		require.Contains(t, []int{400, 413, 415}, resp.Code)
		parseFailure(t, resp)
	})
}

// FuzzPatchBody checks that only allowable changes reach the VM and that no body causes a 5xx.
func FuzzPatchBody(f *testing.F) {
	for _, body := range []string{
		bootBody(`"BootSourceOverrideTarget":"Cd"`), bootBody(`"BootOrder":["BootA2D5","Boot7B1B"]`), bootBody(`"BootOrder":[null]`),
		`{"Boot":{"Boot":{"Boot":{}}}}`, `{"Boot":null}`, `{"Boot":[]}`, `{"boot":{"bootSourceOverrideTarget":"Cd"}}`, `{"":{"":1}}`,
		`{"Boot/BootOrder":[]}`, `{"Image":"http://a.example.test/a","Inserted":false}`, `{"Image":null,"Inserted":true}`, `{"Attributes":{"BootMode":"UEFI"}}`,
	} {
		for _, uri := range []string{node0, emptyCD, node0 + "/SecureBoot", node0 + "/Bios/Settings", node0 + "/BootOptions/Boot7B1B"} {
			f.Add(uri, body)
		}
	}
	f.Fuzz(func(t *testing.T, uri, body string) {
		if target, err := url.ParseRequestURI(uri); err != nil || target.Path == "" {
			t.Skip("invalid request")
		}
		backend := newBackend()
		r := patch("/", body)
		r.URL.Path = uri
		resp := serve(redfish.New(options(backend)), r)
		require.True(t, json.Valid(resp.Body.Bytes()))
		require.Contains(t, []int{200, 400, 404, 405, 413}, resp.Code)
		for _, m := range backend.machines {
			for _, change := range m.changes {
				require.True(t, change.Target == nil || slices.Contains(m.Boot.Targets, *change.Target))
				require.True(t, change.Order == nil || len(change.Order) == len(m.Boot.Devices))
			}
		}
	})
}

// FuzzAccessBody checks that no session or account body causes a 5xx or creates an invalid account.
func FuzzAccessBody(f *testing.F) {
	for _, body := range []string{
		credentials("operator", password), credentials("operator", "x"), newAccount, `{"UserName":"","Password":""}`, `{"UserName":null}`,
		`{"Password":"long enough","RoleId":"Operator","Enabled":false,"Locked":false,"PasswordChangeRequired":true}`, `{"SessionTimeout":1e3}`,
		`{"SessionTimeout":99999999999999999999}`, `{"UserName":"..","Password":"long enough","RoleId":"ReadOnly"}`, `{"AccountTypes":["Redfish",null]}`,
	} {
		for method := range uint8(4) {
			f.Add(method, body)
		}
	}
	f.Fuzz(func(t *testing.T, which uint8, body string) {
		opts := options(newBackend())
		r := []*http.Request{
			post("", sessions, body), post("admin", accounts, body), patchAccount("admin", accounts+"/reader", body), patchAccount("admin", sessionService, body),
		}[which%4]
		resp := serve(redfish.New(opts), r)
		require.True(t, json.Valid(resp.Body.Bytes()))
		require.Contains(t, []int{200, 201, 400, 401, 409, 413}, resp.Code)
		for _, account := range opts.Accounts.List() {
			require.True(t, account.Role.Valid() && auth.ValidName(string(account.Name)))
		}
		require.True(t, opts.Sessions.Timeout() >= auth.MinSessionTimeout && opts.Sessions.Timeout() <= auth.MaxSessionTimeout)
	})
}
