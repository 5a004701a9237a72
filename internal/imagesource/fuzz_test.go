package imagesource

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// cannedResponse answers every request with the same bytes, without a connection.
type cannedResponse string

func (c cannedResponse) RoundTrip(r *http.Request) (*http.Response, error) {
	return http.ReadResponse(bufio.NewReader(strings.NewReader(string(c))), r)
}

func FuzzSourceResponse(f *testing.F) {
	f.Add("200 OK\r\nContent-Length: 3\r\nETag: a", "iso")
	f.Add("206 Partial\r\nContent-Range: bytes 0-511/4096", "\x1f\x8b")
	f.Add("206 Partial\r\nContent-Range: bytes 0-511/-1", "iso")
	f.Add("200 OK\r\nContent-Type: text/html", "\ufeff <HTML>")
	f.Add("404 Not Found", "")
	f.Fuzz(func(t *testing.T, head, body string) {
		client := &http.Client{Transport: cannedResponse("HTTP/1.1 " + head + "\r\n\r\n" + body)}
		source := Source{URL: "http://img.example.test/a.iso"}
		var found Inspection
		if err := found.read(t.Context(), client, source, sniffLength); err == nil {
			require.Regexp(t, `^ *20[06]`, head)
			require.Zero(t, min(found.Size, found.PackedSize), "no size is negative, and at most one is known")
		}
		if image, err := open(t.Context(), client, source); err == nil {
			content, _ := io.ReadAll(image) // the body may be cut off
			require.Empty(t, detectFormat(content), "only a raw image can be written as it is")
		}
	})
}

// FuzzScrub puts a secret into each part of a URL, and the URL into a message as net/http and CDI do.
func FuzzScrub(f *testing.F) {
	f.Add("Get", "a/b.iso", "a=1&b=")
	f.Add(`Unable to connect: "`, `a "b"?`, `a\" b`)
	f.Fuzz(func(t *testing.T, before, path, query string) {
		const secret = "hunter2"
		if strings.Contains(before, "hunter") {
			t.Skip("not part of the URL")
		}
		u := url.URL{Scheme: "https", User: url.User(secret), Host: "img.example.test", Path: path + secret, RawQuery: url.PathEscape(query) + secret}
		require.NotContains(t, Scrub(before+" "+u.String()+" failed"), secret)
		require.NotContains(t, Scrub(fmt.Sprintf("%s %q: EOF", before, &u)), secret)
	})
}
