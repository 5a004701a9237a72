package redfish_test

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/url"
	"path"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// randomly makes requests out of the parts of right ones.
type randomly struct {
	*rand.Rand
	operations []redfish.Operation
	targets    []target
	// made are the ids of what requests have made, by their collection; tokens are those of sessions.
	made   map[string][]string
	tokens []string
}

func pick[T any](r *rand.Rand, from []T) T { return from[r.IntN(len(from))] }

// secret is in headers, queries and bodies, and nowhere else.
const secret = "hunter2-never-shown"

// request is one for the operation, which may have become one for another by chance.
func (g *randomly) request() (*http.Request, redfish.Operation) {
	op := pick(g.Rand, g.operations)
	uri, _ := pick(g.Rand, g.targets).uriOf(op.Path)
	uri = strings.ReplaceAll(uri, "{SessionId}", pick(g.Rand, append(g.made[sessions], "gone")))
	uri = strings.ReplaceAll(uri, "{EventDestinationId}", pick(g.Rand, append(g.made[subscriptions], "gone")))
	method := op.Method
	if g.IntN(4) == 0 {
		method = pick(g.Rand, []string{"GET", "HEAD", "POST", "PATCH", "PUT", "DELETE", "OPTIONS", "BREW", "TRACE"})
	}
	if g.IntN(8) == 0 {
		uri = g.mangled(uri)
	}
	r := request(method, "/", pick(g.Rand, []string{"admin", "admin", "admin", "operator", "operator", "reader", "nobody", "norole", "unknown", ""}), g.body(uri))
	r.URL = &url.URL{Path: uri}
	if method == http.MethodGet || g.IntN(8) == 0 { // all else takes none
		r.URL.RawQuery = g.query()
	}
	if strings.HasSuffix(uri, "/SSE") {
		r.Header.Set("Accept", "text/event-stream")
	}
	headers := map[string][]string{
		"X-Auth-Token": append(g.tokens, secret, "", "é"), "If-Match": {"*", `"x"`, secret}, "If-None-Match": {"*", "W/", `"`}, "Accept": {"*/*", "text/html", ";q=", "application/json"},
		"Accept-Encoding": {"gzip", "gzip;q=0", ","}, "Content-Type": {"application/json", "text/plain", "application/json; charset=\""}, "Odata-Version": {"4.0", "4.1"},
		"Authorization": {"Basic " + secret, "Bearer " + secret, "Basic", "Digest x"}, "X-Forwarded-For": {secret, "::"}, "X-Request-Id": {"a", strings.Repeat("x", 999)},
	}
	for _, name := range slices.Sorted(maps.Keys(headers)) { // in one order, as all that is chosen by chance
		if g.IntN(16) == 0 {
			r.Header.Set(name, pick(g.Rand, headers[name]))
		}
	}
	return r, op
}

// mangled is a text with something in it that is not right.
func (g *randomly) mangled(text string) string {
	at := g.IntN(len(text) + 1)
	return text[:at] + pick(g.Rand, []string{"/", "//", "..", "\x00", "%2f", "é", "#", "{", strings.Repeat("a", 2000), "/Actions/", " ", `"`, "'", ")", ",", "\xff"}) + text[at:]
}

// query asks for anything that a query can ask for, rightly or not.
func (g *randomly) query() string {
	if g.IntN(2) == 0 {
		return ""
	}
	number := func() string {
		return pick(g.Rand, []string{"0", "1", "2", "7", "-1", "99999999999999999999", "1.5", "", "x", "0x1"})
	}
	parameters := make([]string, 1+g.IntN(2))
	for i := range parameters {
		parameters[i] = pick(g.Rand, []func() string{
			func() string { return "$filter=" + g.condition(4) },
			func() string {
				return "$expand=" + pick(g.Rand, []string{"*", ".", "~", "**", "", "Members"}) + pick(g.Rand, []string{"", "($levels=1)", "($levels=2)", "($levels=" + number() + ")"})
			},
			func() string {
				return "$select=" + g.property() + pick(g.Rand, []string{"", ",", ",Name", ", Id/x", "/", "*"})
			},
			func() string { return "$top=" + number() },
			func() string { return "$skip=" + number() },
			func() string { return "only" + pick(g.Rand, []string{"", "=", "=x"}) },
			func() string { return pick(g.Rand, []string{"$x", "excerpt", "a=" + secret, "%zz", "=", "$filter"}) },
		})()
	}
	text := strings.Join(parameters, "&")
	if g.IntN(8) == 0 {
		text = g.mangled(text)
	}
	return text
}

func (g *randomly) property() string {
	return pick(g.Rand, []string{"Name", "Id", "PowerState", "Status/Health", "MemorySummary/TotalSystemMemoryGiB", "@odata.id", "Boot/BootOrder", "Members", "Members/Id", "Links", "a/b/c/d/e/f/g/h/i", "1", ""})
}

