package controlplane

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// apiProxy forwards requests to the API server as a service account. Any denied request fails the test.
type apiProxy struct {
	*httptest.Server
	kubeconfig string
	// down simulates an API server outage.
	down atomic.Bool
	// writes logs each successful write, except to Events, and to Leases and claims that hold no step of an operation.
	writes, forbidden harness.Log
	// failAfterWrite starts an outage after the next write commits and before its response is delivered.
	failAfterWrite atomic.Bool
	// expectsQuotaDenials lets a ResourceQuota deny requests.
	expectsQuotaDenials atomic.Bool
}

func (e *env) newProxy(namespace, account string) *apiProxy {
	e.Helper()
	p := &apiProxy{}
	proxy := harness.APIProxy(e, e.lab.Login(e, namespace, account))
	proxy.ModifyResponse = p.onResponse
	p.Server = harness.Serve(e, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if p.down.Load() {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		markResetClaim(r)
		proxy.ServeHTTP(w, r)
	}))
	e.Cleanup(func() {
		p.Close()
		if forbidden := p.forbidden.String(); forbidden != "" {
			e.Errorf("RBAC or a shipped policy denied requests by %s:\n%s", account, forbidden)
		}
	})
	p.kubeconfig = harness.KubeconfigFile(e, &rest.Config{Host: p.URL})
	return p
}

var (
	bookkeepingLease = regexp.MustCompile(`/leases/kubevirt-redfish-(controller|evictions|target-health)$`)
	// OwnerReferencesPermissionEnforcement takes up to 30 s to discover a new CRD.
	transientDenial = regexp.MustCompile(`being terminated|cannot find RESTMapping`)
)

// resetClaimHeader marks the write with which the guard announces an eviction. Each attempt repeats it, as it does the Lease's.
const resetClaimHeader = "X-Reset-Claim"

func markResetClaim(r *http.Request) {
	if r.Method != http.MethodPatch {
		return
	}
	body, _ := io.ReadAll(r.Body)
	r.Body = io.NopCloser(bytes.NewReader(body))
	if bytes.Contains(body, []byte(markers.ResetClaim)) {
		r.Header.Set(resetClaimHeader, "true")
	}
}

func (p *apiProxy) onResponse(response *http.Response) error {
	r := response.Request
	switch {
	case response.StatusCode == http.StatusForbidden:
		body, _ := io.ReadAll(response.Body)
		isExpected := p.expectsQuotaDenials.Load() && bytes.Contains(body, []byte("exceeded quota"))
		if !isExpected && !transientDenial.Match(body) {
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
	case r.Header.Get(resetClaimHeader) != "":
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

func (e *env) startController() { e.controller = e.startReplica(e.guard, "--leader-elect=false") }

// startReplica starts a controller and waits until it is ready or has triggered failAfterWrite.
func (e *env) startReplica(guard string, args ...string) *harness.Process {
	e.Helper()
	r := e.launchReplica(harness.Product(e), guard, args...)
	e.eventually("the controller is ready", func() bool { return r.IsReady(e) || e.proxy.down.Load() })
	e.metrics = r.Metrics
	return r.Process
}

func (e *env) launchReplica(program harness.Program, guard string, args ...string) harness.Server {
	e.Helper()
	r := program.Listen(e, guard, []string{"GOGC=400"}, append([]string{"controller", "--kubeconfig", e.proxy.kubeconfig}, args...)...)
	e.Cleanup(func() { require.NotContains(e, r.Log.String(), "panic") })
	return r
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
	harness.Client
}

func (e *env) startBMC() bmc {
	e.Helper()
	return e.startBMCWith(`{system_id_convention: enhanced, chassis: [{name: site, namespace: ` + e.namespace + `, service_account: default}],
  datavolume: {importer_image: kubevirt-redfish, sources: {networks: [127.0.0.0/8]}},
  authentication: {users: [{username: admin, password: "correct horse", role: Administrator, chassis: ["*"]}]}}`)
}

func (e *env) startBMCWith(config string) bmc {
	e.Helper()
	proxy := e.newProxy(markers.Product, markers.Product)
	server := harness.Product(e).Serve(e, nil, "--config", harness.File(e, config), "--namespace", markers.Product, "--kubeconfig", proxy.kubeconfig)
	return bmc{e, server.Client}
}

func (b bmc) login(secret string) *url.Userinfo {
	data := get[corev1.Secret](b.env, secret).Data
	return url.UserPassword(string(data["username"]), string(data["password"]))
}

// system returns a client whose paths are relative to the member's system.
func (b bmc) system(login *url.Userinfo, member string) harness.Client {
	password, _ := login.Password()
	return b.As(login.Username(), password).At("/redfish/v1/Systems/" + b.namespace + "." + member)
}

// waitStatus waits until a GET of the member returns want. It polls slowly to avoid a login lockout.
func (b bmc) waitStatus(login *url.Userinfo, member string, want int) {
	b.Helper()
	returns := func() bool { return b.system(login, member).Try(b, "GET", nil).Status == want }
	poll.Until(b, returns, harness.Timeout, 3*time.Second, "%s returns %d", member, want)
}

// member returns the system with its own login, once the server accepts that.
func (b bmc) member(name string) harness.Client {
	b.Helper()
	login := b.login(name + "-bmc")
	b.waitStatus(login, name, http.StatusOK)
	return b.system(login, name)
}

func (b bmc) request(member, route, body string) (int, string) {
	b.Helper()
	response := b.member(member).Do(b, route, harness.Raw(body))
	return response.Status, response.Text
}

func (b bmc) mustRequest(member, route, body string) string {
	b.Helper()
	return b.member(member).Must(b, route, harness.Raw(body)).Text
}

const resetAction = "POST /Actions/ComputerSystem.Reset"

func (b bmc) reset(member, resetType string) {
	b.Helper()
	b.mustRequest(member, resetAction, `{"ResetType": "`+resetType+`"}`)
}

// iso returns the URL of an installer that writes the disk and reboots.
func (e *env) iso() string { return harness.ServeUnsharedImage(e, "installer after=8s then=reboot") }
