package redfish_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func patch(uri, body string) *http.Request { return request(http.MethodPatch, uri, "operator", body) }

func bootBody(members string) string { return `{"Boot":{` + members + `}}` }

func TestBootPatchSetsOnlyGivenProperties(t *testing.T) {
	target := func(to redfish.BootSource) redfish.Change { return redfish.Change{Target: &to} }
	tests := map[string]struct {
		uri, body string
		want      redfish.Change
	}{
		"target alone":  {node0, bootBody(`"BootSourceOverrideTarget":"Cd"`), target(redfish.BootCd)},
		"enabled alone": {node0, bootBody(`"BootSourceOverrideEnabled":"Once"`), redfish.Change{Enabled: new(redfish.BootOnce)}},
		"mode alone":    {node0, bootBody(`"BootSourceOverrideMode":"Legacy"`), redfish.Change{UEFI: new(false)}},
		"all": {
			node0, bootBody(`"BootSourceOverrideEnabled":"Continuous","BootSourceOverrideTarget":"Pxe","BootSourceOverrideMode":"UEFI"`),
			redfish.Change{Enabled: new(redfish.BootContinuous), Target: new(redfish.BootPxe), UEFI: new(true)},
		},
		"off": {
			node0, bootBody(`"BootSourceOverrideEnabled":"Disabled","BootSourceOverrideTarget":"None"`),
			redfish.Change{Enabled: new(redfish.BootDisabled), Target: new(redfish.BootNone)},
		},
		"order":                 {node0, bootBody(`"BootOrder":["BootA2D5","Boot7B1B"]`), redfish.Change{Order: []string{"default", "root"}}},
		"next":                  {node0, bootBody(`"BootNext":"BootA2D5"`), redfish.Change{Next: &redfish.BootDevice{ID: "default", Source: redfish.BootPxe}}},
		"legacy URI":            {"/redfish/v1/Chassis/cp1/Systems/node-0", bootBody(`"BootSourceOverrideTarget":"Hdd"`), target(redfish.BootHdd)},
		"unset properties":      {node0, bootBody(`"BootSourceOverrideTarget":"Cd","BootNext":"","UefiTargetBootSourceOverride":null`), target(redfish.BootCd)},
		"secure boot":           {node0 + "/SecureBoot", `{"SecureBootEnable":false}`, redfish.Change{SecureBoot: new(false)}},
		"boot mode of the BIOS": {node0 + "/Bios/Settings", `{"Attributes":{"BootMode":"Legacy"}}`, redfish.Change{UEFI: new(false)}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			f := newBackend()
			resp := serve(redfish.New(options(f)), patch(test.uri, test.body))
			require.Equal(t, http.StatusOK, resp.Code, resp.Body.String())
			require.Equal(t, []redfish.Change{test.want}, f.machines[0].changes)
		})
	}
}

func TestPatchesThatChangeNothingAreAccepted(t *testing.T) {
	for name, r := range map[string]*http.Request{
		"unchanged order":       patch(node0, bootBody(`"BootOrder":["Boot7B1B","BootA2D5"]`)),
		"a read-only value":     patch(node0, `{"SystemType":"Virtual"}`),
		"an enabled BootOption": patch(node0+"/BootOptions/Boot7B1B", `{"BootOptionEnabled":true}`),
	} {
		f := newBackend()
		require.Equal(t, http.StatusOK, serve(redfish.New(options(f)), r).Code, name)
		require.Empty(t, f.machines[0].changes, name)
	}
}

func TestDisabledBootOptionCanBeWrittenBackOrEnabled(t *testing.T) {
	const option = node0 + "/BootOptions/Boot7B1B"
	f := newBackend()
	m := f.machines[0]
	m.Boot.Disabled = m.Boot.Devices[:1]
	service := redfish.New(options(f))

	resp := serve(service, patch(option, `{"BootOptionEnabled":false}`))
	require.Equal(t, http.StatusOK, resp.Code)
	require.Contains(t, resp.Body.String(), `"BootOptionEnabled":false`)
	require.Empty(t, m.changes)

	require.Equal(t, http.StatusOK, serve(service, patch(option, `{"BootOptionEnabled":true}`)).Code)
	require.Equal(t, []redfish.Change{{EnableDevice: &m.Boot.Devices[0]}}, m.changes)
}

// Some clients read Boot, change a member and write the whole object back, annotations and links included.
func TestWholeBootObjectCanBeWrittenBack(t *testing.T) {
	f := newBackend()
	s := redfish.New(options(f))
	var system struct{ Boot map[string]any }
	require.NoError(t, json.Unmarshal(serve(s, get("operator", node0)).Body.Bytes(), &system))
	system.Boot["BootSourceOverrideEnabled"], system.Boot["BootSourceOverrideTarget"] = "Once", "Cd"
	body, err := json.Marshal(system)
	require.NoError(t, err)
	resp := serve(s, patch(node0, string(body)))
	require.Equal(t, http.StatusOK, resp.Code, resp.Body.String())
	require.NotContains(t, resp.Body.String(), "ExtendedInfo")
	require.Equal(t, []redfish.Change{{Enabled: new(redfish.BootOnce), Target: new(redfish.BootCd), UEFI: new(true)}}, f.machines[0].changes)
}

