// Package ui serves the web UI, which is a client of the Redfish API. The files hold no data, so they need no
// credentials. The package imports nothing else of the project.
package ui

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"io/fs"
	"net/http"
	"path"
	"strings"
	"sync"
	"time"
)

// Path is where the UI is served.
const Path = "/ui/"

// policy allows only the UI's own files and requests to its own origin, and keeps text from being parsed as markup.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob: data:; connect-src 'self'; " +
	"base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'"

//go:embed static
var static embed.FS

// contentTypes does not depend on the host's MIME tables. Other files, such as licenses, are plain text.
var contentTypes = map[string]string{
	".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".mjs": "text/javascript", ".svg": "image/svg+xml",
}

// Handler serves the UI below [Path], redirects a browser there from "/", and passes other requests to next.
func Handler(next http.Handler) http.Handler {
	var files sync.Map // of *file, by name
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name, below := strings.CutPrefix(r.URL.Path, Path)
		switch {
		case below:
			serveFile(w, r, &files, name)
		case r.URL.Path == "/ui", r.URL.Path == "/" && strings.Contains(r.Header.Get("Accept"), "text/html"):
			http.Redirect(w, r, Path, http.StatusFound)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

func serveFile(w http.ResponseWriter, r *http.Request, files *sync.Map, name string) {
	header := w.Header()
	header.Set("Content-Security-Policy", policy)
	header.Set("X-Content-Type-Options", "nosniff")
	header.Set("Referrer-Policy", "same-origin")
	header.Set("Cross-Origin-Opener-Policy", "same-origin")
	header.Set("Cache-Control", "no-cache") // names stay the same across releases
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		header.Set("Allow", "GET, HEAD")
		http.Error(w, "method not allowed", http.StatusMethodNotAllowed)
		return
	}
	if name == "" {
		name = "index.html"
	}
	cached, ok := files.Load(name)
	if !ok {
		f, err := load(name)
		if err != nil {
			http.NotFound(w, r)
			return
		}
		cached, _ = files.LoadOrStore(name, f)
	}
	cached.(*file).serve(w, r)
}

// file is an embedded file, prepared on its first use.
type file struct {
	contentType, etag string
	plain, gzipped    []byte
}

func load(name string) (*file, error) {
	content, err := static.ReadFile("static/" + name)
	if err != nil && libraries != nil {
		content, err = fs.ReadFile(libraries, name)
	}
	if err != nil {
		return nil, err
	}
	var gzipped bytes.Buffer
	zip := gzip.NewWriter(&gzipped)
	_, _ = zip.Write(content) // a buffer does not fail
	_ = zip.Close()
	contentType, ok := contentTypes[path.Ext(name)]
	if !ok {
		contentType = "text/plain"
	}
	hash := sha256.Sum256(content)
	etag := `W/"` + base64.RawURLEncoding.EncodeToString(hash[:12]) + `"` // weak, since both encodings share it
	return &file{contentType: contentType + "; charset=utf-8", etag: etag, plain: content, gzipped: gzipped.Bytes()}, nil
}

func (f *file) serve(w http.ResponseWriter, r *http.Request) {
	header, body := w.Header(), f.plain
	header.Set("Content-Type", f.contentType)
	header.Set("Etag", f.etag)
	header.Set("Vary", "Accept-Encoding")
	if strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
		header.Set("Content-Encoding", "gzip")
		body = f.gzipped
	}
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(body))
}
