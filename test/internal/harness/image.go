package harness

import (
	"bytes"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"
)

// Image is the content of an ISO. As a handler it serves that at any path, with ranges and a fixed modification time.
type Image []byte

// GuestImage returns an image from which a simulated guest boots content, such as "live" or "installer after=1s then=reboot".
// For one in the layout of ISO 9660, see test/iso.
func GuestImage(content string) Image { return Image("GUEST-CONTENT " + content + "\n") }

// Padded returns the image with zeros appended.
func (i Image) Padded(zeros int) Image { return append(bytes.Clone(i), make([]byte, zeros)...) }

func (i Image) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	http.ServeContent(w, r, "a.iso", time.Unix(1_700_000_000, 0), bytes.NewReader(i))
}

// Unshared serves the image without ranges or a modification time. The product cannot identify it then, so each VM gets an
// import of its own.
func (i Image) Unshared() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(i) })
}

// ServeImage serves a [GuestImage] until the test ends, and returns its URL.
func ServeImage(t testing.TB, content string) string {
	return Serve(t, GuestImage(content)).URL + "/a.iso"
}

// ServeUnsharedImage is [ServeImage] with [Image.Unshared].
func ServeUnsharedImage(t testing.TB, content string) string {
	return Serve(t, GuestImage(content).Unshared()).URL + "/a.iso"
}

// IsDownload tells an importer's request from the server's checks of the URL.
func IsDownload(r *http.Request) bool {
	return r.Method == http.MethodGet && r.Header.Get("Range") == ""
}

// HoldDownloads returns a handler that keeps an import pending until release is called.
func HoldDownloads(next http.Handler) (held http.Handler, release func()) {
	released := make(chan struct{})
	held = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if IsDownload(r) {
			select {
			case <-released:
			case <-r.Context().Done():
				return
			}
		}
		next.ServeHTTP(w, r)
	})
	return held, sync.OnceFunc(func() { close(released) })
}

// Serve runs a web server on loopback until the test ends.
func Serve(t testing.TB, handler http.Handler) *httptest.Server {
	server := NewServer(t, handler)
	server.Start()
	return server
}

// NewServer is [Serve] for a caller that starts the server itself, as with TLS or on another address.
func NewServer(t testing.TB, handler http.Handler) *httptest.Server {
	server := httptest.NewUnstartedServer(handler)
	server.Config.ErrorLog = log.New(io.Discard, "", 0) // tests break connections on purpose
	t.Cleanup(server.Close)
	return server
}
