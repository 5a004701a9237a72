package redfish_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// patchNode0 sends a PATCH to a system in the given state, and returns the response and the backend's changes.
func patchNode0(body string, prepare func(*redfish.System)) (status int, text string, changes []redfish.Change) {
	f := newBackend()
	prepare(&f.machines[0].System)
	resp := serve(redfish.New(options(f)), patch(node0, body))
	return resp.Code, resp.Body.String(), f.machines[0].changes
}

func TestIndicatorPropertiesAreViewsOfOneState(t *testing.T) {
	const lit, blinking, off = redfish.IndicatorLit, redfish.IndicatorBlinking, redfish.IndicatorOff
	tests := map[string]struct {
		before redfish.Indicator
		body   string
		want   redfish.Indicator // "" for no change
	}{
		"LED":                     {"", `{"IndicatorLED":"Blinking"}`, blinking},
		"activate":                {"", `{"LocationIndicatorActive":true}`, lit},
		"activate while blinking": {blinking, `{"LocationIndicatorActive":true}`, ""},
		"deactivate":              {blinking, `{"LocationIndicatorActive":false}`, off},
		"both agree":              {"", `{"IndicatorLED":"Blinking","LocationIndicatorActive":true}`, blinking},
		"only the LED is new":     {"", `{"IndicatorLED":"Lit","LocationIndicatorActive":false}`, lit},
		"only the flag is new":    {lit, `{"IndicatorLED":"Lit","LocationIndicatorActive":false}`, off},
		"unset":                   {lit, `{"IndicatorLED":"","LocationIndicatorActive":null}`, ""},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			status, text, changes := patchNode0(tc.body, func(m *redfish.System) { m.Indicator = tc.before })
			require.Equal(t, http.StatusOK, status, text)
			if tc.want == "" {
				require.Empty(t, changes)
				return
			}
			require.Equal(t, []redfish.Change{{Indicator: &tc.want}}, changes)
		})
	}
}

func TestAssetTagStaysText(t *testing.T) {
	longest := strings.Repeat("ü", 64)
	for value, want := range map[string]string{
		`"007"`: "007", `"true"`: "true", `" a<b>&\"c\", "`: ` a<b>&"c", `, `"` + longest + `"`: longest, `""`: "", `null`: "",
	} {
		status, text, changes := patchNode0(`{"AssetTag":`+value+`}`, func(m *redfish.System) { m.AssetTag = "old" })
		require.Equal(t, http.StatusOK, status, text)
		require.Equal(t, []redfish.Change{{AssetTag: &want}}, changes)
	}
}

func TestOwnersLongAssetTagCanBeWrittenBack(t *testing.T) {
	tag := strings.Repeat("x", 100)
	status, text, changes := patchNode0(`{"AssetTag":"`+tag+`"}`, func(m *redfish.System) { m.AssetTag = tag })
	require.Equal(t, http.StatusOK, status, text)
	require.Empty(t, changes)
}

func TestEmptyBootPropertiesAreUnset(t *testing.T) {
	for _, empty := range []string{`""`, "null"} {
		body := bootBody(`"BootSourceOverrideEnabled":"Once","BootSourceOverrideTarget":` + empty + `,"BootSourceOverrideMode":` + empty + `,"BootOrder":null`)
		status, text, changes := patchNode0(body, func(*redfish.System) {})
		require.Equal(t, http.StatusOK, status, text)
		require.Equal(t, []redfish.Change{{Enabled: new(redfish.BootOnce)}}, changes)
	}
}

func TestRejectedSystemPatchNamesTheCause(t *testing.T) {
	for body, want := range map[string]string{
		`{"AssetTag":7}`: "PropertyValueTypeError",
		`{"AssetTag":"` + strings.Repeat("x", 65) + `"}`:                  "at most 64 printable characters",
		`{"AssetTag":"a\nb"}`:                                             "at most 64 printable characters",
		`{"AssetTag":"a\u0000"}`:                                          "at most 64 printable characters",
		`{"AssetTag":"\ud800"}`:                                           "at most 64 printable characters",
		`{"IndicatorLED":"Unknown"}`:                                      "Lit, Blinking, Off",
		`{"LocationIndicatorActive":"yes"}`:                               "PropertyValueTypeError",
		`{"IndicatorLED":"Blinking","LocationIndicatorActive":false}`:     "PropertyValueConflict",
		bootBody(`"HttpBootUri":"tftp://a.example.test/a.iso"`):           "absolute http or https URL",
		bootBody(`"HttpBootUri":"http://me:s3cret@a.example.test/a.iso"`): "without credentials",
		bootBody(`"HttpBootUri":false`):                                   "PropertyValueTypeError",
		bootBody(`"BootNext":"Boot0000"`):                                 "Boot7B1B, BootA2D5",
		bootBody(`"BootOrder":["Boot7B1B"]`):                              "Boot7B1B, BootA2D5",
		bootBody(`"BootOrder":["default","root"]`):                        "PropertyValueNotInList",
	} {
		status, text, changes := patchNode0(body, func(m *redfish.System) { m.Indicator = redfish.IndicatorLit })
		require.Equal(t, http.StatusBadRequest, status, body)
		require.Contains(t, text, want, body)
		require.NotContains(t, text, "s3cret")
		require.Empty(t, changes, body)
	}
}

func TestOnlyTheChassisOfAVMIsWritable(t *testing.T) {
	const chassis, body = "/redfish/v1/Chassis/", `{"IndicatorLED":"Lit","AssetTag":"R7"}`
	f := newBackend()
	s := redfish.New(options(f))
	require.Equal(t, http.StatusBadRequest, serve(s, patch(chassis+"cp1", body)).Code)
	require.Equal(t, http.StatusNotFound, serve(s, patch(chassis+"cp2.node-0", body)).Code)
	require.Equal(t, http.StatusForbidden, serve(s, request(http.MethodPatch, chassis+"cp2.node-0", "reader", body)).Code)
	require.Equal(t, http.StatusOK, serve(s, patch(chassis+"cp1.node-0", body)).Code)
	require.Equal(t, []redfish.Change{{Indicator: new(redfish.IndicatorLit), AssetTag: new("R7")}}, f.machines[0].changes)
}
