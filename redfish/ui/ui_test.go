package ui

import (
	"compress/gzip"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"
)

func serve(t *testing.T, method, path string, header http.Header) *httptest.ResponseRecorder {
	t.Helper()
	r, w := httptest.NewRequestWithContext(t.Context(), method, path, nil), httptest.NewRecorder()
	r.Header = header
	Handler(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTeapot) })).ServeHTTP(w, r)
	return w
}

func TestRouting(t *testing.T) {
	browser := http.Header{"Accept": {"text/html,*/*"}}
	for name, tc := range map[string]struct {
		method, path string
		header       http.Header
		status       int
		contentType  string
	}{
		"page":              {"GET", "/ui/", nil, http.StatusOK, "text/html; charset=utf-8"},
		"module":            {"HEAD", "/ui/api.js", nil, http.StatusOK, "text/javascript; charset=utf-8"},
		"style sheet":       {"GET", "/ui/style.css", nil, http.StatusOK, "text/css; charset=utf-8"},
		"unknown file":      {"GET", "/ui/nothing.js", nil, http.StatusNotFound, "text/plain; charset=utf-8"},
		"directory":         {"GET", "/ui/console/", nil, http.StatusNotFound, "text/plain; charset=utf-8"},
		"parent directory":  {"GET", "/ui/../static/api.js", nil, http.StatusNotFound, "text/plain; charset=utf-8"},
		"write":             {"POST", "/ui/", nil, http.StatusMethodNotAllowed, "text/plain; charset=utf-8"},
		"without the slash": {"GET", "/ui", nil, http.StatusFound, "text/html; charset=utf-8"},
		"root in a browser": {"GET", "/", browser, http.StatusFound, "text/html; charset=utf-8"},
		"root otherwise":    {"GET", "/", nil, http.StatusTeapot, ""},
		"API in a browser":  {"GET", "/redfish/v1/", browser, http.StatusTeapot, ""},
	} {
		t.Run(name, func(t *testing.T) {
			response := serve(t, tc.method, tc.path, tc.header)
			require.Equal(t, tc.status, response.Code)
			require.Equal(t, tc.contentType, response.Header().Get("Content-Type"))
		})
	}
}

func TestPolicyAllowsNoInlineCodeAndNoOtherHost(t *testing.T) {
	header := serve(t, http.MethodGet, Path, nil).Header()
	sent := header.Get("Content-Security-Policy")
	require.Contains(t, sent, "default-src 'none';")
	require.Contains(t, sent, "frame-ancestors 'none'")
	require.NotRegexp(t, `unsafe|\*|https?:|wss?:`, sent)
	require.Equal(t, "nosniff", header.Get("X-Content-Type-Options"))
}

func TestFilesAreCompressedAndRevalidated(t *testing.T) {
	plain := serve(t, http.MethodGet, "/ui/api.js", nil)
	zipped := serve(t, http.MethodGet, "/ui/api.js", http.Header{"Accept-Encoding": {"br, gzip"}})
	require.Equal(t, "gzip", zipped.Header().Get("Content-Encoding"))
	reader, err := gzip.NewReader(zipped.Body)
	require.NoError(t, err)
	content, err := io.ReadAll(reader)
	require.NoError(t, err)
	require.Equal(t, plain.Body.String(), string(content))
	cached := http.Header{"If-None-Match": {plain.Header().Get("Etag")}}
	require.Equal(t, http.StatusNotModified, serve(t, http.MethodGet, "/ui/api.js", cached).Code)
	require.Equal(t, http.StatusOK, serve(t, http.MethodGet, "/ui/dom.js", cached).Code)
}
