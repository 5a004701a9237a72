//go:build !race

// The race detector allocates, which would distort these counts.

package redfish_test

import (
	"io"
	"log/slog"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// discard is a ResponseWriter that does not allocate.
type discard struct {
	header http.Header
	status int
}

func (d *discard) Header() http.Header         { return d.header }
func (d *discard) WriteHeader(status int)      { d.status = status }
func (d *discard) Write(b []byte) (int, error) { return len(b), nil }

// newLoggingService logs and generates request IDs, as in production.
func newLoggingService() *redfish.Service {
	opts := options(newBackend())
	opts.Authenticator = fixedAuthenticator(callers["admin"])
	opts.Logger = slog.New(slog.NewJSONHandler(io.Discard, nil))
	opts.NewRequestID = nil
	return redfish.New(opts)
}

// A GET, with or without a 304, allocates the request state, the request ID, the build closure and the log entry.
func TestGETAllocations(t *testing.T) {
	tests := map[string]struct {
		uri         string
		ifNoneMatch string
		want        int
		allocations float64
	}{
		"system":              {node0, "", http.StatusOK, 4},
		"system not modified": {node0, "*", http.StatusNotModified, 4},
		"virtual media":       {node0 + "/VirtualMedia/Cd", "", http.StatusOK, 4},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			s, w := newLoggingService(), &discard{header: http.Header{}}
			r := request(http.MethodGet, test.uri, "", "")
			r.Header["Accept"], r.Header["Accept-Encoding"] = []string{"application/json, */*;q=0.5"}, []string{"deflate, gzip;q=1"}
			if test.ifNoneMatch != "" {
				r.Header.Set("If-None-Match", test.ifNoneMatch)
			}
			got := testing.AllocsPerRun(200, func() { s.ServeHTTP(w, r) })
			require.Equal(t, test.want, w.status)
			require.InDelta(t, test.allocations, got, 0)
		})
	}
}

// Neither Basic nor session authentication adds an allocation.
func TestAllocationsDoNotDependOnTheCredentials(t *testing.T) {
	opts := options(newBackend())
	opts.Authenticator = opts.Authenticator.(nameAuthenticator).Authenticator
	opts.Logger = slog.New(slog.NewJSONHandler(io.Discard, nil))
	opts.NewRequestID = nil
	s := redfish.New(opts)
	basic := request(http.MethodGet, node0, "", "")
	basic.SetBasicAuth("admin", password)
	session := request(http.MethodGet, node0, "", "")
	session.Header.Set("X-Auth-Token", logIn(t, s, "admin").token)
	for name, r := range map[string]*http.Request{"name and password": basic, "token": session} {
		w := &discard{header: http.Header{}}
		s.ServeHTTP(w, r)
		require.Equal(t, http.StatusOK, w.status, name)
		require.InDelta(t, 4, testing.AllocsPerRun(200, func() { s.ServeHTTP(w, r) }), 0, name)
	}
}

func TestCompressionIsDoneOnce(t *testing.T) {
	s := redfish.New(options(newLargeBackend()))
	cost := func(encoding string) float64 {
		r := withHeader(get("admin", systems), "Accept-Encoding", encoding)
		s.ServeHTTP(&discard{header: http.Header{}}, r)
		return testing.AllocsPerRun(100, func() { s.ServeHTTP(&discard{header: http.Header{}}, r) })
	}
	require.InDelta(t, cost("identity"), cost("gzip"), 4, "a new compressor costs dozens of allocations")
}

func BenchmarkSystem(b *testing.B) {
	s, w := newLoggingService(), &discard{header: http.Header{}}
	r := request(http.MethodGet, node0, "", "")
	b.ReportAllocs()
	for b.Loop() {
		s.ServeHTTP(w, r)
	}
	require.Equal(b, http.StatusOK, w.status)
}
