package controlplane

import (
	"bytes"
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
	"regexp"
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

// apiProxy forwards requests to the API server as a service account. Any denied request fails the test.
type apiProxy struct {
	*httptest.Server
	kubeconfig string
	// down simulates an API server outage.
	down atomic.Bool
	// writes logs each successful write, except to Events and to Leases that hold no step of an operation.
	writes, forbidden e2e.Log
	// failAfterWrite starts an outage after the next write commits and before its response is delivered.
	failAfterWrite atomic.Bool
}

func (e *env) newProxy(namespace, account string) *apiProxy {
	e.Helper()
	var token authenticationv1.TokenRequest
	require.NoError(e, e.client.SubResource("token").Create(e.ctx(), &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: account}}, &token))
	config := rest.AnonymousClientConfig(e.admin)
	config.BearerToken = token.Status.Token
	transport, err := rest.TransportFor(config)
	require.NoError(e, err)
	api, err := url.Parse(config.Host)
	require.NoError(e, err)
	p := &apiProxy{}
	proxy := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(api) }, Transport: transport, ModifyResponse: p.onResponse, ErrorLog: log.New(io.Discard, "", 0),
	}
	p.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if p.down.Load() {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		proxy.ServeHTTP(w, r)
	}))
	e.Cleanup(func() {
		p.Close()
		if forbidden := p.forbidden.String(); forbidden != "" {
			e.Errorf("RBAC or a shipped policy denied requests by %s:\n%s", account, forbidden)
		}
	})
	p.kubeconfig = e.file(fmt.Sprintf("{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c}}], clusters: [{name: c, cluster: {server: %q}}]}", p.URL))
	return p
}

var (
	bookkeepingLease = regexp.MustCompile(`/leases/kubevirt-redfish-(controller|evictions|target-health)$`)
	// OwnerReferencesPermissionEnforcement takes up to 30 s to discover a new CRD.
	transientDenial = regexp.MustCompile(`being terminated|cannot find RESTMapping`)
)

func (p *apiProxy) onResponse(response *http.Response) error {
	r := response.Request
	switch {
	case response.StatusCode == http.StatusForbidden:
		if body, _ := io.ReadAll(response.Body); !transientDenial.Match(body) {
			_, _ = fmt.Fprintln(&p.forbidden, r.Method, r.URL.Path, string(body))
		}
		return errors.New("forbidden")
	case response.StatusCode == http.StatusUnprocessableEntity:
		body, err := io.ReadAll(response.Body)
		if bytes.Contains(body, []byte("ValidatingAdmissionPolicy 'kubevirt-redfish")) {
			_, _ = fmt.Fprintln(&p.forbidden, r.Method, r.URL.Path, string(body))
		}
		response.Body = io.NopCloser(bytes.NewReader(body))
		return err
	case r.Method == http.MethodGet, response.StatusCode >= 300, strings.Contains(r.URL.Path, "/events"), bookkeepingLease.MatchString(r.URL.Path):
		return nil
	case strings.HasSuffix(r.URL.Path, "/selfsubjectaccessreviews"), r.URL.Query().Has("dryRun"): // nothing is stored
		return nil
	}
	_, _ = fmt.Fprintln(&p.writes, r.Method, r.URL.Path)
	if p.failAfterWrite.Load() && !strings.Contains(r.URL.Path, "/virtualizedcontrolplanes/") {
		p.down.Store(true)
		return errors.New("injected outage")
	}
	return nil
}

func (e *env) file(content string) string {
	path := filepath.Join(e.TempDir(), "file")
	require.NoError(e, os.WriteFile(path, []byte(content), 0o600))
	return path
}

// routeWebhook points the webhook at address, because the lab has no Service networking.
func (e *env) routeWebhook(address string) {
	patch := fmt.Sprintf(`{"webhooks": [{"name": "guard.kubevirt-redfish.io", "clientConfig": {"service": null, "url": "https://%s"}}]}`, address)
	config := &admissionv1.ValidatingWebhookConfiguration{ObjectMeta: metav1.ObjectMeta{Name: "kubevirt-redfish-guard"}}
	require.NoError(e, e.client.Patch(e.ctx(), config, client.RawPatch(types.StrategicMergePatchType, []byte(patch))))
}

func (e *env) startController() { e.controller = e.startReplica(e.guard, "--leader-elect=false") }

