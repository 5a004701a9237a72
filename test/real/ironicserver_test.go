package real

import (
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	ironicScripts = "../lab/real/ironic/"
	// ironic.conf has these two addresses too.
	ironicAddress      = bridgeIP + ":6385"
	ironicFilesAddress = bridgeIP + ":6180"
)

var ironicAPI = harness.Client{
	URL:    "http://" + ironicAddress + "/v1",
	Header: http.Header{"X-Openstack-Ironic-Api-Version": {"1.96"}},
	HTTP:   &http.Client{Timeout: timeout},
}

// startIronic runs Ironic until the test ends. Its log stays among the lab's logs, and has every Redfish request.
func startIronic(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	serveIronicFiles(t, filepath.Join(dir, "http"))
	log, err := os.Create(filepath.Join(labState, "logs", t.Name()+".log"))
	require.NoError(t, err)
	t.Logf("Ironic's log: %s", log.Name())
	cmd := shell.Command(t.Context(), ironicScripts+"run.sh", labState, dir)
	cmd.Stdout = log
	cmd.Stderr = log
	process := harness.Start(t, cmd)
	require.NoError(t, log.Close())

	// The API listens before the conductor has registered its drivers.
	await(t, "Ironic's conductor", func() string {
		require.False(t, process.HasExited(), "Ironic has exited")
		return ironicAPI.Try(t, "GET /drivers", nil).Text
	}, func(drivers string) bool { return strings.Contains(drivers, "redfish") })
}

// serveIronicFiles serves the ISOs that Ironic publishes in dir, and the images of build.sh.
func serveIronicFiles(t *testing.T, dir string) {
	t.Helper()
	require.NoError(t, os.Mkdir(dir, 0o700))
	mux := http.NewServeMux()
	mux.Handle("/", http.FileServer(http.Dir(dir)))
	mux.Handle("/images/", http.FileServer(http.Dir(filepath.Join(labState, "ironic"))))
	mux.Handle("/address", &agentRelays{t: t, byMAC: map[string]*agentRelay{}})
	serveAt(t, ironicFilesAddress, mux)
}

// agentRelays gives each agent an address that outlasts its pod, as DHCP on a provisioning network would. Ironic rejects
// an agent that comes back with another one.
type agentRelays struct {
	t     *testing.T
	mu    sync.Mutex
	byMAC map[string]*agentRelay
}

type agentRelay struct {
	address string
	agent   atomic.Pointer[url.URL]
}

// ServeHTTP points the caller's relay at its pod, and responds with the relay's HOST:PORT.
func (a *agentRelays) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a.mu.Lock()
	defer a.mu.Unlock()
	mac := r.URL.Query().Get("mac")
	relay := a.byMAC[mac]
	if relay == nil {
		relay = &agentRelay{}
		proxy := &httputil.ReverseProxy{
			Rewrite:   func(r *httputil.ProxyRequest) { r.SetURL(relay.agent.Load()) },
			Transport: &http.Transport{DisableKeepAlives: true},
			// Ironic expects a broken connection from an agent that powers off.
			ErrorHandler: func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) },
		}
		relay.address = strings.TrimPrefix(serveAt(a.t, bridgeIP+":0", proxy), "http://")
		a.byMAC[mac] = relay
	}
	pod, _, _ := net.SplitHostPort(r.RemoteAddr)
	relay.agent.Store(&url.URL{Scheme: "http", Host: net.JoinHostPort(pod, "9999")})
	_, _ = io.WriteString(w, relay.address)
}

// ironicCall returns the body of a request that has to succeed. It repeats the request while the node is locked.
func ironicCall(t testing.TB, method, path string, body any) []byte {
	t.Helper()
	send := func() harness.Response { return ironicAPI.Do(t, method+" "+path, body) }
	r := await(t, "the node's lock", send, func(r harness.Response) bool { return r.Status != http.StatusConflict })
	require.Less(t, r.Status, http.StatusMultipleChoices, "%s %s: %s", method, path, r.Text)
	return []byte(r.Text)
}
