package redfish

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
)

// maxExpanded limits the links expanded per response. The rest stay links.
const maxExpanded = 20_000

// serveQuery applies the query to a response. It sends no ETag header; @odata.etag remains the whole resource's.
func (req *request) serveQuery(resp *response) error {
	q := req.query
	if (q.only || q.isPaged()) && !resp.collection {
		return &Error{Status: http.StatusBadRequest, Message: MsgQueryNotSupportedOnRes}
	}
	if q.only {
		req.sendOnly(resp)
		return nil
	}
	body := resp.body
	if q.isPaged() {
		var err error
		if body, err = req.paginate(body); err != nil {
			return err
		}
	}
	header := req.Header()
	header["Allow"] = req.route.allow
	header["Link"] = resp.link
	header["Content-Type"] = headerJSON
	compress := q.expand != nil && resp.collection && len(body) >= minCompressedLinks && req.negotiateGzip()
	req.WriteHeader(http.StatusOK)
	if req.r.Method == http.MethodHead {
		return nil
	}
	var target io.Writer = req
	if compress {
		zip, _ := gzip.NewWriterLevel(req, gzip.BestSpeed) // the level is valid
		defer func() { _ = zip.Close() }()
		target = zip
	}
	buffered := bufio.NewWriterSize(target, queryBufferSize)
	out := queryWriter{req: req, out: buffered, budget: maxExpanded}
	pos := position{selection: q.selection}
	if q.expand != nil {
		pos.levels = q.expand.levels
	}
	out.writeValue(body, pos)
	_ = buffered.Flush() // fails only if the client is gone
	return nil
}

const (
	queryBufferSize = 32 << 10
	// minCompressedLinks is the size of a collection of about 75 links, whose expansion is worth compressing.
	minCompressedLinks = 4 << 10
)

// queryWriter streams a resource with $select and $expand applied, without caching the result.
type queryWriter struct {
	req *request
	out interface {
		io.Writer
		io.ByteWriter
		io.StringWriter
	}
	budget int // resources that may still be expanded
}

// position is the query's state at one JSON value.
type position struct {
	selection selection
	levels    int  // remaining $expand levels
	inside    bool // a property of the resource, not the resource itself
	links     bool // in Links
	// excerpter is set for the elements of an array whose links are the last to be expanded.
	excerpter *excerpter
}

// writeValue leaves write errors to the final Flush.
func (w *queryWriter) writeValue(v json.RawMessage, pos position) {
	switch {
	case pos.selection == nil && pos.levels == 0:
		_, _ = w.out.Write(v)
	case v[0] == '[':
		w.writeArray(v, pos)
	case v[0] != '{':
		_, _ = w.out.Write(v)
	default:
		if resp := w.expandLink(v, pos); resp != nil {
			w.writeValue(resp.body, position{selection: pos.selection, levels: pos.levels - 1})
			return
		}
		if pos.inside && isEmbedded(v) { // it uses up a level, like the link that it stands for
			pos = position{selection: pos.selection, levels: max(pos.levels-1, 0)}
		}
		w.writeObject(v, pos)
	}
}

func (w *queryWriter) writeObject(v json.RawMessage, pos position) {
	separator := byte('{')
	eachMember(v, func(name string, value []byte) {
		child, selected := pos.selection.lookup(name)
		if !selected {
			return
		}
		next := position{selection: child, levels: pos.levels, inside: true, links: pos.links || !pos.inside && name == "Links"}
		if strings.Contains(name, "@") {
			next.levels = 0
		}
		_ = w.out.WriteByte(separator)
		separator = ','
		_, _ = w.out.WriteString(`"` + name + `":`)
		w.writeValue(value, next)
	})
	if separator == '{' {
		_ = w.out.WriteByte('{')
	}
	_ = w.out.WriteByte('}')
}

func (w *queryWriter) writeArray(v json.RawMessage, pos position) {
	// Nothing is expanded below the last level, so each linked resource can be cut down to the selected properties, and
	// cached in that form. The elements share one excerpter, which hashes the selection only once.
	if isLastLevel := pos.levels == 1; isLastLevel && pos.selection != nil {
		pos.excerpter = newExcerpter(pos.selection)
	}
	_ = w.out.WriteByte('[')
	first := true
	eachElement(v, func(element []byte) {
		if !first {
			_ = w.out.WriteByte(',')
		}
		first = false
		w.writeValue(element, pos)
	})
	_ = w.out.WriteByte(']')
}

// expandLink returns the resource that replaces v, or nil if v is not a link to expand.
func (w *queryWriter) expandLink(v json.RawMessage, pos position) *response {
	if pos.levels == 0 || !pos.inside || w.budget == 0 {
		return nil
	}
	if expand := w.req.query.expand; pos.links && !expand.links || !pos.links && !expand.others {
		return nil
	}
	uri, hasPrefix := bytes.CutPrefix(v, []byte(`{"@odata.id":"`))
	uri, hasSuffix := bytes.CutSuffix(uri, []byte(`"}`))
	if !hasPrefix || !hasSuffix || bytes.ContainsAny(uri, `"\`) {
		return nil
	}
	_, resp := w.req.subrequest(string(uri), pos.excerpter)
	if resp != nil {
		w.budget--
	}
	return resp
}

// subrequest reads another resource as the same caller. It returns nil if that is hidden or gone, or the client has
// disconnected.
func (req *request) subrequest(uri string, only *excerpter) (*request, *response) {
	uri = cleanPath(uri)
	if req.r.Context().Err() != nil || !strings.HasPrefix(uri, rootURI+"/") || strings.Contains(uri, "#") {
		return nil, nil
	}
	sub := &request{ResponseWriter: req.ResponseWriter, service: req.service, r: req.r, principal: req.principal, excerpter: only}
	sub.confirmsOff = req.query != nil && req.query.only // the sole member is sent as if it had been requested
	sub.rewritePath(uri)
	var known bool
	if sub.routeMatch, known = req.service.router.match(sub.r); !known || sub.route.get == nil || sub.mustChangePassword() {
		return nil, nil
	}
	resp, err := sub.route.load(sub)
	if err != nil {
		return nil, nil // the link is left as it is
	}
	return sub, resp
}

// sendOnly sends a collection's sole member, or else the collection.
func (req *request) sendOnly(resp *response) {
	if members := parseMembers(resp.body); len(members) == 1 {
		if sub, member := req.subrequest(memberURI(members[0]), nil); member != nil {
			req.routeMatch, resp = sub.routeMatch, member
		}
	}
	req.sendResponse(resp)
}

// parseMembers returns the links or embedded resources of a rendered collection.
func parseMembers(body []byte) []json.RawMessage {
	members := []json.RawMessage{}
	eachMember(body, func(name string, value []byte) {
		if name == "Members" {
			eachElement(value, func(member []byte) { members = append(members, member) })
		}
	})
	return members
}

func memberURI(member json.RawMessage) string {
	var l link
	if err := json.Unmarshal(member, &l); err != nil {
		panic(fmt.Errorf("failed to parse rendered member: %w", err))
	}
	return l.ODataID
}

// isEmbedded tells a rendered resource, which starts with a [head], from links and other objects.
func isEmbedded(v json.RawMessage) bool {
	return bytes.HasPrefix(v, []byte(`{"@odata.id":`)) && bytes.Contains(v, []byte(`,"@odata.type":`))
}
