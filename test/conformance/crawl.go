package conformance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// Options configures [Crawl].
type Options struct {
	Schemas *Schemas // required
	// Limit ends a crawl with an error when a service links more resources than this; 0 means 10,000.
	Limit int
}

// Rule names a check in rules.go.
type Rule string

// Finding is one violation of a rule.
type Finding struct {
	URI    string
	Rule   Rule
	Detail string
}

func (f Finding) String() string { return fmt.Sprintf("%s: %s: %s", f.URI, f.Rule, f.Detail) }

// Report is the outcome of a crawl.
type Report struct {
	// Types maps each URI that returned a JSON object to its @odata.type.
	Types map[string]string
	// Findings are sorted by URI, rule and detail.
	Findings []Finding
}

// String returns one line per finding.
func (r *Report) String() string {
	var b strings.Builder
	for _, f := range r.Findings {
		b.WriteString(f.String() + "\n")
	}
	return b.String()
}

// neededDeprecated matches the deprecated properties that a service must keep, as "type path". Installers need the
// first two, and the schema itself still requires the third.
var neededDeprecated = regexp.MustCompile(`^(#Manager\.\S+ /VirtualMedia|#(ComputerSystem|Chassis)\.\S+ /IndicatorLED|#MessageRegistry\.\S+ /Messages/\w+/Severity)$`)

// Unexpected is like String, but omits deprecated properties that clients need.
func (r *Report) Unexpected() string {
	rest := Report{Findings: slices.DeleteFunc(slices.Clone(r.Findings), func(f Finding) bool {
		return f.Rule == "deprecated" && neededDeprecated.MatchString(r.Types[f.URI]+" "+f.Detail)
	})}
	return rest.String()
}

// resource is a linked URI and its GET response.
type resource struct {
	uri    string // as linked, without fragment and trailing slash
	from   string // the first resource that links here
	member bool   // linked from Members of a collection
	resp   *response
	body   map[string]any // nil unless the response is a JSON object
	typ    odataType
	entry  *Entry // nil when the manifest does not know the type
	links  []link
	crawl  *crawl
	// referrers are all resources that link here.
	referrers []*resource
}

// theStart is the origin of the resource at which a crawl begins.
const theStart = "the start"

// path returns the URI without its query.
func (r *resource) path() string {
	path, _, _ := strings.Cut(r.uri, "?")
	return path
}

// isNextPage reports whether r is a later page of a collection.
func (r *resource) isNextPage() bool { return r.path() != r.uri }

type crawl struct {
	client  Client
	schemas *Schemas
	found   map[string]*resource
}

// Crawl reads each resource reachable from start and applies every rule. Violations go into the report; an error means
// that the crawl could not finish. Resources may change or be removed meanwhile: that is no violation.
func Crawl(ctx context.Context, client Client, start string, opts Options) (*Report, error) {
	if opts.Schemas == nil {
		return nil, errors.New("crawl: no schemas")
	}
	c := &crawl{client: client, schemas: opts.Schemas, found: map[string]*resource{}}
	if err := c.collect(ctx, start, cmp.Or(opts.Limit, 10_000)); err != nil {
		return nil, fmt.Errorf("crawl: %w", err)
	}
	report := &Report{Types: map[string]string{}}
	for uri, r := range c.found {
		if r.body != nil {
			report.Types[uri], _ = r.body["@odata.type"].(string)
		}
		report.Findings = append(report.Findings, r.check(ctx)...)
	}
	slices.SortFunc(report.Findings, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.URI, b.URI), cmp.Compare(a.Rule, b.Rule), cmp.Compare(a.Detail, b.Detail))
	})
	return report, ctx.Err()
}

// collect reads everything that is linked, before any rule can disturb the service.
func (c *crawl) collect(ctx context.Context, start string, limit int) error {
	c.found[canonical(start)] = &resource{uri: canonical(start), from: theStart, crawl: c}
	for queue := slices.Collect(maps.Values(c.found)); len(queue) > 0; queue = queue[1:] {
		r := queue[0]
		wasMissing := r.resp != nil
		if wasMissing && !r.isStillLinked(ctx) {
			delete(c.found, r.uri) // a resource that is read later and links to it adds it again
			continue
		}
		if err := c.read(ctx, r); err != nil {
			return err
		}
		if r.isMissing() && !wasMissing {
			queue = append(queue, r) // it may have been removed since its link was read
		}
		queue = append(queue, c.follow(r)...)
		if len(c.found) > limit {
			return fmt.Errorf("more than %d resources", limit)
		}
	}
	return nil
}

// follow records r's links and returns the resources that are new.
func (c *crawl) follow(r *resource) []*resource {
	var added []*resource
	for _, l := range r.links {
		uri := canonical(l.uri)
		target := c.found[uri]
		if target == nil {
			target = &resource{uri: uri, from: r.uri, crawl: c}
			c.found[uri] = target
			added = append(added, target)
		}
		target.member = target.member || l.member
		target.referrers = append(target.referrers, r)
	}
	return added
}

func (c *crawl) read(ctx context.Context, r *resource) error {
	var err error
	if r.resp, err = c.client.do(ctx, request{method: "GET", uri: r.uri}); err != nil {
		return err
	}
	if r.body, err = decode(r.resp.body); err != nil || r.resp.status != 200 {
		r.body = nil // a finding of the rules, not a failure of the crawl
		return nil   //nolint:nilerr // likewise
	}
	text, _ := r.body["@odata.type"].(string)
	r.typ, _ = parseType(text)
	if e, ok := c.schemas.manifest[r.typ.name]; ok {
		r.entry = &e
	}
	r.links = findLinks(r)
	return nil
}
