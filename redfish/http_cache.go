package redfish

import (
	"encoding/json"
	"fmt"
	"strconv"

	lru "github.com/hashicorp/golang-lru/v2"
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

type responseCache struct {
	entries  *lru.Cache[string, *response]
	excerpts *lru.Cache[excerptKey, excerpt]
}

// responseCacheSize allows about 13 MiB of systems.
const responseCacheSize = 2048

func newResponseCache() *responseCache {
	return &responseCache{entries: newLRU[string, *response](responseCacheSize), excerpts: newLRU[excerptKey, excerpt](maxExpanded)}
}

func newLRU[K comparable, V any](size int) *lru.Cache[K, V] {
	cache, err := lru.New[K, V](size)
	if err != nil {
		panic(err) // only for a size below one
	}
	return cache
}

// get returns the cached response if its version is current, or else renders it.
func (rc *responseCache) get(c content) (*response, error) {
	if c.key != "" {
		if cached, ok := rc.entries.Get(c.key); ok && cached.version == c.version {
			return cached, nil
		}
	}
	resp, err := render(c)
	if err != nil {
		return nil, err
	}
	if c.key != "" && !resp.volatile {
		rc.entries.Add(c.key, resp)
	}
	return resp, nil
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

// splice replaces an object's opening brace with prefix.
func splice(object []byte, prefix string) []byte {
	out := make([]byte, 0, len(prefix)+len(object)-1)
	return append(append(out, prefix...), object[1:]...)
}
