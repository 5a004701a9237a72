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
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// requestGenerator builds random requests from parts of valid ones.
type requestGenerator struct {
	*rand.Rand
	operations []redfish.Operation
	targets    []target
	// created holds recently created IDs by collection.
	created map[string][]string
	tokens  []string
}

func pick[T any](r *rand.Rand, from []T) T { return from[r.IntN(len(from))] }

// secret is sent in headers, queries and bodies, and must never be logged.
const secret = "hunter2-never-shown"

// request returns a possibly corrupted request and the operation it is based on.
func (g *requestGenerator) request() (*http.Request, redfish.Operation) {
	op := pick(g.Rand, g.operations)
	uri, _ := pick(g.Rand, g.targets).expandURI(op.Path)
	uri = strings.ReplaceAll(uri, "{SessionId}", pick(g.Rand, append(g.created[sessions], "gone")))
	uri = strings.ReplaceAll(uri, "{EventDestinationId}", pick(g.Rand, append(g.created[subscriptions], "gone")))
	if op.Method == http.MethodPatch && strings.HasSuffix(op.Path, "{ChassisId}") {
		uri += ".node-0" // only the chassis of a VM is writable
	}
	method := op.Method
	if g.IntN(4) == 0 {
		method = pick(g.Rand, []string{"GET", "HEAD", "POST", "PATCH", "PUT", "DELETE", "OPTIONS", "BREW", "TRACE"})
	}
	if g.IntN(8) == 0 {
		uri = g.corrupt(uri)
	}
	r := request(method, "/", pick(g.Rand, []string{"admin", "admin", "admin", "operator", "operator", "reader", "nobody", "norole", "unknown", ""}), g.body(uri))
	r.URL = &url.URL{Path: uri}
	if method == http.MethodGet || g.IntN(8) == 0 { // other methods reject queries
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
	for _, name := range slices.Sorted(maps.Keys(headers)) { // sorted, for reproducibility
		if g.IntN(16) == 0 {
			r.Header.Set(name, pick(g.Rand, headers[name]))
		}
	}
	return r, op
}

// corrupt inserts junk at a random position.
func (g *requestGenerator) corrupt(text string) string {
	at := g.IntN(len(text) + 1)
	return text[:at] + pick(g.Rand, []string{"/", "//", "..", "\x00", "%2f", "é", "#", "{", strings.Repeat("a", 2000), "/Actions/", " ", `"`, "'", ")", ",", "\xff"}) + text[at:]
}

// query returns a valid or invalid query string.
func (g *requestGenerator) query() string {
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
		text = g.corrupt(text)
	}
	return text
}

func (g *requestGenerator) property() string {
	return pick(g.Rand, []string{"Name", "Id", "PowerState", "Status/Health", "MemorySummary/TotalSystemMemoryGiB", "@odata.id", "Boot/BootOrder", "Members", "Members/Id", "Links", "a/b/c/d/e/f/g/h/i", "1", ""})
}

// condition returns a $filter expression.
func (g *requestGenerator) condition(depth int) string {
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

// validBodies is keyed by the last URI segment.
var validBodies = map[string][]string{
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
	"KubeVirt.BootImage":           {`{"Image":"http://img.example.test/a.iso?token=` + secret + `"}`, `{"Image":"upload:a.iso",` + uploadFields + `}`},
	"VirtualMedia.EjectMedia":      {"", "{}"},
	"Cd":                           {`{"Image":null,"Inserted":true}`, `{"Image":"http://img.example.test/a.iso?` + secret + `"}`},
	"ComputerSystem.Reset":         {resetOn},
	"cp1.node-0":                   {bootBody(`"BootSourceOverrideTarget":"Cd"`), bootBody(`"BootOrder":[{}]`), `{"AssetTag":"a"}`},
	"cp2.node-0":                   {`{"AssetTag":"a"}`, `{"IndicatorLED":"Lit"}`},
	"Settings":                     {`{"Attributes":{"BootMode":"UEFI"}}`},
	"SecureBoot":                   {`{"SecureBootEnable":false}`},
	"Boot7B1B":                     {`{"BootOptionEnabled":true}`},
}

func (g *requestGenerator) body(uri string) string {
	bodies := validBodies[path.Base(strings.TrimSuffix(uri, "/Members"))]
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
		return g.corrupt(body)
	case 1: // another value, or another name
		return strings.Replace(body, pick(g.Rand, []string{`"`, ":", "e", "}", "true", "["}), pick(g.Rand, []string{`null`, "1", `"`, "{", "[", ""}), 1+g.IntN(3))
	}
	return body
}

