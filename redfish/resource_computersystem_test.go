package redfish_test

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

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

func TestEveryListedResetTypeReachesTheMachine(t *testing.T) {
	f := newBackend()
	s := redfish.New(options(f))
	for _, resetType := range f.machines[0].Resets {
		resp := serve(s, request(http.MethodPost, node0+reset, "operator", `{"ResetType":"`+string(resetType)+`"}`))
		require.Equal(t, http.StatusNoContent, resp.Code)
		require.Empty(t, resp.Body.String())
	}
	require.Equal(t, f.machines[0].Resets, f.machines[0].resets)
}

func TestResetTypesDependOnVM(t *testing.T) {
	f := newBackend()
	f.machines[0].Resets = []redfish.ResetType{redfish.ResetOn}
	s := redfish.New(options(f))
	for resetType, want := range map[string]int{"On": http.StatusNoContent, "ForceOff": http.StatusBadRequest} {
		resp := serve(s, request(http.MethodPost, node0+reset, "admin", `{"ResetType":"`+resetType+`"}`))
		require.Equal(t, want, resp.Code, resetType)
	}
	require.Equal(t, []redfish.ResetType{redfish.ResetOn}, f.machines[0].resets)
}

func TestResetToleratesClientVariations(t *testing.T) {
	tests := map[string]func(r *http.Request){
		"no content type":  func(r *http.Request) { r.Header.Del("Content-Type") },
		"charset":          func(r *http.Request) { r.Header.Set("Content-Type", "application/json; charset=utf-8") },
		"a stale If-Match": func(r *http.Request) { r.Header.Set("If-Match", `"stale"`) },
		"an odata annotation": func(r *http.Request) {
			*r = *request(http.MethodPost, r.URL.Path, "admin", `{"@odata.type":"x","ResetType":"On"}`)
		},
		"a slash at the end":     func(r *http.Request) { r.URL.Path += "/" },
		"the chassis-scoped URI": func(r *http.Request) { r.URL.Path = "/redfish/v1/Chassis/cp1/Systems/node-0" + reset },
		"the chassis-scoped URI with a slash": func(r *http.Request) {
			r.URL.Path = "/redfish/v1/Chassis/cp1/Systems/node-0" + reset + "/"
		},
	}
	for name, change := range tests {
		t.Run(name, func(t *testing.T) {
			f := newBackend()
			r := request(http.MethodPost, node0+reset, "admin", resetOn)
			change(r)
			resp := serve(redfish.New(options(f)), r)
			require.Equal(t, http.StatusNoContent, resp.Code)
			require.Equal(t, []redfish.ResetType{redfish.ResetOn}, f.machines[0].resets)
		})
	}
}

func TestPendingResetReturnsTask(t *testing.T) {
	f := newBackend()
	pending := f.machines[3]
	pending.reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) { return "cp1.held.a1", nil }
	s := redfish.New(options(f))
	const monitor = "/redfish/v1/TaskService/TaskMonitors/cp1.held.a1"
	task := serve(s, request(http.MethodGet, "/redfish/v1/TaskService/Tasks/cp1.held.a1", "operator", "")).Body.String()

	for name, r := range map[string]*http.Request{
		"the action":  request(http.MethodPost, "/redfish/v1/Systems/cp1.held"+reset, "operator", resetOn),
		"its monitor": request(http.MethodGet, monitor, "operator", ""),
	} {
		resp := serve(s, r)
		require.Equal(t, http.StatusAccepted, resp.Code, name)
		require.Equal(t, monitor, resp.Header().Get("Location"), name)
		require.Equal(t, "1", resp.Header().Get("Retry-After"), name)
		require.JSONEq(t, task, resp.Body.String(), name)
	}

	outcomes := map[redfish.TaskState]int{
		redfish.TaskRunning: http.StatusAccepted, redfish.TaskCompleted: http.StatusNoContent,
		redfish.TaskCancelled: http.StatusConflict, redfish.TaskException: http.StatusConflict,
	}
	for state, want := range outcomes {
		f.tasks[0].State, f.tasks[0].Failed, f.tasks[0].Ended = state, state == redfish.TaskException, time.Time{}
		if want != http.StatusAccepted {
			f.tasks[0].Ended = testTime
		}
		resp := serve(s, request(http.MethodGet, monitor, "operator", ""))
		require.Equal(t, want, resp.Code, state)
		if want == http.StatusConflict {
			require.Equal(t, [][]string{{"GeneralError"}}, parseFailure(t, resp).messages)
		}
	}
}

func TestTaskProgressDoesNotChangeETag(t *testing.T) {
	f := newBackend()
	f.machines[3].reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) { return "cp1.held.a1", nil }
	s := redfish.New(options(f))
	var etags []string
	for _, percent := range []*int{nil, new(0), new(12), new(99)} {
		f.tasks[0].Percent = percent
		for name, r := range map[string]*http.Request{
			"the task":   request(http.MethodGet, "/redfish/v1/TaskService/Tasks/cp1.held.a1", "operator", ""),
			"the action": request(http.MethodPost, "/redfish/v1/Systems/cp1.held"+reset, "operator", resetOn),
		} {
			var task struct {
				ETag    string `json:"@odata.etag"`
				Percent *int   `json:"PercentComplete"`
			}
			require.NoError(t, json.Unmarshal(serve(s, r).Body.Bytes(), &task))
			require.Equal(t, percent, task.Percent, name)
			etags = append(etags, task.ETag)
		}
	}
	require.NotEmpty(t, etags[0])
	require.Len(t, slices.Compact(etags), 1)
}

func TestAcceptedResetSucceedsWithoutItsTask(t *testing.T) {
	f := newBackend()
	f.machines[0].reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) { return "cp1.node-0.gone", nil }
	resp := serve(redfish.New(options(f)), request(http.MethodPost, node0+reset, "operator", resetOn))
	require.Equal(t, http.StatusAccepted, resp.Code)
	require.Equal(t, "/redfish/v1/TaskService/TaskMonitors/cp1.node-0.gone", resp.Header().Get("Location"))
}

func TestStalledWriteTimesOut(t *testing.T) {
	f := newBackend()
	f.machines[0].reset = func(ctx context.Context, _ redfish.ResetType) (redfish.TaskID, error) {
		<-ctx.Done()
		return "", ctx.Err()
	}
	service := redfish.New(options(f))
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		resp := serve(service, request(http.MethodPost, node0+reset, "operator", resetOn))
		require.Equal(t, http.StatusServiceUnavailable, resp.Code)
		require.Equal(t, 12*time.Second, time.Since(start))
	})
}

func TestWriteSurvivesClientDisconnect(t *testing.T) {
	f := newBackend()
	f.machines[0].reset = func(ctx context.Context, _ redfish.ResetType) (redfish.TaskID, error) {
		_, bounded := ctx.Deadline()
		require.True(t, bounded)
		return "", ctx.Err()
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	resp := serve(redfish.New(options(f)), request(http.MethodPost, node0+reset, "operator", resetOn).WithContext(ctx))
	require.Equal(t, http.StatusNoContent, resp.Code)
}