func TestPatchReturnsResource(t *testing.T) {
	s := redfish.New(options(newBackend()))
	read := serve(s, get("operator", node0))
	resp := serve(s, patch(node0, bootBody(`"BootSourceOverrideTarget":"Cd"`)))
	require.Equal(t, http.StatusOK, resp.Code)
	require.Equal(t, read.Body.String(), resp.Body.String())
	require.Equal(t, read.Header(), resp.Header())
}

func TestPartialPatchWarnsAboutReadOnlyProperties(t *testing.T) {
	f := newBackend()
	resp := serve(redfish.New(options(f)), patch(node0, `{"Boot":{"BootSourceOverrideTarget":"Cd"},"SKU":"other"}`))
	require.Equal(t, http.StatusOK, resp.Code)
	var body struct {
		ID   string            `json:"Id"`
		Info []redfish.Message `json:"@Message.ExtendedInfo"`
	}
	require.NoError(t, json.Unmarshal(resp.Body.Bytes(), &body))
	require.Equal(t, "cp1.node-0", body.ID)
	require.Len(t, body.Info, 1)
	require.Equal(t, "Base.1.22.PropertyNotWritable", body.Info[0].MessageID)
	require.Equal(t, []string{"#/SKU"}, body.Info[0].RelatedProps)
	require.Len(t, f.machines[0].changes, 1)
}

func patchFailures() map[string]failureCase {
	with := func(r *http.Request, name, value string) *http.Request { r.Header.Set(name, value); return r }
	invalid := func(_ *redfish.Options, f *fakeBackend) {
		f.machines[0].writeErr = &redfish.Refusal{Kind: redfish.ErrInvalid, Reason: "The machine has no such device."}
	}
	once := bootBody(`"BootSourceOverrideEnabled":"Once"`)
	return map[string]failureCase{
		"400 target that the machine lacks": {
			patch("/redfish/v1/Systems/cp1.bare", bootBody(`"BootSourceOverrideTarget":"Pxe"`)), nil, newFailure(400, []string{"PropertyValueNotInList", "Pxe", "BootSourceOverrideTarget"}),
		},
		"400 unknown target":            {patch(node0, bootBody(`"BootSourceOverrideTarget":"Floppy"`)), nil, newFailure(400, []string{"PropertyValueNotInList", "Floppy", "BootSourceOverrideTarget"})},
		"400 wrong spelling":            {patch(node0, bootBody(`"BootSourceOverrideMode":"Uefi"`)), nil, newFailure(400, []string{"PropertyValueNotInList", "Uefi", "BootSourceOverrideMode"})},
		"400 one bad value among good":  {patch(node0, bootBody(`"BootSourceOverrideTarget":"Cd","BootSourceOverrideEnabled":"once"`)), nil, newFailure(400, []string{"PropertyValueNotInList", "once", "BootSourceOverrideEnabled"})},
		"400 wrong type":                {patch(node0, bootBody(`"BootSourceOverrideEnabled":1`)), nil, newFailure(400, []string{"PropertyValueTypeError", "1", "BootSourceOverrideEnabled"})},
		"400 no object":                 {patch(node0, `{"Boot":7}`), nil, newFailure(400, []string{"PropertyValueTypeError", "7", "Boot"})},
		"400 order with unknown option": {patch(node0, bootBody(`"BootOrder":["Boot7B1B","Boot0009"]`)), nil, newFailure(400, []string{"PropertyValueNotInList", `["Boot7B1B","Boot0009"]`, "BootOrder"})},
		"400 order that is incomplete":  {patch(node0, bootBody(`"BootOrder":["Boot7B1B"]`)), nil, newFailure(400, []string{"PropertyValueNotInList", `["Boot7B1B"]`, "BootOrder"})},
		"400 order with a repetition":   {patch(node0, bootBody(`"BootOrder":["Boot7B1B","Boot7B1B"]`)), nil, newFailure(400, []string{"PropertyValueNotInList", `["Boot7B1B","Boot7B1B"]`, "BootOrder"})},
		"400 unsupported boot property": {patch(node0, bootBody(`"UefiTargetBootSourceOverride":"x"`)), nil, newFailure(400, []string{"PropertyUnknown", "UefiTargetBootSourceOverride"})},
		"400 unknown BootNext":          {patch(node0, bootBody(`"BootNext":"Boot0000"`)), nil, newFailure(400, []string{"PropertyValueNotInList", "Boot0000", "BootNext"})},
		"400 BootNext as a number":      {patch(node0, bootBody(`"BootNext":1`)), nil, newFailure(400, []string{"PropertyValueTypeError", "1", "BootNext"})},
		"400 unknown property":          {patch(node0, `{"Bogus":1}`), nil, newFailure(400, []string{"PropertyUnknown", "Bogus"})},
		"400 read-only property":        {patch(node0, `{"SerialNumber":"other"}`), nil, newFailure(400, []string{"PropertyNotWritable", "SerialNumber"})},
		"400 annotations alone":         {patch(node0, `{"@odata.id":"/redfish/v1/Systems/cp1.node-0/"}`), nil, newFailure(400, []string{"NoOperation"})},
		"400 empty object":              {patch(node0, `{}`), nil, newFailure(400, []string{"NoOperation"})},
		"400 PATCH without a body":      {patch(node0, ``), nil, newFailure(400, []string{"UnrecognizedRequestBody"})},
		"400 a disabled BootOption":     {patch(node0+"/BootOptions/Boot7B1B", `{"BootOptionEnabled":false}`), nil, newFailure(400, []string{"PropertyValueNotInList", "false", "BootOptionEnabled"})},
		"400 rejected by the backend":   {patch(node0, once), invalid, newFailure(400, []string{"PropertyValueConflict", "BootSourceOverrideTarget", "BootOptions"})},
		"403 PATCH without privilege":   {request(http.MethodPatch, "/redfish/v1/Systems/cp2.node-0", "reader", once), nil, newFailure(403, []string{"InsufficientPrivilege"})},
		"404 PATCH of a hidden machine": {request(http.MethodPatch, node0, "reader", once), nil, newFailure(404, []string{"ResourceMissingAtURI", node0})},
		"404 secure boot without UEFI":  {patch("/redfish/v1/Systems/cp1.bios/SecureBoot", `{"SecureBootEnable":true}`), nil, newFailure(404, []string{"ResourceMissingAtURI", "/redfish/v1/Systems/cp1.bios/SecureBoot"})},
		"412 old ETag":                  {with(patch(node0, once), "If-Match", `"old"`), nil, newFailure(412, []string{"PreconditionFailed"})},
		"412 malformed ETag":            {with(patch(node0, once), "If-Match", `"abc"foobar`), nil, newFailure(412, []string{"PreconditionFailed"})},
	}
}