// observe records created resources and session tokens.
func (g *requestGenerator) observe(header http.Header) {
	if collection, id := path.Split(header.Get("Location")); id != "" {
		collection = strings.TrimSuffix(collection, "/")
		g.created[collection] = append(g.created[collection], id)
		g.created[collection] = g.created[collection][max(0, len(g.created[collection])-3):]
	}
	if token := header.Get("X-Auth-Token"); token != "" {
		g.tokens = append(g.tokens[max(0, len(g.tokens)-3):], token)
	}
}

// leakDetector is a log writer that fails the test on a secret or panic.
type leakDetector struct{ t *testing.T }

func (w leakDetector) Write(line []byte) (int, error) {
	for _, forbidden := range []string{secret, "panic", password} {
		if bytes.Contains(line, []byte(forbidden)) {
			w.t.Errorf("logged: %s", line)
		}
	}
	return len(line), nil
}

// flakySender discards deliveries and fails for some destinations.
type flakySender struct{}

func (flakySender) Check(text string) error { return new(fakeSender).Check(text) }

func (flakySender) Send(_ context.Context, d redfish.Delivery) error {
	if strings.Contains(d.URL, "refuses") {
		return errors.New("refused")
	}
	return nil
}

func heapAlloc() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

// Valid and invalid requests cover every operation without a 500, a logged secret or a memory or goroutine leak.
func TestRandomRequests(t *testing.T) {
	tier.Full(t, "30,000 requests")
	f := newBackend()
	opts := options(f) // outside the bubble, because it shares key pairs and hashes between tests
	// With a fake clock, the machine's speed does not decide when streams end and failing subscriptions are deleted.
	// synctest also fails the test if a goroutine is left.
	synctest.Test(t, func(t *testing.T) { sendRandomRequests(t, f, opts) })
}

func sendRandomRequests(t *testing.T, f *fakeBackend, opts redfish.Options) {
	configureAuth(&opts)
	opts.Logger = slog.New(slog.NewJSONHandler(leakDetector{t}, nil))
	opts.Sender = flakySender{}
	opts.RetryInterval = 10 * time.Millisecond
	s := redfish.New(opts)
	const seed, requests = 20260302, 30_000
	g := &requestGenerator{Rand: rand.New(rand.NewPCG(seed, 0)), operations: redfish.Operations(), targets: targets(), created: map[string][]string{}}
	slices.SortFunc(g.operations, func(a, b redfish.Operation) int {
		return cmp.Compare(a.Path+" "+a.Method, b.Path+" "+b.Method)
	})
	ctx, stop := context.WithCancel(t.Context())
	stopped := make(chan struct{})
	go func() { s.Run(ctx); close(stopped) }()
	statuses, done := map[int]int{}, map[string]bool{}
	var half int64
	for i := range requests {
		r, op := g.request()
		if strings.Contains(r.URL.Path, "/SSE") { // a stream lasts until its client leaves
			ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
			defer cancel()
			r = r.WithContext(ctx)
		}
		label := fmt.Sprintf("request %d of seed %d: %s %s", i, seed, r.Method, r.URL)
		resp := serve(s, r)
		g.observe(resp.Header())
		statuses[resp.Code]++
		full := resp.Code == http.StatusServiceUnavailable && strings.Contains(resp.Body.String(), "EventSubscriptionLimitExceeded")
		require.True(t, resp.Code < 500 || resp.Code == http.StatusNotImplemented || full, "%s returned %d", label, resp.Code)
		require.NotContains(t, resp.Header(), "Set-Cookie", label)
		done[op.Method+" "+op.Path] = done[op.Method+" "+op.Path] || resp.Code < 300 && r.Method == op.Method
		for _, m := range f.machines {
			m.resets, m.changes, m.media = nil, nil, nil // do not count the fake's memory
		}
		f.emit("cp1.node-0", redfish.VMEvent{Boot: true})
		if i == requests/2 {
			half = heapAlloc()
		}
	}
	require.Less(t, heapAlloc(), half+8<<20, "memory")
	stop()
	<-stopped
	var uncovered []string
	for _, op := range g.operations {
		rare := strings.HasSuffix(op.Path, "ReplaceCertificate") || // needs a CA: TestGenerateCSRAndReplaceCertificate
			strings.Contains(op.Path, "/Oem/KubeVirt/") || // WebSockets: TestConsoleHandshakeIsAuthorized
			strings.HasPrefix(op.Path, manager) && strings.Contains(op.Path, "{LogEntryId}")
		if !done[op.Method+" "+op.Path] && !rare {
			uncovered = append(uncovered, op.Method+" "+op.Path)
		}
	}
	require.Empty(t, uncovered)
	t.Log(statuses)
}
