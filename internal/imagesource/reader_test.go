package imagesource

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestReaderReportsTheEndOnlyOfTheImage(t *testing.T) {
	const content = "0123456789"
	partial := func(contentRange, body string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Range", contentRange)
			w.WriteHeader(http.StatusPartialContent)
			_, _ = io.WriteString(w, body)
		}
	}
	ranges := func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "", time.Time{}, strings.NewReader(content))
	}
	noRanges := func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, content) }
	for name, tc := range map[string]struct {
		serve          http.HandlerFunc
		offset         int64
		want           string
		isEnd, isError bool
	}{
		"ranges":                    {serve: ranges, offset: 2, want: "2345"},
		"ranges, at the end":        {serve: ranges, offset: 8, want: "89", isEnd: true},
		"no ranges":                 {serve: noRanges, offset: 2, want: "2345"},
		"no ranges, at the end":     {serve: noRanges, offset: 8, want: "89", isEnd: true},
		"no ranges, too far ahead":  {serve: noRanges, offset: maxSkipped + 1, isError: true},
		"a shorter range":           {serve: partial("bytes 2-3/10", "23"), offset: 2, want: "23", isError: true},
		"another range":             {serve: partial("bytes 0-3/10", "0123"), offset: 2, isError: true},
		"an error page":             {serve: http.NotFound, isError: true},
		"the connection breaks off": {serve: func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Content-Length", "10") }, isError: true},
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(tc.serve)
			defer server.Close()
			b := make([]byte, 4)
			n, err := NewProber(Options{Policy: Policy{Loopback: true}}).Reader(t.Context(), Source{URL: server.URL}).ReadAt(b, tc.offset)
			require.Equal(t, tc.want, string(b[:n]))
			require.Equal(t, tc.isEnd, errors.Is(err, io.EOF), err)
			require.Equal(t, tc.isEnd || tc.isError, err != nil, err)
		})
	}
}

func TestReaderKeepsToThePolicy(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(serveImage))
	defer server.Close()
	_, err := NewProber(Options{}).Reader(t.Context(), Source{URL: server.URL}).ReadAt(make([]byte, 1), 0)
	require.ErrorAs(t, err, new(*Unusable))
}

func TestLoginStaysWithItsHostAndPort(t *testing.T) {
	for pair, want := range map[string]bool{
		"https://a.test/x https://A.test:443/y": true, "http://a.test/x https://a.test/y": true, "http://a.test:81/x http://a.test:81/y": true,
		"https://a.test/x http://a.test/y": false, "https://a.test/x https://a.test:9000/y": false, "http://a.test:81/x https://a.test/y": false,
		"https://a.test/x https://cdn.a.test/y": false, "https://a.test/x https://b.test/y": false,
	} {
		from, to, _ := strings.Cut(pair, " ")
		source, err := url.Parse(from)
		require.NoError(t, err)
		target, err := url.Parse(to)
		require.NoError(t, err)
		require.Equal(t, want, mayGetLogin(source, target), pair)
	}
}