func TestResponseSaysThatSecureBootStaysEnabled(t *testing.T) {
	f := newBackend()
	f.machines[0].Firmware = redfish.Firmware{UEFI: true, SecureNow: true, StaysSecure: true}
	s := redfish.New(options(f))
	resp := serve(s, patch(node0+"/SecureBoot", `{"SecureBootEnable":false}`))
	require.Equal(t, http.StatusOK, resp.Code, resp.Body.String())
	for _, part := range []string{`"SecureBootEnable":false`, `"SecureBootCurrentBoot":"Enabled"`, `"SecureBootMode":"UserMode"`, "keeps Secure Boot enabled"} {
		require.Contains(t, resp.Body.String(), part)
	}
	written := serve(s, patch(node0+"/SecureBoot", resp.Body.String()))
	require.Equal(t, http.StatusOK, written.Code, "a client may write back what it has read: %s", written.Body)
}

func TestPatchAcceptsIfMatchForms(t *testing.T) {
	s := redfish.New(options(newBackend()))
	etag := serve(s, get("operator", node0)).Header().Get("ETag")
	for name, sent := range map[string]string{"strong": etag, "weak": "W/" + etag, "any": "*", "without quotes": strings.Trim(etag, `"`), "a list": `"x", ` + etag} {
		r := patch(node0, bootBody(`"BootSourceOverrideTarget":"Cd"`))
		r.Header.Set("If-Match", sent)
		require.Equal(t, http.StatusOK, serve(s, r).Code, name)
	}
}

// Stable IDs make writing BootOrder idempotent.
func TestBootOptionsKeepTheirNamesInAnyOrder(t *testing.T) {
	f := newBackend()
	s := redfish.New(options(f))
	names := func() []any {
		var body struct{ Boot map[string]any }
		require.NoError(t, json.Unmarshal(serve(s, get("operator", node0)).Body.Bytes(), &body))
		return body.Boot["BootOrder"].([]any)
	}
	before := names()
	boot := &f.machines[0].Boot
	boot.Devices = []redfish.BootDevice{boot.Devices[1], {ID: "kubevirt-redfish-cd", Source: redfish.BootCd}, boot.Devices[0]}
	f.machines[0].version.Object++
	after := names()
	require.Len(t, after, 3)
	require.Equal(t, []any{after[2], after[0]}, before)

	boot.Devices = make([]redfish.BootDevice, 2000) // enough for hash collisions
	for i := range boot.Devices {
		boot.Devices[i] = redfish.BootDevice{ID: strings.Repeat("x", i), Source: redfish.BootHdd}
	}
	f.machines[0].version.Object++
	different := map[any]bool{}
	for _, name := range names() {
		different[name] = true
	}
	require.Len(t, different, 2000)
}
