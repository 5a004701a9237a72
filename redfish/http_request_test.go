package redfish_test

import (
	"bytes"
	"context"
	"encoding/json"
	"log/slog"
	"maps"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// captureLog serves r and returns the log entries and the response size.
func captureLog(t *testing.T, f *fakeBackend, r *http.Request) (records []map[string]any, size int) {
	t.Helper()
	var text bytes.Buffer
	opts := options(f)
	opts.Logger = slog.New(slog.NewJSONHandler(&text, nil))
	now := testTime
	opts.Now = func() time.Time { now = now.Add(time.Millisecond); return now }
	body := serve(redfish.New(opts), r).Body.String()
	for line := range strings.Lines(text.String()) {
		var record map[string]any
		require.NoError(t, json.Unmarshal([]byte(line), &record))
		delete(record, "time")
		delete(record, "stack")
		records = append(records, record)
	}
	return records, len(body)
}

type logEntry = map[string]any

func accessEntry(method, path, system, user string, status int) logEntry {
	return logEntry{
		"level": "INFO", "msg": "request", "request": "0123456789abcdef", "method": method, "path": path, "system": system,
		"user": user, "from": "192.0.2.1", "status": float64(status), "micros": 1e3,
	}
}

func auditEntry(system, user string, status int, more logEntry) logEntry {
	r := logEntry{
		"level": "INFO", "msg": "audit", "request": "0123456789abcdef", "system": system, "user": user, "from": "192.0.2.1",
		"status": float64(status), "action": "POST /redfish/v1/Systems/{SystemId}/Actions/ComputerSystem.Reset",
	}
	r["namespace"], _, _ = strings.Cut(system, ".")
	maps.Copy(r, more)
	return r
}

func failedLoginEntry(login string, more logEntry) logEntry {
	r := auditEntry("", "", 401, logEntry{"login": login, "err": "not authenticated: wrong credentials"})
	delete(r, "action")
	maps.Copy(r, more)
	return r
}

type logCase struct {
	request *http.Request
	setup   func(*fakeBackend)
	want    []logEntry
}

func readLogCases() map[string]logCase {
	return map[string]logCase{
		"a read": {
			request(http.MethodHead, node0+"/?token=hunter2", "reader", ""), nil,
			[]logEntry{accessEntry("HEAD", node0, "", "reader", 404)},
		},
		"oversized anonymous request": {
			request(strings.Repeat("M", 9999), "/"+strings.Repeat("x", 9999), "", ""), nil,
			[]logEntry{accessEntry(strings.Repeat("M", 64)+"…", "/"+strings.Repeat("x", 1023)+"…", "", "", 401)},
		},
		"a read of a visible machine": {
			request(http.MethodHead, node0, "operator", ""), nil,
			[]logEntry{accessEntry("HEAD", node0, "cp1.node-0", "operator", 200)},
		},
		"unknown user": {
			request(http.MethodHead, node0, strings.Repeat("s", 99), ""), nil,
			[]logEntry{accessEntry("HEAD", node0, "", "", 401), failedLoginEntry(strings.Repeat("s", 64)+"…", logEntry{"system": "cp1.node-0", "namespace": "cp1"})},
		},
		"no credentials": {
			request(http.MethodHead, node0, "", ""), nil,
			[]logEntry{accessEntry("HEAD", node0, "", "", 401)},
		},
		"a login that fails": {
			request(http.MethodPost, sessions, "", credentials("operator", "hunter2")), nil,
			[]logEntry{accessEntry("POST", sessions, "", "", 401), failedLoginEntry("operator", logEntry{"action": "POST " + sessions})},
		},
		"a login": {
			request(http.MethodPost, sessions, "", credentials("operator", password)), nil,
			[]logEntry{accessEntry("POST", sessions, "", "operator", 201), auditEntry("", "operator", 201, logEntry{"action": "POST " + sessions})},
		},
		"disconnect during authentication": {
			withCanceledContext(request(http.MethodHead, node0, "slow", "")), nil,
			[]logEntry{accessEntry("HEAD", node0, "", "", 503)},
		},
		"an invented method": {
			request("BREW", "/redfish/v1/Systems", "operator", ""), nil,
			[]logEntry{accessEntry("BREW", "/redfish/v1/Systems", "", "operator", 501)},
		},
	}
}

func writeLogCases() map[string]logCase {
	failing := func(f *fakeBackend) {
		f.machines[0].reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) { return "", redfish.ErrUnavailable }
	}
	return map[string]logCase{
		"a change through an alias": {
			request(http.MethodPost, "/redfish/v1/Chassis/cp1/Systems/node-0"+reset+"?hunter2", "operator", resetOn), nil,
			[]logEntry{
				accessEntry("POST", node0+reset, "cp1.node-0", "operator", 204),
				auditEntry("cp1.node-0", "operator", 204, logEntry{"reset": "On"}),
			},
		},
		"image URL is redacted": {
			request(http.MethodPost, emptyCD+insertMedia, "operator", `{"Image":"https://img.example.test:8443/hunter2.iso?token=hunter2"}`), nil,
			[]logEntry{
				accessEntry("POST", emptyCD+insertMedia, "cp1.node-0", "operator", 204),
				auditEntry("cp1.node-0", "operator", 204, logEntry{"action": "POST /redfish/v1/Systems/{SystemId}/VirtualMedia/{VirtualMediaId}/Actions/VirtualMedia.InsertMedia", "image": "https://img.example.test:8443"}),
			},
		},
		"an image by PATCH": {
			patch(emptyCD, `{"Image":"http://img.example.test/hunter2.iso"}`), nil,
			[]logEntry{
				accessEntry("PATCH", emptyCD, "cp1.node-0", "operator", 200),
				auditEntry("cp1.node-0", "operator", 200, logEntry{"action": "PATCH /redfish/v1/Systems/{SystemId}/VirtualMedia/{VirtualMediaId}", "properties": "Image", "image": "http://img.example.test"}),
			},
		},
		"a change without privilege": {
			request(http.MethodPost, "/redfish/v1/Systems/cp2.node-0"+reset, "reader", `{"ResetType":"hunter2"}`), nil,
			[]logEntry{
				accessEntry("POST", "/redfish/v1/Systems/cp2.node-0"+reset, "cp2.node-0", "reader", 403),
				auditEntry("cp2.node-0", "reader", 403, logEntry{"err": "403 InsufficientPrivilege"}),
			},
		},
		"invalid body": {
			request(http.MethodPost, node0+reset, "operator", `{"ResetType":["hunter2"]}`), nil,
			[]logEntry{
				accessEntry("POST", node0+reset, "cp1.node-0", "operator", 400),
				auditEntry("cp1.node-0", "operator", 400, logEntry{"err": "400 ActionParameterValueTypeError"}),
			},
		},
		"a change that fails": {
			request(http.MethodPost, node0+reset, "operator", resetOn), failing,
			[]logEntry{
				{"level": "ERROR", "msg": "request failed", "request": "0123456789abcdef", "path": node0 + reset, "user": "operator", "err": "cluster unavailable"},
				accessEntry("POST", node0+reset, "cp1.node-0", "operator", 503),
				auditEntry("cp1.node-0", "operator", 503, logEntry{"reset": "On", "err": "cluster unavailable"}),
			},
		},
		"a panic": {
			request(http.MethodPost, node0+reset, "operator", resetOn),
			func(f *fakeBackend) {
				f.machines[0].reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) { panic("defect") }
			},
			[]logEntry{
				{"level": "ERROR", "msg": "panic", "request": "0123456789abcdef", "path": node0 + reset, "err": "defect"},
				accessEntry("POST", node0+reset, "cp1.node-0", "operator", 500),
				auditEntry("cp1.node-0", "operator", 500, logEntry{"reset": "On", "err": "500 InternalError"}),
			},
		},
	}
}

