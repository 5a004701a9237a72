package e2e

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stmcginnis/gofish"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/apptest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/notify"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// Password is that of every user of a [Product].
const Password = "correct horse"

// Product is the backend and the Redfish service in process, serving the machines of a cluster over TLS.
type Product struct {
	URL     string
	Backend *kubevirt.Backend
	Metrics *prometheus.Registry
	// Calls counts the API calls made for Redfish requests; allCalls includes those of background work.
	Calls, allCalls atomic.Int64
	// Restarts counts how often a restart was asked for.
	Restarts atomic.Int64
	// Log is everything that was logged.
	Log   *Log
	http  *http.Client
	users []auth.Account
	stop  func()
}

// Config of a [Product].
type Config struct {
	Cluster    *rest.Config
	Chassis    []auth.Chassis
	Users      []auth.Account
	Convention kubevirt.Convention
	// Media is how images are imported; loopback sources are allowed in any case.
	Media kubevirt.MediaOptions
	// TakeOverAfter is when marks of the earlier product are taken over; default as the product has it.
	TakeOverAfter time.Duration
	// Wrap is put around the transport to the cluster.
	Wrap func(http.RoundTripper) http.RoundTripper
	// Unready returns before the machines are known.
	Unready bool
	// Namespace keeps sessions, created accounts and the TLS key pair in the cluster; empty keeps sessions in memory, and the
	// pair to this product.
	Namespace string
	// Audiences let identities of the cluster log in, unless it is nil.
	Audiences []string
	// Now is the clock of what is known of callers; default time.Now.
	Now func() time.Time
}

// Start runs a product until the test ends.
func Start(t testing.TB, c Config) *Product {
	t.Helper()
	p := &Product{Log: &Log{}, users: c.Users, http: &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}}
	cluster := rest.CopyConfig(c.Cluster)
	cluster.Wrap(func(next http.RoundTripper) http.RoundTripper { return callCounter{t, next, p} })
	cluster.Wrap(c.Wrap)
	listening, done := make(chan struct{}), make(chan error, 1)
	options := apptest.Options{
		Cluster: cluster, Namespace: c.Namespace, Accounts: c.Users, Now: c.Now, ConfigDir: t.TempDir(),
		Logger:      slog.New(slog.NewJSONHandler(p.Log, nil)),
		EditBackend: c.editBackend,
		EditService: func(o *redfish.Options) { p.attach(o); close(listening) },
	}
	ctx, cancel := context.WithCancel(context.WithoutCancel(t.Context()))
	t.Cleanup(cancel)
	go func() { done <- apptest.Serve(ctx, options, c.Audiences) }()
	select {
	case <-listening:
	case err := <-done:
		t.Fatalf("failed to start the server: %v", err)
	}
	p.stop = sync.OnceFunc(func() {
		p.http.CloseIdleConnections() // shutdown waits 5 s for a connection that never sent a request
		cancel()
		if err := <-done; err != nil {
			t.Errorf("server failed: %v", err)
		}
		for _, entry := range p.Log.Records("failed to load a stored account") {
			t.Error(entry)
		}
	})
	t.Cleanup(p.Stop)
	if !c.Unready {
		poll.Until(t, p.Backend.Ready, patience, 5*time.Millisecond, "the VM cache did not sync")
	}
	return p
}

func (c Config) editBackend(o *kubevirt.Options) {
	o.Exposure, o.Convention, o.Media = auth.NewExposure(c.Chassis), c.Convention, c.Media
	o.Media.Sources.Policy.Loopback = true
	o.TakeOverAfter, o.ShowTimeout, o.LookTimeout = c.TakeOverAfter, showTimeout, lookTimeout
}

// attach exposes the server's components to the test, gives it a fixed identity and allows event receivers on loopback.
func (p *Product) attach(o *redfish.Options) {
	p.URL = "https://127.0.0.1:" + strconv.Itoa(o.Host.Port)
	p.Backend, p.Metrics = o.Backend.(*kubevirt.Backend), o.Metrics.(*prometheus.Registry)
	o.UUID = "5f0c6d42-3b7e-4d29-9d7e-0f5a4a0a3f11"
	o.Host = redfish.Host{Name: "bmc.example.test", Addresses: []string{"192.0.2.1"}, Port: 8443}
	o.Restart = func() { p.Restarts.Add(1) }
	o.Sender, o.RetryInterval = notify.New(imagesource.Policy{Loopback: true}, nil), 50*time.Millisecond
}

