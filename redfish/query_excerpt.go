package redfish

import (
	"bytes"
	"crypto/sha256"
	"fmt"
)

// maxExcerptSize is in bytes. A selection of most of a resource must not evict the small ones.
const maxExcerptSize = 768

// excerpt is what a $select leaves of a resource. A large collection does not fit into the cache of whole responses, so
// without excerpts a list of all systems would render each of them every time.
type excerpt struct {
	body    []byte
	version Version
}

type excerptKey struct {
	resource  string
	selection [sha256.Size]byte
}

// excerpter applies one selection to many resources.
type excerpter struct {
	selection selection
	digest    [sha256.Size]byte
}

func newExcerpter(s selection) *excerpter {
	return &excerpter{selection: s, digest: sha256.Sum256(fmt.Append(nil, s))} // fmt sorts maps
}

// getSelected returns a response whose body has at least the selected properties. A nil excerpter selects all.
func (rc *responseCache) getSelected(c content, e *excerpter) (*response, error) {
	if e == nil || c.key == "" {
		return rc.get(c)
	}
	key := excerptKey{c.key, e.digest}
	if cached, ok := rc.excerpts.get(key); ok && cached.version == c.version {
		return &response{body: cached.body}, nil
	}
	whole, err := rc.get(c)
	if err != nil || whole.volatile || whole.redacted != nil { // an excerpt must be right at any time, for any caller
		return whole, err
	}
	body := bytes.NewBuffer(make([]byte, 0, maxExcerptSize))
	(&queryWriter{out: body}).writeValue(whole.body, position{selection: e.selection})
	if body.Len() <= maxExcerptSize {
		kept := excerpt{bytes.Clone(body.Bytes()), c.version}
		rc.excerpts.add(key, kept, len(key.resource)+cap(kept.body))
	}
	return &response{body: body.Bytes()}, nil
}
