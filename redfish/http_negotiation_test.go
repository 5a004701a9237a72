package redfish_test

import (
	"compress/gzip"
	"fmt"
	"io"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestAccept(t *testing.T) { // REQ_HEADERS_ACCEPT
	const metadata = "/redfish/v1/$metadata"
	tests := map[string]struct {
		uri, accept string
		want        int
	}{
		"JSON":             {node0, "application/json", 200},
		"with parameters":  {node0, "application/json;charset=utf-8", 200},
		"in a list":        {node0, "text/html, application/json;q=0.9", 200},
		"any":              {node0, "*/*", 200},
		"browser":          {node0, "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8", 200},
		"any application":  {node0, "APPLICATION/*", 200},
		"text":             {node0, "text/html", 406},
		"XML":              {node0, "application/xml", 406},
		"zero weight":      {node0, "application/json;q=0", 406},
		"metadata":         {metadata, "application/xml", 200},
		"metadata as JSON": {metadata, "application/json", 406},
		"empty":            {node0, "", 406},
	}
	s := redfish.New(options(newBackend()))
	for name, test := range tests {
		for _, method := range []string{http.MethodGet, http.MethodHead} {
			resp := serve(s, withHeader(request(method, test.uri, "admin", ""), "Accept", test.accept))
			require.Equal(t, test.want, resp.Code, name)
			if test.want == 406 && method == http.MethodGet {
				require.Equal(t, []string{"HeaderInvalid", "Accept"}, parseFailure(t, resp).messages[0])
			}
		}
	}
	// Writes ignore Accept.
	require.Equal(t, http.StatusNoContent, serve(s, withHeader(post("admin", node0+reset, resetOn), "Accept", "text/html")).Code)
}

func newLargeBackend() *fakeBackend {
	f := &fakeBackend{}
	for i := range 400 {
		f.machines = append(f.machines, runningMachine("cp1", fmt.Sprintf("node-%03d", i)))
	}
	return f
}

func TestLargeCollectionsAreCompressed(t *testing.T) {
	s := redfish.New(options(newLargeBackend()))
	plain := serve(s, get("admin", systems))
	require.Greater(t, plain.Body.Len(), 16<<10)
	require.Empty(t, plain.Header().Get("Content-Encoding"))
	tests := map[string]struct {
		uri, encoding string
		compressed    bool
	}{
		"gzip":       {systems, "gzip", true},
		"in a list":  {systems, "deflate, GZip;q=0.5", true},
		"refused":    {systems, "gzip;q=0", false},
		"identity":   {systems, "identity", false},
		"small body": {node0[:len(node0)-1] + "000", "gzip", false},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			got := serve(s, withHeader(get("admin", test.uri), "Accept-Encoding", test.encoding))
			head := serve(s, withHeader(request(http.MethodHead, test.uri, "admin", ""), "Accept-Encoding", test.encoding))
			require.Equal(t, http.StatusOK, got.Code)
			require.Equal(t, got.Header(), head.Header())
			require.Equal(t, test.uri == systems, got.Header().Get("Vary") == "Accept-Encoding")
			require.Equal(t, fmt.Sprint(got.Body.Len()), got.Header().Get("Content-Length"))
			if !test.compressed {
				require.Empty(t, got.Header().Get("Content-Encoding"))
				return
			}
			require.Equal(t, "gzip", got.Header().Get("Content-Encoding"))
			require.Less(t, got.Body.Len(), plain.Body.Len()/4)
			r, err := gzip.NewReader(got.Body)
			require.NoError(t, err)
			text, err := io.ReadAll(r)
			require.NoError(t, err)
			require.Equal(t, plain.Body.String(), string(text))
		})
	}
}

func TestLargeExpansionsAreCompressed(t *testing.T) {
	s := redfish.New(options(newLargeBackend()))
	for query, want := range map[string]string{"?$expand=.&$select=Members/Id": "gzip", "?$expand=.&$top=3": ""} {
		plain := serve(s, get("admin", systems+query))
		require.Empty(t, plain.Header().Get("Content-Encoding"))
		got := serve(s, withHeader(get("admin", systems+query), "Accept-Encoding", "gzip"))
		require.Equal(t, want, got.Header().Get("Content-Encoding"))
		var body io.Reader = got.Body
		if want != "" {
			var err error
			body, err = gzip.NewReader(body)
			require.NoError(t, err)
		}
		text, err := io.ReadAll(body)
		require.NoError(t, err)
		require.Equal(t, plain.Body.String(), string(text))
	}
}

func TestCompressedResponseHasWeakETag(t *testing.T) {
	s := redfish.New(options(newLargeBackend()))
	etag := serve(s, withHeader(get("admin", systems), "Accept-Encoding", "gzip")).Header().Get("Etag")
	require.Equal(t, "W/"+serve(s, get("admin", systems)).Header().Get("Etag"), etag)
	for _, encoding := range []string{"gzip", "identity"} {
		r := withHeader(get("admin", systems), "Accept-Encoding", encoding)
		r.Header.Set("If-None-Match", etag)
		require.Equal(t, http.StatusNotModified, serve(s, r).Code)
	}
}
