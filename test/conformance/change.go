package conformance

import (
	"context"
	"maps"
	"net/http"
	"reflect"
	"slices"
)

// A service changes while it is crawled, so two responses may differ although both are right. A difference that a change
// can explain is a violation only if it persists when both requests are repeated back to back.

const (
	// maxComparisons bounds the repetitions. A correct resource exhausts them only if it changes during each one.
	maxComparisons = 8
	// keepsChanging ends a finding that could be neither confirmed nor refuted.
	keepsChanging = " (the resource changes with every request)"
)

// probe is a request, and the check of its response. Both may depend on the version of the resource.
type probe struct {
	request func(current *resource) request
	check   func(current *resource, got *response) []string
}

// always returns req for every version of a resource.
func always(req request) func(*resource) request { return func(*resource) request { return req } }

// run returns the probe's violations. There are none for a resource that has been removed along with its links.
func (p probe) run(ctx context.Context, r *resource) []string {
	current := r
	alwaysChanged := true
	for attempt := 1; ; attempt++ {
		req := p.request(current)
		got, err := r.crawl.client.do(ctx, req)
		if err != nil {
			return violation("%v", err)
		}
		out := p.check(current, got)
		if len(out) == 0 || !current.mayHaveChanged(req, got) {
			return out
		}
		if attempt == maxComparisons {
			return markUnconfirmed(out, alwaysChanged)
		}
		latest, err := r.reread(ctx)
		if err != nil {
			return violation("%v", err)
		}
		if latest.isMissing() && !r.isStillLinked(ctx) {
			return nil
		}
		alwaysChanged = alwaysChanged && latest.body != nil && !latest.hasSameContent(current)
		if latest.body != nil {
			current = latest
		}
	}
}

func markUnconfirmed(violations []string, alwaysChanged bool) []string {
	if !alwaysChanged {
		return violations
	}
	for i := range violations {
		violations[i] += keepsChanging
	}
	return violations
}

// mayHaveChanged reports whether got could be the right response for another version of r, or after r's removal.
func (r *resource) mayHaveChanged(req request, got *response) bool {
	if got.status == http.StatusNotFound {
		return true
	}
	isRead := req.method == http.MethodGet || req.method == http.MethodHead
	return isRead && got.status == http.StatusOK && got.header.Get("ETag") != r.resp.header.Get("ETag")
}

func (r *resource) isMissing() bool { return r.resp.status == http.StatusNotFound }

// hasSameContent ignores the ETag, since that is what the probes test.
func (r *resource) hasSameContent(other *resource) bool {
	content := func(of *resource) map[string]any {
		body := maps.Clone(of.body)
		delete(body, "@odata.etag")
		return body
	}
	return reflect.DeepEqual(content(r), content(other))
}

// reread returns the current version of r. r stays as it is, because the other rules describe that version.
func (r *resource) reread(ctx context.Context) (*resource, error) {
	latest := &resource{uri: r.uri, crawl: r.crawl}
	return latest, r.crawl.read(ctx, latest)
}

// isStillLinked reports whether any resource that linked to r still does. It assumes so if one cannot be read, so that a
// failure hides no finding. The start of the crawl always counts as linked.
func (r *resource) isStillLinked(ctx context.Context) bool {
	if r.from == theStart {
		return true
	}
	return slices.ContainsFunc(r.referrers, func(referrer *resource) bool {
		latest, err := referrer.reread(ctx)
		if err != nil {
			return true
		}
		if latest.body == nil {
			return !latest.isMissing()
		}
		return slices.ContainsFunc(latest.links, func(l link) bool { return canonical(l.uri) == r.uri })
	})
}
