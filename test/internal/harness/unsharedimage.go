package harness

import (
	"net/http"
	"testing"
)

// ServeUnsharedImage is [ServeImage] without ranges or a modification time. The product cannot identify such an image, so
// each VM gets an import of its own instead of a shared one.
func ServeUnsharedImage(t testing.TB, content string) string {
	send := func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(GuestImage(content)) }
	return Serve(t, http.HandlerFunc(send)).URL + "/a.iso"
}
