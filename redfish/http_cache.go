package redfish

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// response is an immutable rendered resource with its header values.
type response struct {
	body    []byte
	etag    []string
	length  []string
	link    []string
	version Version
	zip     compressed
	// validator has issued etag.
	validator validator
	// redacted, if set, is the response for callers who may not insert media. It has its own ETag.
	redacted *response
	// volatile responses are not cached.
	volatile   bool
	collection bool
}

// content describes how to build a resource and cache it. An empty key disables caching.
type content struct {
	key     string
	version Version
	build   func() (resource, error)
}

// volatile is implemented by resources with properties such as clocks. Those come last in the body, are excluded from
// the ETag and disable caching.
type volatile interface{ volatileMembers() any }

// responseCache is bounded in bytes, so that neither a new property nor a large collection raises the server's memory.
type responseCache struct {
	entries  *sizedLRU[string, *response]
	excerpts *sizedLRU[excerptKey, excerpt]
}

// Excerpts have their own budget, because a list of all systems would otherwise evict them with the whole responses that
// it renders.
const (
	responseCacheBytes = 10 << 20 // about 1,500 systems
	excerptCacheBytes  = 20 << 20 // about one excerpt for each member of the largest expansion
)

func newResponseCache() *responseCache {
	return &responseCache{
		entries:  newSizedLRU[string, *response](responseCacheBytes),
		excerpts: newSizedLRU[excerptKey, excerpt](excerptCacheBytes),
	}
}

// get returns the cached response if its version is current, or else renders it.
func (rc *responseCache) get(c content) (*response, error) {
	if c.key != "" {
		if cached, ok := rc.entries.get(c.key); ok && cached.version == c.version {
			return cached, nil
		}
	}
	resp, err := render(c)
	if err != nil {
		return nil, err
	}
	if c.key != "" && !resp.volatile {
		key := strings.Clone(c.key) // a path would retain its whole request line
		rc.entries.add(key, resp, len(key)+resp.finalSize())
	}
	return resp, nil
}

// responseOverhead is about the bytes of a response with its header values and validator.
const responseOverhead = 640

// finalSize returns the bytes that the response retains in all its forms. It compresses a large body now, so that a
// cached response cannot grow later.
func (resp *response) finalSize() int {
	if len(resp.body) >= minCompressSize {
		resp.zip.fill(resp)
	}
	size := responseOverhead + cap(resp.body) + cap(resp.zip.body)
	if resp.redacted != nil {
		size += resp.redacted.finalSize()
	}
	return size
}

func render(c content) (*response, error) {
	res, err := c.build()
	if err != nil {
		return nil, err
	}
	resp, err := renderResource(res, c.version)
	if r, ok := res.(redactable); ok && err == nil {
		if public := r.redact(); public != nil {
			resp.redacted, err = renderResource(public, c.version)
		}
	}
	return resp, err
}

func renderResource(res resource, version Version) (*response, error) {
	body, err := json.Marshal(res)
	if err != nil {
		return nil, fmt.Errorf("failed to render resource: %w", err)
	}
	resp := &response{body: body, validator: newValidator(res, body), link: []string{res.describedBy()}, version: version}
	resp.etag = []string{resp.validator.etag()}
	_, resp.collection = res.(interface{ isCollection() })
	if _, bare := res.(interface{ withoutETag() }); !bare {
		resp.body = splice(body, `{"@odata.etag":`+strconv.Quote(resp.etag[0])+`,`)
	}
	if v, ok := res.(volatile); ok {
		resp.volatile = true
		extra, err := json.Marshal(v.volatileMembers())
		if err != nil {
			return nil, fmt.Errorf("failed to render resource: %w", err)
		}
		resp.body = append(append(resp.body[:len(resp.body)-1], ','), extra[1:]...)
	}
	resp.length = []string{strconv.Itoa(len(resp.body))}
	return resp, nil
}

// splice replaces an object's opening brace with prefix. The result's capacity is all that was allocated for it.
func splice(object []byte, prefix string) []byte {
	return slices.Concat([]byte(prefix), object[1:])
}