// condition is one of $filter, of some depth.
func (g *randomly) condition(depth int) string {
	if depth > 0 {
		switch g.IntN(5) {
		case 0:
			return "not " + g.condition(depth-1)
		case 1:
			return "(" + g.condition(depth-1) + ")"
		case 2:
			return g.condition(depth-1) + pick(g.Rand, []string{" and ", " or ", " ", "and"}) + g.condition(depth-1)
		}
	}
	return g.property() + " " + pick(g.Rand, []string{"eq", "ne", "gt", "ge", "lt", "le", "in", ""}) + " " +
		pick(g.Rand, []string{"'x'", "'a''b'", "'", "1", "-1e999", "null", "true", "{}", `"x"`, "OK", "'" + secret + "'"})
}

// fitting are bodies for the ends of URIs.
var fitting = map[string][]string{
	"CertificateService.GenerateCSR": {
		`{"CertificateCollection":{"@odata.id":"` + manager + `cp1.node-0/NetworkProtocol/HTTPS/Certificates"},"CommonName":"bmc.example.test","AlternativeNames":["a.example.test","192.0.2.1"]}`,
		`{"CertificateCollection":"` + manager + `cp1.node-0/NetworkProtocol/HTTPS/Certificates","CommonName":"x","ChallengePassword":"` + secret + `"}`,
	},
	"CertificateService.ReplaceCertificate": {
		`{"CertificateUri":{"@odata.id":"` + manager + `cp1.node-0/NetworkProtocol/HTTPS/Certificates/1"},"CertificateType":"PEM","CertificateString":"-----BEGIN CERTIFICATE-----\n` + secret + `\n-----END CERTIFICATE-----\n"}`,
	},
	"Subscriptions": {
		`{"Destination":"https://events.example.test/?token=` + secret + `","Protocol":"Redfish","Context":"` + secret + `","HttpHeaders":[{"Authorization":"` + secret + `"}]}`,
		`{"Destination":"https://refuses.example.test/","Protocol":"Redfish","DeliveryRetryPolicy":"TerminateAfterRetries","Severities":["OK"],"OriginResources":[{"@odata.id":"` + node0 + `"}],"SubordinateResources":true}`,
	},
	"EventService.SubmitTestEvent": {`{"MessageId":"A.1.0.B","Message":"` + secret + `","MessageArgs":["a"],"EventTimestamp":"2026-03-01T12:00:00Z"}`},
	"Sessions":                     {credentials("operator", password), credentials("reader", password), credentials("admin", secret)},
	"Accounts":                     {`{"UserName":"somebody","Password":"` + secret + `","RoleId":"ReadOnly"}`, `{"UserName":"somebody","Password":"` + secret + `","RoleId":"Operator","Oem":{"KubeVirt":{"Chassis":["cp1"]}}}`},
	"somebody":                     {`{"RoleId":"Operator"}`, `{"Enabled":false}`, `{"PasswordChangeRequired":true}`, `{"Locked":false}`, `{"Oem":{"KubeVirt":{"Chassis":["*"]}}}`},
	"SessionService":               {`{"SessionTimeout":60}`, `{"SessionTimeout":1e999}`},
	"Manager.Reset":                {`{"ResetType":"GracefulRestart"}`},
	"VirtualMedia.InsertMedia":     {`{"Image":"http://img.example.test/a.iso?token=` + secret + `"}`, `{"Image":"http://img.example.test/a.iso","UserName":"me","Password":"` + secret + `"}`},
	"VirtualMedia.EjectMedia":      {"", "{}"},
	"Cd":                           {`{"Image":null,"Inserted":true}`, `{"Image":"http://img.example.test/a.iso?` + secret + `"}`},
	"ComputerSystem.Reset":         {on},
	"cp1.node-0":                   {bootBody(`"BootSourceOverrideTarget":"Cd"`), bootBody(`"BootOrder":[{}]`)},
	"Settings":                     {`{"Attributes":{"BootMode":"UEFI"}}`},
	"SecureBoot":                   {`{"SecureBootEnable":false}`},
	"Boot7B1B":                     {`{"BootOptionEnabled":true}`},
}

func (g *randomly) body(uri string) string {
	bodies := fitting[path.Base(strings.TrimSuffix(uri, "/Members"))]
	if strings.HasPrefix(uri, subscriptions+"/") && bodies == nil {
		bodies = []string{`{"Context":"` + secret + `"}`, `{"DeliveryRetryPolicy":"RetryForever"}`}
	}
	if len(bodies) == 0 || g.IntN(4) == 0 {
		return pick(g.Rand, []string{
			"", "", "{}", "null", "[]", "{", "\xff", `{"Password":"` + secret + `"}`, `{"a":1,"a":2}`, strings.Repeat("[", 500), `{"` + strings.Repeat("x", 5000) + `":1}`,
			`{"ResetType":{"a":[[]]}}`, `{"x":"` + strings.Repeat("y", 200_000) + `"}`,
		})
	}
	body := pick(g.Rand, bodies)
	switch g.IntN(6) {
	case 0:
		return g.mangled(body)
	case 1: // another value, or another name
		return strings.Replace(body, pick(g.Rand, []string{`"`, ":", "e", "}", "true", "["}), pick(g.Rand, []string{`null`, "1", `"`, "{", "[", ""}), 1+g.IntN(3))
	}
	return body
}