// startReplica starts a controller and waits until it is ready or has triggered failAfterWrite.
func (e *env) startReplica(guard string, args ...string) *e2e.Process {
	e.Helper()
	r := e.launchReplica(guard, args...)
	e.eventually("the controller is ready", func() bool {
		status, _ := r.get("/readyz")
		return status == http.StatusOK || e.proxy.down.Load()
	})
	return r.Process
}

// replica is a controller process and the address of its metrics and health checks.
type replica struct {
	*e2e.Process
	metrics string
}

func (e *env) launchReplica(guard string, args ...string) replica {
	e.Helper()
	metrics := guard
	for metrics == guard {
		metrics = e2e.FreeAddress(e.TB)
	}
	p := e2e.Run(e.TB, nil, append([]string{"controller", "--kubeconfig", e.proxy.kubeconfig, "--listen", guard, "--metrics-listen", metrics}, args...)...)
	e.Cleanup(func() { require.NotContains(e, p.Log.String(), "panic") })
	return replica{p, metrics}
}

// get returns the status 0 if the replica does not answer.
func (r replica) get(path string) (status int, body string) {
	response, err := http.Get("http://" + r.metrics + path)
	if err != nil {
		return 0, ""
	}
	defer func() { _ = response.Body.Close() }()
	text, _ := io.ReadAll(response.Body) // callers look for what they expect
	return response.StatusCode, string(text)
}

// killAtEachWrite restarts the controller after each of its writes until done, and returns the number of kills.
func (e *env) killAtEachWrite(done func() bool) (kills int) {
	e.Helper()
	e.proxy.failAfterWrite.Store(true)
	for finished := false; !finished; {
		e.eventually("a write, or the end", func() bool { finished = done(); return finished || e.proxy.down.Load() })
		e.proxy.failAfterWrite.Store(!finished)
		e.controller.Kill()
		e.proxy.down.Store(false)
		e.startController()
		kills++
		require.Less(e, kills, 500, "the controller makes no progress")
	}
	return kills
}

// bmc is a Redfish client that uses each member's own credentials, as an installer does.
type bmc struct {
	*env
	e2e.Endpoint
}

func (e *env) startBMC() bmc {
	e.Helper()
	config := e.file(`{system_id_convention: enhanced, chassis: [{name: site, namespace: ` + e.namespace + `, service_account: default}],
  datavolume: {importer_image: kubevirt-redfish, sources: {networks: [127.0.0.0/8]}},
  authentication: {users: [{username: admin, password: "correct horse", chassis: ["*"]}]}}`)
	_, endpoint := e2e.Serving(e.TB, nil, "--config", config, "--namespace", markers.Product, "--kubeconfig", e.newProxy(markers.Product, markers.Product).kubeconfig)
	return bmc{e, endpoint}
}

func (b bmc) login(secret string) *url.Userinfo {
	data := get[corev1.Secret](b.env, secret).Data
	return url.UserPassword(string(data["username"]), string(data["password"]))
}

func (b bmc) system(member string) string { return "/Systems/" + b.namespace + "." + member }

// waitStatus waits until a GET of the member returns want. It polls slowly to avoid a login lockout.
func (b bmc) waitStatus(login *url.Userinfo, member string, want int) {
	b.Helper()
	b.eventually(fmt.Sprint(member, " returns ", want), func() bool {
		status, _ := b.Do(b.TB, login, "GET "+b.system(member), "")
		if status != want {
			time.Sleep(3 * time.Second)
		}
		return status == want
	})
}

// request sends route, a method and a path relative to the member's system.
func (b bmc) request(member, route, body string) (int, string) {
	b.Helper()
	login := b.login(member + "-bmc")
	b.waitStatus(login, member, http.StatusOK)
	method, path, _ := strings.Cut(route, " ")
	return b.Do(b.TB, login, method+" "+b.system(member)+path, body)
}

func (b bmc) mustRequest(member, route, body string) string {
	b.Helper()
	status, text := b.request(member, route, body)
	require.Equal(b, 2, status/100, "%s of %s: %d %s", route, member, status, text)
	return text
}

const resetAction = "POST /Actions/ComputerSystem.Reset"

func (b bmc) reset(member, resetType string) {
	b.Helper()
	b.mustRequest(member, resetAction, `{"ResetType": "`+resetType+`"}`)
}

// iso returns the URL of an installer that writes the disk and reboots.
func (e *env) iso() string { return e.isoWith("installer after=8s then=reboot") }

// isoWith returns the URL of an image with that simulated content.
func (e *env) isoWith(content string) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, "GUEST-CONTENT "+content+"\n")
	}))
	e.Cleanup(server.Close)
	return server.URL + "/agent.iso"
}
