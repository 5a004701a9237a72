package conformance

import (
	"context"
	"fmt"
	"mime"
)

// A rule returns one message per violation. All but responseRules need a body that is a JSON object.
var (
	responseRules = map[Rule]func(*resource) []string{
		"status":       checkStatus,
		"content-type": checkContentType,
		"json-object":  checkJSONObject,
		"json-keys":    checkJSONKeys,
	}
	bodyRules = map[Rule]func(*resource) []string{
		// schemarules.go
		"schema":       checkSchema,
		"required":     checkRequired,
		"deprecated":   checkDeprecated,
		"empty-string": checkEmptyString,
		"write-only":   checkWriteOnly,
		"copyright":    checkCopyright,
		// linkrules.go
		"odata-id":       checkODataID,
		"uri-pattern":    checkURIPattern,
		"id-segment":     checkIDSegment,
		"count":          checkCount,
		"reference":      checkReference,
		"link-form":      checkLinkForm,
		"link-type":      checkLinkType,
		"action-target":  checkActionTarget,
		"action-members": checkActionMembers,
		// messagerules.go
		"message-id": checkMessageIDs,
		// autoexpand.go
		"auto-expand": checkAutoExpand,
		// headerrules.go
		"odata-version": checkODataVersion,
		"cache-control": checkCacheControl,
		"described-by":  checkDescribedBy,
		"etag":          checkETag,
		"allow":         checkAllow,
	}
	// probeRules send requests of their own, through [probe.run]. They are not applied to further pages of a collection.
	probeRules = map[Rule]func(context.Context, *resource) []string{
		// headerrules.go
		"head":           probeHEAD,
		"not-modified":   probeNotModified,
		"trailing-slash": probeTrailingSlash,
		// methodrules.go
		"unknown-child":  probeUnknownChild,
		"unknown-action": probeUnknownAction,
		"wrong-method":   probeWrongMethod,
	}
)

// check applies all rules that can be applied to r.
func (r *resource) check(ctx context.Context) []Finding {
	var found []Finding
	add := func(rule Rule, details []string) {
		for _, d := range details {
			found = append(found, Finding{URI: r.uri, Rule: rule, Detail: d})
		}
	}
	for rule, check := range responseRules {
		add(rule, check(r))
	}
	if r.body == nil {
		return found
	}
	for rule, check := range bodyRules {
		add(rule, check(r))
	}
	if r.isNextPage() {
		return found
	}
	for rule, probe := range probeRules {
		add(rule, probe(ctx, r))
	}
	return found
}

func checkStatus(r *resource) []string {
	if r.resp.status != 200 {
		return violation("GET returned %d, linked from %s", r.resp.status, r.from)
	}
	return nil
}

func checkContentType(r *resource) []string {
	got := r.resp.header.Get("Content-Type")
	if media, _, err := mime.ParseMediaType(got); err != nil || media != "application/json" {
		return violation("Content-Type is %q", got)
	}
	return nil
}

func checkJSONObject(r *resource) []string {
	if r.resp.status != 200 {
		return nil
	}
	if _, err := decode(r.resp.body); err != nil {
		return violation("%v", err)
	}
	return nil
}

func checkJSONKeys(r *resource) []string { return duplicateKeys(r.resp.body) }

func violation(format string, args ...any) []string { return []string{fmt.Sprintf(format, args...)} }