// Stop ends the product before the test does.
func (p *Product) Stop() { p.stop() }

// Gofish connects as a user with Basic authentication.
func (p *Product) Gofish(t testing.TB, user auth.UserName) *gofish.APIClient {
	t.Helper()
	client, err := gofish.ConnectContext(t.Context(), gofish.ClientConfig{
		Endpoint: p.URL, Username: string(user), Password: Password, BasicAuth: true, HTTPClient: p.http,
	})
	require.NoError(t, err)
	return client
}

// Client is an HTTP client of the product.
func (p *Product) Client() *http.Client { return p.http }

// Answer is what the product answered.
type Answer struct {
	Status int
	Header http.Header
	Body   map[string]any
	Text   string
}

// Do sends a request as the user; body is sent as JSON unless it is nil.
func (p *Product) Do(t testing.TB, user auth.UserName, method, path string, body any) Answer {
	t.Helper()
	a, err := p.try(t.Context(), user, method, path, body)
	require.NoError(t, err)
	return a
}

// try returns an error when there is no answer.
func (p *Product) try(ctx context.Context, user auth.UserName, method, path string, body any) (Answer, error) {
	credentials := &http.Request{Header: http.Header{}}
	credentials.SetBasicAuth(string(user), Password)
	return p.exchange(ctx, credentials.Header, method+" "+path, body)
}

// Send sends a request with these headers and no others, and body as JSON unless it is nil.
func (p *Product) Send(t testing.TB, header http.Header, what string, body any) Answer {
	t.Helper()
	a, err := p.exchange(t.Context(), header, what, body)
	require.NoError(t, err)
	return a
}

// exchange does what is a method and a path.
func (p *Product) exchange(ctx context.Context, header http.Header, what string, body any) (Answer, error) {
	var content io.Reader
	if body != nil {
		text, err := json.Marshal(body)
		if err != nil {
			return Answer{}, err //nolint:wrapcheck // the test's own value
		}
		content = bytes.NewReader(text)
	}
	method, path, _ := strings.Cut(what, " ")
	r, err := http.NewRequestWithContext(ctx, method, p.URL+path, content)
	if err != nil {
		return Answer{}, err //nolint:wrapcheck // likewise
	}
	maps.Copy(r.Header, header)
	if body != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	response, err := p.http.Do(r)
	if err != nil {
		return Answer{}, err //nolint:wrapcheck // it says all
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	a := Answer{Status: response.StatusCode, Header: response.Header, Text: string(text)}
	if err == nil && len(text) > 0 && response.Header.Get("Content-Type") == "application/json" {
		err = json.Unmarshal(text, &a.Body)
	}
	return a, err //nolint:wrapcheck // it says all
}

// Get reads a resource that must be there.
func (p *Product) Get(t testing.TB, user auth.UserName, path string) map[string]any {
	t.Helper()
	a := p.Do(t, user, http.MethodGet, path, nil)
	require.Equal(t, http.StatusOK, a.Status, "GET %s: %s", path, a.Text)
	return a.Body
}

// Power is the PowerState of a system.
func (p *Product) Power(t testing.TB, user auth.UserName, id string) string {
	t.Helper()
	state, _ := p.Get(t, user, "/redfish/v1/Systems/"+id)["PowerState"].(string)
	return state
}

// Reset posts ComputerSystem.Reset.
func (p *Product) Reset(t testing.TB, user auth.UserName, id, how string) Answer {
	t.Helper()
	began := time.Now()
	answer := p.Do(t, user, http.MethodPost, "/redfish/v1/Systems/"+id+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": how})
	require.Less(t, time.Since(began), requestDeadline, "%s of %s: the answer waits for an effect that never shows", how, id)
	return answer
}

const (
	// patience is for what takes a second or two when nothing else runs.
	patience = 3 * time.Minute
	// showTimeout is how long an answer waits for its effect to show: long, so that an answer which has seen it and one
	// that never will can be told apart on a slow machine: the latter runs into requestDeadline.
	// kubevirt/deadline_test.go checks the defaults of this timeout and the next.
	showTimeout = time.Minute
	// lookTimeout is how long an insertion waits for what its source says: what follows depends on that.
	lookTimeout = 10 * time.Second
)

// WaitPower waits until the machine shows the power state.
func (p *Product) WaitPower(t testing.TB, user auth.UserName, id, state string) {
	t.Helper()
	poll.Until(t, func() bool { return p.Power(t, user, id) == state }, patience, 10*time.Millisecond, "%s does not become %s", id, state)
}