func withCanceledContext(r *http.Request) *http.Request {
	ctx, cancel := context.WithCancel(r.Context())
	cancel()
	return r.WithContext(ctx)
}

func TestAccessAndAuditLogEntries(t *testing.T) {
	tests := readLogCases()
	maps.Copy(tests, writeLogCases())
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			f := newBackend()
			if test.setup != nil {
				test.setup(f)
			}
			got, size := captureLog(t, f, test.request)
			for _, want := range test.want {
				if want["msg"] == "request" {
					want["bytes"] = float64(size)
				}
			}
			require.Equal(t, test.want, got)
		})
	}
}

func TestRequestMetrics(t *testing.T) {
	f := newBackend()
	f.machines[1].reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) { panic("defect") }
	opts := options(f)
	registry := prometheus.NewPedanticRegistry()
	opts.Metrics = registry
	s := redfish.New(opts)
	for _, r := range []*http.Request{
		request(http.MethodGet, node0, "admin", ""), request(http.MethodGet, "/redfish/v1/Systems/cp1.off", "admin", ""),
		request(http.MethodGet, "/redfish/v1/Systems/none", "admin", ""), request(http.MethodGet, "/redfish/v1/Systems", "", ""),
		request(http.MethodGet, "/a", "admin", ""), request(http.MethodGet, "/b", "admin", ""),
		request("BREW", "/redfish", "admin", ""), request("STEW", "/redfish", "admin", ""),
		request(http.MethodPost, node0+reset, "admin", resetOn), request(http.MethodPost, "/redfish/v1/Systems/cp1.off"+reset, "admin", resetOn),
	} {
		serve(s, r)
	}
	require.Equal(t, map[string]float64{
		"kubevirt_redfish_http_requests_total GET /redfish/v1/Systems/{SystemId} 200":                               2,
		"kubevirt_redfish_http_requests_total GET /redfish/v1/Systems/{SystemId} 404":                               1,
		"kubevirt_redfish_http_requests_total GET none 401":                                                         1,
		"kubevirt_redfish_http_requests_total GET none 404":                                                         2,
		"kubevirt_redfish_http_requests_total POST /redfish/v1/Systems/{SystemId}/Actions/ComputerSystem.Reset 204": 1,
		"kubevirt_redfish_http_requests_total POST /redfish/v1/Systems/{SystemId}/Actions/ComputerSystem.Reset 500": 1,
		"kubevirt_redfish_http_requests_total other /redfish 501":                                                   2,
		"kubevirt_redfish_logins_locked_out_total":                                                                  0,
		"kubevirt_redfish_panics_total":                                                                             1,
		"kubevirt_redfish_http_requests_running":                                                                    0,
		"kubevirt_redfish_console_connections GraphicalConsole":                                                     0,
		"kubevirt_redfish_console_connections Screenshot":                                                           0,
		"kubevirt_redfish_console_connections SerialConsole":                                                        0,
		"kubevirt_redfish_events_dropped_total":                                                                     0,

		"kubevirt_redfish_http_request_duration_seconds GET /redfish/v1/Systems/{SystemId}":                               3,
		"kubevirt_redfish_http_request_duration_seconds GET none":                                                         3,
		"kubevirt_redfish_http_request_duration_seconds POST /redfish/v1/Systems/{SystemId}/Actions/ComputerSystem.Reset": 2,
		"kubevirt_redfish_http_request_duration_seconds other /redfish":                                                   2,
	}, gatherValues(t, registry))
}

