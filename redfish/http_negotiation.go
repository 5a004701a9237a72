package redfish

import (
	"bytes"
	"compress/gzip"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// checkAccept fails if the client accepts none of the route's media types (RFC 9110, section 12.5.1).
func (rt *route) checkAccept(req *request) error {
	kinds := rt.media
	if kinds == nil {
		kinds = mediaJSON
	}
	sent := req.r.Header["Accept"]
	if sent == nil || accepts(sent, kinds) {
		return nil
	}
	return &Error{Status: http.StatusNotAcceptable, Message: MsgHeaderInvalid, Args: []string{"Accept"}}
}

// Header values that select each media type or encoding.
var (
	mediaJSON    = []string{"application/json", "application/*", "*/*"}
	mediaXML     = []string{"application/xml", "application/*", "*/*"}
	mediaStream  = []string{sseType, "text/*", "*/*"}
	encodingGzip = []string{"gzip"}
)

// accepts reports whether header lists one of the values with a nonzero weight.
func accepts(header []string, values []string) bool {
	for _, list := range header {
		for element := range strings.SplitSeq(list, ",") {
			name, parameters, _ := strings.Cut(element, ";")
			name = strings.TrimSpace(name)
			if slices.ContainsFunc(values, func(value string) bool { return strings.EqualFold(name, value) }) && !hasZeroWeight(parameters) {
				return true
			}
		}
	}
	return false
}

func hasZeroWeight(parameters string) bool {
	for parameter := range strings.SplitSeq(parameters, ";") {
		name, value, _ := strings.Cut(strings.TrimSpace(parameter), "=")
		if !strings.EqualFold(name, "q") {
			continue
		}
		weight, err := strconv.ParseFloat(value, 64)
		return err == nil && weight == 0
	}
	return false
}

// minCompressSize is a collection of a few hundred members. A VM's resources are far smaller.
const minCompressSize = 16 << 10

// compressed is a body that is gzipped at most once.
type compressed struct {
	once   sync.Once
	body   []byte
	length []string
	// etag is weak, because the bytes differ from the plain body (RFC 9110, section 8.8.1).
	etag []string
}

func (z *compressed) fill(resp *response) {
	z.once.Do(func() {
		var out bytes.Buffer
		w := gzip.NewWriter(&out)
		_, _ = w.Write(resp.body) // a buffer does not fail
		_ = w.Close()
		z.body, z.length, z.etag = out.Bytes(), []string{strconv.Itoa(out.Len())}, []string{"W/" + resp.etag[0]}
	})
}

// encodeBody negotiates the encoding, sets its headers and returns the body.
func (req *request) encodeBody(resp *response) []byte {
	header := req.Header()
	header["Content-Length"] = resp.length
	if len(resp.body) < minCompressSize || !req.negotiateGzip() {
		return resp.body
	}
	resp.zip.fill(resp)
	header["Content-Length"], header["Etag"] = resp.zip.length, resp.zip.etag
	return resp.zip.body
}

// negotiateGzip reports whether the body must be compressed, and sets the headers that say so.
func (req *request) negotiateGzip() bool {
	header := req.Header()
	header["Vary"] = headerVary
	if !accepts(req.r.Header["Accept-Encoding"], encodingGzip) {
		return false
	}
	header["Content-Encoding"] = encodingGzip
	return true
}
