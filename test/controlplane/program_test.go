package controlplane

import (
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
)

// gate leads a program to the API server as a service account. The test fails when that is forbidden anything.
type gate struct {
	*httptest.Server
	kubeconfig string
	// closed is an API server that is away.
	closed atomic.Bool
	// writes are those that have succeeded, a line each, but for Events and the leader's Lease.
	writes, forbidden e2e.Log
	// trap closes the gate as the next write is done, before the program has its answer.
	trap atomic.Bool
}

func (s *site) newGate(namespace, account string) *gate {
	s.Helper()
	var token authenticationv1.TokenRequest
	require.NoError(s, s.client.SubResource("token").Create(s.ctx(), &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: account}}, &token))
	config := rest.AnonymousClientConfig(s.admin)
	config.BearerToken = token.Status.Token
	transport, err := rest.TransportFor(config)
	require.NoError(s, err)
	api, err := url.Parse(config.Host)
	require.NoError(s, err)
	g := &gate{}
	proxy := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(api) }, Transport: transport, ModifyResponse: g.answered, ErrorLog: log.New(io.Discard, "", 0),
	}
	g.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if g.closed.Load() {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		proxy.ServeHTTP(w, r)
	}))
	s.Cleanup(func() {
		g.Close()
		if forbidden := g.forbidden.String(); forbidden != "" {
			s.Errorf("%s lacks rights:\n%s", account, forbidden)
		}
	})
	g.kubeconfig = s.file(fmt.Sprintf("{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c}}], clusters: [{name: c, cluster: {server: %q}}]}", g.URL))
	return g
}

func (g *gate) answered(answer *http.Response) error {
	r := answer.Request
	switch {
	case answer.StatusCode == http.StatusForbidden:
		if body, _ := io.ReadAll(answer.Body); !strings.Contains(string(body), "being terminated") {
			_, _ = fmt.Fprintln(&g.forbidden, r.Method, r.URL.Path, string(body))
		}
		return errors.New("forbidden")
	case r.Method == http.MethodGet, answer.StatusCode >= 300, strings.Contains(r.URL.Path, "/events"), strings.HasSuffix(r.URL.Path, "/leases/kubevirt-redfish-controller"):
		return nil
	}
	_, _ = fmt.Fprintln(&g.writes, r.Method, r.URL.Path)
	if g.trap.Load() && !strings.Contains(r.URL.Path, "/virtualizedcontrolplanes/") {
		g.closed.Store(true)
		return errors.New("trapped")
	}
	return nil
}

func (s *site) file(content string) string {
	path := filepath.Join(s.TempDir(), "file")
	require.NoError(s, os.WriteFile(path, []byte(content), 0o600))
	return path
}

// route has the API server call the guard at an address, since the lab has no networking of Services.
func (s *site) route(address string) {
	patch := fmt.Sprintf(`{"webhooks": [{"name": "guard.kubevirt-redfish.io", "clientConfig": {"service": null, "url": "https://%s"}}]}`, address)
	config := &admissionv1.ValidatingWebhookConfiguration{ObjectMeta: metav1.ObjectMeta{Name: "kubevirt-redfish-guard"}}
	require.NoError(s, s.client.Patch(s.ctx(), config, client.RawPatch(types.StrategicMergePatchType, []byte(patch))))
}

func (s *site) startController() { s.controller = s.replica(s.guard, "--leader-elect=false") }

// replica starts a controller and waits until it is ready, or has run into the trap.
func (s *site) replica(guard string, args ...string) *e2e.Process {
	s.Helper()
	metrics := guard
	for metrics == guard {
		metrics = e2e.FreeAddress(s.TB)
	}
	p := e2e.Run(s.TB, nil, append([]string{"controller", "--kubeconfig", s.gate.kubeconfig, "--listen", guard, "--metrics-listen", metrics}, args...)...)
	s.Cleanup(func() { require.NotContains(s, p.Log.String(), "panic") })
	s.eventually("the controller is ready", func() bool {
		answer, err := http.Get("http://" + metrics + "/readyz")
		return err == nil && answer.Body.Close() == nil && answer.StatusCode == http.StatusOK || s.gate.closed.Load()
	})
	return p
}

// killAtEachWrite kills the controller after each of its writes and starts another, until it is done. It returns how often.
func (s *site) killAtEachWrite(done func() bool) (kills int) {
	s.Helper()
	s.gate.trap.Store(true)
	for over := false; !over; {
		s.eventually("a write, or the end", func() bool { over = done(); return over || s.gate.closed.Load() })
		s.gate.trap.Store(!over)
		s.controller.Kill()
		s.gate.closed.Store(false)
		s.startController()
		kills++
		require.Less(s, kills, 500, "it does not get on")
	}
	return kills
}

// bmc is the BMC server as an installer uses it: with the credentials of each member.
type bmc struct {
	*site
	e2e.Endpoint
}

func (s *site) serve() bmc {
	s.Helper()
	config := s.file(`{system_id_convention: enhanced, chassis: [{name: site, namespace: ` + s.namespace + `, service_account: default}],
  datavolume: {sources: {networks: [127.0.0.0/8]}},
  authentication: {users: [{username: admin, password: "correct horse", chassis: ["*"]}]}}`)
	_, endpoint := e2e.Serving(s.TB, nil, "--config", config, "--namespace", markers.Product, "--kubeconfig", s.newGate(markers.Product, markers.Product).kubeconfig)
	return bmc{s, endpoint}
}

func (b bmc) login(secret string) *url.Userinfo {
	data := get[corev1.Secret](b.site, secret).Data
	return url.UserPassword(string(data["username"]), string(data["password"]))
}

func (b bmc) system(member string) string { return "/Systems/" + b.namespace + "." + member }

// answers waits until a GET of the member has that status. It asks seldom, for wrong passwords lock out.
func (b bmc) answers(login *url.Userinfo, member string, want int) {
	b.Helper()
	b.eventually(fmt.Sprint(member, " answers ", want), func() bool {
		status, _ := b.Do(b.TB, login, "GET "+b.system(member), "")
		if status != want {
			time.Sleep(3 * time.Second)
		}
		return status == want
	})
}

// ask sends what is a method and a path below the member's System.
func (b bmc) ask(member, what, body string) (int, string) {
	b.Helper()
	login := b.login(member + "-bmc")
	b.answers(login, member, http.StatusOK)
	method, path, _ := strings.Cut(what, " ")
	return b.Do(b.TB, login, method+" "+b.system(member)+path, body)
}

func (b bmc) must(member, what, body string) string {
	b.Helper()
	status, text := b.ask(member, what, body)
	require.Equal(b, 2, status/100, "%s of %s: %d %s", what, member, status, text)
	return text
}

const resetAction = "POST /Actions/ComputerSystem.Reset"

func (b bmc) reset(member, how string) {
	b.Helper()
	b.must(member, resetAction, `{"ResetType": "`+how+`"}`)
}

// iso is the URL of an installer that writes the disk and reboots.
func (s *site) iso() string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, "GUEST-CONTENT installer after=8s then=reboot\n")
	}))
	s.Cleanup(server.Close)
	return server.URL + "/agent.iso"
}
