package conformance

import (
	"context"
	"net/http"
	"slices"
	"strings"
)

func probeUnknownChild(ctx context.Context, r *resource) []string {
	uri := strings.TrimRight(r.uri, "/") + "/NoSuchChild"
	return r.expectError(ctx, request{method: http.MethodGet, uri: uri}, http.StatusNotFound)
}

func probeUnknownAction(ctx context.Context, r *resource) []string {
	if _, ok := r.body["Actions"]; !ok {
		return nil
	}
	uri := r.uri + "/Actions/" + r.typ.name + ".NoSuchAction"
	return r.expectError(ctx, request{method: http.MethodPost, uri: uri, body: "{}"}, http.StatusNotFound)
}

// probeWrongMethod sends the methods missing from Allow. Without that header any of them might succeed, so it sends
// nothing; checkAllow reports the omission.
func probeWrongMethod(ctx context.Context, r *resource) []string {
	allowed := allowedMethods(r.resp)
	if len(allowed) == 0 {
		return nil
	}
	var out []string
	for _, method := range []string{http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete} {
		if !slices.Contains(allowed, method) {
			out = append(out, r.expectError(ctx, request{method: method, uri: r.uri, body: "{}"}, http.StatusMethodNotAllowed)...)
		}
	}
	return out
}

// expectError sends req and checks the status and Redfish error body.
func (r *resource) expectError(ctx context.Context, req request, want int) []string {
	check := func(_ *resource, got *response) []string { return r.checkError(req, got, want) }
	return probe{always(req), check}.run(ctx, r)
}

func (r *resource) checkError(req request, got *response, want int) []string {
	name := req.method + " " + req.uri
	if got.status != want {
		return violation("%s returned %d, not %d", name, got.status, want)
	}
	out := r.crawl.schemas.errorProblems(got)
	if want == http.StatusMethodNotAllowed && len(allowedMethods(got)) == 0 {
		out = append(out, "no Allow header")
	}
	for i, text := range out {
		out[i] = name + ": " + text
	}
	return out
}
