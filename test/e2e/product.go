package e2e

import (
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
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
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/serve"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/notify"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// Password is the password of every test user.
const Password = "correct horse"

// Product is the server, running in the test process with its production wiring.
type Product struct {
	URL     string
	Backend *kubevirt.Backend
	Metrics *prometheus.Registry
	// Calls counts the API calls made for Redfish requests; allCalls includes those of background work.
	Calls, allCalls atomic.Int64
	// Restarts counts Manager.Reset requests. The server does not actually restart.
	Restarts atomic.Int64
	Log      *harness.Log
	http     *http.Client
	users    []auth.Account
	stop     func()
}

// Config configures a [Product].
type Config struct {
	Cluster    *rest.Config
	Chassis    []auth.Chassis
	Users      []auth.Account
	Convention kubevirt.Convention
	// Media configures imports. Loopback sources are always allowed.
	Media kubevirt.MediaOptions
	// TakeOverAfter is the delay before legacy state is adopted; 0 means the production default.
	TakeOverAfter time.Duration
	// Wrap wraps the transport to the API server.
	Wrap func(http.RoundTripper) http.RoundTripper
	// Unready makes Start return before the VM cache has synced.
	Unready bool
	// Namespace stores sessions, created accounts and the TLS key pair. If empty, replicas share nothing.
	Namespace string
	// Audiences, if not nil, enables login with Kubernetes tokens.
	Audiences []string
	// Consoles is off by default.
	Consoles redfish.ConsoleOptions
	// Now is the clock for authentication; default time.Now.
	Now func() time.Time
}

// Start runs a server until the test ends.
func Start(t testing.TB, c Config) *Product {
	t.Helper()
	p := &Product{Log: &harness.Log{}, users: c.Users, http: &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}}
	cluster := rest.CopyConfig(c.Cluster)
	cluster.Wrap(func(next http.RoundTripper) http.RoundTripper { return callCounter{t, next, p} })
	cluster.Wrap(c.Wrap)
	listening, done := make(chan struct{}), make(chan error, 1)
	options := serve.Embedded{
		Cluster: cluster, Namespace: c.Namespace, Accounts: c.Users, Now: c.Now, ConfigDir: t.TempDir(),
		Logger:      slog.New(slog.NewJSONHandler(p.Log, nil)),
		EditBackend: c.editBackend,
		EditService: func(o *redfish.Options) { o.Consoles = c.Consoles; p.attach(o); close(listening) },
	}
	ctx, cancel := context.WithCancel(context.WithoutCancel(t.Context()))
	t.Cleanup(cancel)
	go func() { done <- serveInProcess(ctx, options, c.Audiences) }()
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
		harness.Eventually(t, p.Backend.Ready, "the VM cache did not sync")
	}
	return p
}

func (c Config) editBackend(o *kubevirt.Options) {
	o.Exposure, o.Convention, o.Media = auth.NewExposure(c.Chassis), c.Convention, c.Media
	o.Media.Sources.Policy.Loopback = true
	o.TakeOverAfter, o.ShowTimeout, o.LookTimeout = c.TakeOverAfter, cacheWaitTimeout, urlProbeTimeout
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

// Stop shuts the server down before the test ends.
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

// Client returns an HTTP client that accepts the server's certificate.
func (p *Product) Client() *http.Client { return p.http }

// Do sends a request as the user; body is sent as JSON unless it is nil.
func (p *Product) Do(t testing.TB, user auth.UserName, method, path string, body any) Response {
	t.Helper()
	return p.Send(t, BasicHeader(user), method+" "+path, body)
}

// BasicHeader returns the header that authenticates a test user.
func BasicHeader(user auth.UserName) http.Header {
	return harness.Basic(string(user), Password)
}

// Send sends a request such as "GET /redfish/v1/" with the given headers. A non-nil body is sent as JSON.
func (p *Product) Send(t testing.TB, header http.Header, request string, body any) Response {
	t.Helper()
	a, err := Client{URL: p.URL, HTTP: p.http}.Send(t.Context(), header, request, body)
	require.NoError(t, err)
	return a
}

// with returns a client that sends the headers.
func (p *Product) with(header http.Header) harness.Client {
	return harness.Client{URL: p.URL, Header: header, HTTP: p.http}
}

// Get reads a resource and requires status 200.
func (p *Product) Get(t testing.TB, user auth.UserName, path string) map[string]any {
	t.Helper()
	a := p.Do(t, user, http.MethodGet, path, nil)
	require.Equal(t, http.StatusOK, a.Status, "GET %s: %s", path, a.Text)
	return a.Body
}

// ShuttingDown is what [Product.Power] returns for a system that is On and has the condition of a shutdown.
const ShuttingDown = "ShuttingDown"

// Power returns the PowerState of a system, or [ShuttingDown].
func (p *Product) Power(t testing.TB, user auth.UserName, id string) string {
	t.Helper()
	return powerOf(p.Get(t, user, "/redfish/v1/Systems/"+id))
}

func powerOf(system map[string]any) string {
	state, _ := system["PowerState"].(string)
	if state == "On" && strings.Contains(fmt.Sprint(system["Status"]), "The guest is shutting down.") {
		return ShuttingDown
	}
	return state
}

// Reset posts ComputerSystem.Reset.
func (p *Product) Reset(t testing.TB, user auth.UserName, id, resetType string) Response {
	t.Helper()
	start := time.Now()
	resp := p.Do(t, user, http.MethodPost, "/redfish/v1/Systems/"+id+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": resetType})
	require.Less(t, time.Since(start), requestDeadline, "%s of %s: the response timed out waiting for the cache", resetType, id)
	return resp
}

const (
	// cacheWaitTimeout bounds a response's wait for the cache to reflect its write. It is long so that a wait that can
	// never succeed hits requestDeadline and fails the test. Package kubevirt tests the defaults of both timeouts.
	cacheWaitTimeout = time.Minute
	// urlProbeTimeout is long because tests depend on the result of probing the image URL.
	urlProbeTimeout = 10 * time.Second
)

// WaitPower waits until the system reports the power state.
func (p *Product) WaitPower(t testing.TB, user auth.UserName, id, state string) {
	t.Helper()
	harness.Eventually(t, func() bool { return p.Power(t, user, id) == state }, "%s does not become %s", id, state)
}
