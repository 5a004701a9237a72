package imagesource

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	sample "github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

func TestFurtherSectorsSkipTheRedirectAndGetNoLogin(t *testing.T) {
	requests := make(chan string, 16)
	start := func(handler http.HandlerFunc) string {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			_, _, hasLogin := r.BasicAuth()
			requests <- fmt.Sprintf("%s %s %t", r.Method, r.URL.Path, hasLogin)
			handler(w, r)
		}))
		t.Cleanup(server.Close)
		return server.URL
	}
	signed := start(func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "a.iso", time.Time{}, bytes.NewReader(sample.Disc(sample.UEFI)))
	}) + "/signed"
	source := Source{URL: start(http.RedirectHandler(signed, http.StatusFound).ServeHTTP) + "/a.iso", UserName: "me", Password: "s3cret"}
	p := NewProber(Options{Policy: Policy{Loopback: true}})

	seen, err := p.InspectISO(t.Context(), source)
	require.NoError(t, err)
	require.Equal(t, signed, seen.Foreign)
	require.Len(t, requests, 3)
	for _, want := range []string{"GET /a.iso true", "GET /signed false", "GET /signed false"} {
		require.Equal(t, want, <-requests)
	}
}