// learn remembers what a request has made.
func (g *randomly) learn(header http.Header) {
	if collection, id := path.Split(header.Get("Location")); id != "" {
		collection = strings.TrimSuffix(collection, "/")
		g.made[collection] = append(g.made[collection], id)
		g.made[collection] = g.made[collection][max(0, len(g.made[collection])-3):]
	}
	if token := header.Get("X-Auth-Token"); token != "" {
		g.tokens = append(g.tokens[max(0, len(g.tokens)-3):], token)
	}
}

// watchful is a log that fails as soon as something is in it that is not to be there.
type watchful struct{ t *testing.T }

func (w watchful) Write(line []byte) (int, error) {
	for _, wrong := range []string{secret, "panic", password} {
		if bytes.Contains(line, []byte(wrong)) {
			w.t.Errorf("logged: %s", line)
		}
	}
	return len(line), nil
}

// sometimes is a sender that delivers nothing, and fails at some destinations.
type sometimes struct{}

func (sometimes) Check(text string) error { return new(receivers).Check(text) }

func (sometimes) Send(_ context.Context, d redfish.Delivery) error {
	if strings.Contains(d.URL, "refuses") {
		return errors.New("refused")
	}
	return nil
}

// inUse is the memory in use, in bytes.
func inUse() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

// Ten thousand requests, right and wrong, reach all that there is: the service fails on none of them, logs nothing that is
// secret, and has nothing left of them when they are over.
func TestRandomRequests(t *testing.T) {
	tier.Full(t, "10,000 requests")
	f := odd()
	opts := options(f)
	opts.Logger, opts.Sender, opts.RetryInterval = slog.New(slog.NewJSONHandler(watchful{t}, nil)), sometimes{}, 10*time.Millisecond
	s := redfish.New(opts)
	const seed, requests = 20260302, 10_000
	g := &randomly{Rand: rand.New(rand.NewPCG(seed, 0)), operations: redfish.Operations(), targets: targets(), made: map[string][]string{}}
	slices.SortFunc(g.operations, func(a, b redfish.Operation) int {
		return cmp.Compare(a.Path+" "+a.Method, b.Path+" "+b.Method)
	})
	running := runtime.NumGoroutine()
	ctx, end := context.WithCancel(t.Context())
	over := make(chan struct{})
	go func() { s.Run(ctx); close(over) }()
	statuses, done := map[int]int{}, map[string]bool{}
	var half int64
	for i := range requests {
		r, op := g.request()
		if strings.HasSuffix(r.URL.Path, "/EventService/SSE") { // a stream lasts until its client leaves
			ctx, leave := context.WithTimeout(t.Context(), 10*time.Millisecond)
			defer leave()
			r = r.WithContext(ctx)
		}
		as := fmt.Sprintf("request %d of seed %d: %s %s", i, seed, r.Method, r.URL)
		resp := serve(s, r)
		g.learn(resp.Header())
		statuses[resp.Code]++
		full := resp.Code == http.StatusServiceUnavailable && strings.Contains(resp.Body.String(), "EventSubscriptionLimitExceeded")
		left := resp.Code == http.StatusServiceUnavailable && r.Context().Err() != nil // before it was known who asks
		require.True(t, resp.Code < 500 || resp.Code == http.StatusNotImplemented || full || left, "%s answers %d", as, resp.Code)
		require.NotContains(t, resp.Header(), "Set-Cookie", as)
		done[op.Method+" "+op.Path] = done[op.Method+" "+op.Path] || resp.Code < 300 && r.Method == op.Method
		for _, m := range f.machines {
			m.resets, m.changes, m.media = nil, nil, nil // what the platform has of it
		}
		f.happens("cp1.node-0", redfish.Occurrence{Boot: true})
		if i == requests/2 {
			half = inUse()
		}
	}
	require.Less(t, inUse(), half+8<<20, "memory")
	end()
	<-over
	poll.Until(t, func() bool { return runtime.NumGoroutine() <= running+1 }, patience, time.Millisecond, "but for the one that looks")
	var never []string
	for _, op := range g.operations {
		rare := strings.HasSuffix(op.Path, "ReplaceCertificate") || // needs an authority: TestACertificateIsReplaced
			strings.HasPrefix(op.Path, manager) && strings.Contains(op.Path, "{LogEntryId}")
		if !done[op.Method+" "+op.Path] && !rare {
			never = append(never, op.Method+" "+op.Path)
		}
	}
	require.Empty(t, never)
	t.Log(statuses)
}