// gatherValues returns counter and gauge values and histogram counts, keyed by name and label values.
func gatherValues(t *testing.T, registry prometheus.Gatherer) map[string]float64 {
	t.Helper()
	families, err := registry.Gather()
	require.NoError(t, err)
	values := map[string]float64{}
	for _, family := range families {
		for _, metric := range family.GetMetric() {
			name := family.GetName()
			for _, label := range metric.GetLabel() {
				name += " " + label.GetValue()
			}
			values[name] = metric.GetCounter().GetValue() + metric.GetGauge().GetValue() + float64(metric.GetHistogram().GetSampleCount())
		}
	}
	return values
}

func TestMissingAccountStoreIsNotLoggedAsError(t *testing.T) {
	var text bytes.Buffer
	opts := options(newBackend())
	authenticator, err := auth.NewAuthenticator(auth.Options{})
	require.NoError(t, err)
	opts.Accounts = auth.NewAccounts(authenticator, nil, nil)
	opts.Logger = slog.New(slog.NewJSONHandler(&text, &slog.HandlerOptions{Level: slog.LevelWarn}))
	resp := serve(redfish.New(opts), post("admin", accounts, newAccount))
	require.Equal(t, http.StatusNotImplemented, resp.Code)
	require.Contains(t, resp.Body.String(), "no namespace to store them in")
	require.Empty(t, text.String())
}

func TestLoginFloodIsNotLoggedAsError(t *testing.T) {
	var text bytes.Buffer
	opts := options(newBackend())
	opts.Authenticator = busyAuthenticator{}
	opts.Logger = slog.New(slog.NewJSONHandler(&text, &slog.HandlerOptions{Level: slog.LevelWarn}))
	require.Equal(t, http.StatusServiceUnavailable, serve(redfish.New(opts), get("admin", node0)).Code)
	require.Empty(t, text.String())
}
