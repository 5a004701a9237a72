package imagesource

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestResponseIsRefusedIfItIsDeclaredAsTextAndLooksLikeIt(t *testing.T) {
	binary := strings.Repeat("\x00", 4096)
	for name, tc := range map[string]struct {
		contentType, body string
		isRefused         bool
	}{
		"JSON":                          {"application/json", `{"token":"s3cret"}`, true},
		"JSON with a suffix":            {"application/problem+json", `{"title":"s3cret"}`, true},
		"metrics":                       {"text/plain; version=0.0.4; charset=utf-8", strings.Repeat("s3cret_total 1\n", 1000), true},
		"type in capitals":              {"Text/Plain", "s3cret", true},
		"malformed parameter":           {"text/plain; charset", "s3cret", true},
		"XML":                           {"application/xml", "<?xml version=\"1.0\"?><Key>s3cret</Key>", true},
		"YAML":                          {"application/yaml", "token: s3cret\n", true},
		"fragment of a page":            {"text/html", "<p>s3cret</p>", true},
		"UTF-16":                        {"text/plain; charset=utf-16", "\xff\xfes\x003\x00", true},
		"page of any type":              {"application/octet-stream", "<!DOCTYPE html><p>s3cret", true},
		"image with a server's default": {"text/plain", binary, false},
		"text that is not declared":     {"application/octet-stream", "some text", false},
		"ISO of the simulator":          {"text/plain; charset=utf-8", "GUEST-CONTENT installer\n", false},
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Type", tc.contentType)
				_, _ = io.WriteString(w, tc.body)
			}))
			t.Cleanup(server.Close)
			prober, source := NewProber(Options{Policy: Policy{Loopback: true}}), Source{URL: server.URL + "/a.iso"}
			_, probeErr := prober.Probe(t.Context(), source)
			image, openErr := prober.Open(t.Context(), source)
			if !tc.isRefused {
				require.NoError(t, probeErr)
				require.NoError(t, openErr)
				require.NoError(t, image.Close())
				return
			}
			for _, err := range []error{probeErr, openErr} {
				require.ErrorAs(t, err, new(*Unusable))
				require.NotContains(t, err.Error(), "s3cret")
			}
		})
	}
}
