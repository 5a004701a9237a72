package conformance

import (
	"context"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"
)

func checkODataVersion(r *resource) []string {
	if got := r.resp.header.Get("OData-Version"); got != "4.0" {
		return violation("OData-Version is %q", got)
	}
	return nil
}

func checkCacheControl(r *resource) []string {
	if r.resp.header.Get("Cache-Control") == "" {
		return violation("no Cache-Control")
	}
	return nil
}

var describedByLink = regexp.MustCompile(`<([^>]*)>\s*;[^,]*\brel="?describedby\b`)

// checkDescribedBy requires a Link to the schema, unversioned or in the version of @odata.type.
func checkDescribedBy(r *resource) []string {
	links := strings.Join(r.resp.header.Values("Link"), ", ")
	m := describedByLink.FindStringSubmatch(links)
	if m == nil {
		return violation("no Link with rel=describedby but %q", links)
	}
	file, _, _ := strings.Cut(m[1], "#")
	stem := strings.TrimSuffix(path.Base(file), ".json")
	if unversioned, _, _ := strings.Cut(r.typ.namespace, "."); stem != r.typ.namespace && stem != unversioned {
		return violation("described by %s, but of type %s", stem, r.typ.namespace)
	}
	return nil
}

var strongTag = regexp.MustCompile(`^"[^"]+"$`)

// checkETag requires the same strong tag in header and body. Registries have no OData properties.
func checkETag(r *resource) []string {
	tag := r.resp.header.Get("ETag")
	if !strongTag.MatchString(tag) {
		return violation("ETag is not strong and quoted: %q", tag)
	}
	inBody, ok := r.body["@odata.etag"]
	if !ok && r.entry != nil && !slices.Contains(r.entry.Required, "@odata.id") {
		return nil
	}
	if inBody != tag {
		return violation("ETag is %s, @odata.etag is %v", tag, inBody)
	}
	return nil
}

// checkAllow requires GET and HEAD, and permits only the writes that the schema does.
func checkAllow(r *resource) []string {
	allowed := allowedMethods(r.resp)
	var out []string
	for _, method := range []string{http.MethodGet, http.MethodHead} {
		if !slices.Contains(allowed, method) {
			out = append(out, "Allow lacks "+method)
		}
	}
	if r.entry == nil {
		return out
	}
	for method, permitted := range map[string]bool{
		http.MethodPost:   r.entry.Insertable,
		http.MethodPatch:  r.entry.Updatable,
		http.MethodPut:    r.entry.Updatable,
		http.MethodDelete: r.entry.Deletable,
	} {
		if !permitted && slices.Contains(allowed, method) {
			out = append(out, "Allow has "+method+", the schema does not")
		}
	}
	return out
}

func allowedMethods(a *response) []string {
	return strings.FieldsFunc(strings.Join(a.header.Values("Allow"), ","), func(c rune) bool { return c == ',' || c == ' ' })
}

func probeHEAD(ctx context.Context, r *resource) []string {
	return probe{always(request{method: http.MethodHead, uri: r.uri}), checkHEAD}.run(ctx, r)
}

func checkHEAD(r *resource, got *response) []string {
	if got.status != 200 {
		return violation("HEAD returned %d", got.status)
	}
	var out []string
	if len(got.body) > 0 {
		out = append(out, "HEAD returned a body")
	}
	for _, name := range []string{"Allow", "Cache-Control", "Content-Type", "ETag", "Link", "OData-Version"} {
		if !slices.Equal(got.header.Values(name), r.resp.header.Values(name)) {
			out = append(out, "HEAD gives another "+name+" than GET")
		}
	}
	return out
}

func probeNotModified(ctx context.Context, r *resource) []string {
	if r.resp.header.Get("ETag") == "" {
		return nil
	}
	return probe{conditionalGET, checkNotModified}.run(ctx, r)
}

func conditionalGET(r *resource) request {
	return request{method: http.MethodGet, uri: r.uri, ifNoneMatch: r.resp.header.Get("ETag")}
}

func checkNotModified(r *resource, got *response) []string {
	if got.status != http.StatusNotModified || len(got.body) > 0 || got.header.Get("ETag") != r.resp.header.Get("ETag") {
		return violation("If-None-Match with the ETag: %d, %d bytes, ETag %s", got.status, len(got.body), got.header.Get("ETag"))
	}
	return nil
}

// probeTrailingSlash compares only IDs and ETags, because clocks and percentages change.
func probeTrailingSlash(ctx context.Context, r *resource) []string {
	other := r.uri + "/"
	if r.uri == root {
		other = strings.TrimRight(root, "/")
	}
	check := func(current *resource, got *response) []string {
		if got.status != 200 {
			return violation("GET %s returned %d", other, got.status)
		}
		body, err := decode(got.body)
		if err != nil || body["@odata.id"] != current.body["@odata.id"] || got.header.Get("ETag") != current.resp.header.Get("ETag") {
			return violation("GET %s returned something else", other)
		}
		return nil
	}
	return probe{always(request{method: http.MethodGet, uri: other}), check}.run(ctx, r)
}
