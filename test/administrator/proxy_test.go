package administrator

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// proxy forwards requests to the API server as one user, and records those that can take a member down.
type proxy struct {
	kubeconfig string
	client     kubernetes.Interface
	history    *history
	transport  http.RoundTripper
	// isProduct is true for the controller and the server, whose deletions of pods the guard does not see.
	isProduct bool

	mu sync.Mutex
	// ledgerRead is when the guard's Lease was last read, and admissionBegan is the last such time that led to a write.
	ledgerRead, admissionBegan time.Time
}

func (a *administrator) newProxy(user *rest.Config) *proxy {
	forwarder := harness.APIProxy(a, user)
	p := &proxy{history: a.history, transport: forwarder.Transport, isProduct: user != a.Config}
	forwarder.Transport = p
	config := &rest.Config{Host: harness.Serve(a, forwarder).URL, QPS: -1}
	p.client = kubernetes.NewForConfigOrDie(config)
	p.kubeconfig = harness.KubeconfigFile(a, config)
	return p
}

var memberPath = regexp.MustCompile(`/namespaces/([^/]+)/(pods|virtualmachines|virtualmachineinstances)/([^/]+)`)

// RoundTrip completes a write even if its client has been killed, so that the outcome is known.
func (p *proxy) RoundTrip(r *http.Request) (*http.Response, error) {
	p.trackAdmission(r)
	path := memberPath.FindStringSubmatch(r.URL.Path)
	if path == nil || r.Method == http.MethodGet || path[2] == "pods" && r.Method == http.MethodPatch {
		return p.transport.RoundTrip(r)
	}
	r = r.Clone(context.WithoutCancel(r.Context()))
	if isDryRun(r) {
		return p.transport.RoundTrip(r)
	}
	how, decided := p.removalOf(r, path[2]), time.Now()
	if how == "" && path[2] == "pods" {
		decided = p.lastAdmission()
	}
	end := p.history.beginRequest(path[1], path[3], how, decided)
	response, err := p.transport.RoundTrip(r)
	end(outcomeOf(response))
	return response, err
}

// trackAdmission follows the controller's admissions, each of which reads the Lease first and writes it last.
func (p *proxy) trackAdmission(r *http.Request) {
	if !strings.HasSuffix(r.URL.Path, "/leases/"+evictionsLease) || r.URL.Query().Has("dryRun") {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if r.Method == http.MethodGet {
		p.ledgerRead = time.Now()
	} else {
		p.admissionBegan = p.ledgerRead
	}
}

// lastAdmission returns when the decision on the product's deletion of a pod began, or else the present. The guard decides on an
// eviction after it has been sent, but the controller decides on a deletion before, and on a busy machine that takes seconds.
func (p *proxy) lastAdmission() time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	if time.Since(p.admissionBegan) > webhookTimeout {
		return time.Now()
	}
	return p.admissionBegan
}

func (p *proxy) removalOf(r *http.Request, resource string) removal {
	switch {
	case strings.HasSuffix(r.URL.Path, "/eviction"):
		return byEviction
	case resource == "pods" && r.Method == http.MethodDelete && !p.isProduct:
		return byDeletion
	default:
		return ""
	}
}

// outcomeOf takes nil if there was no response. A status may be JSON or protobuf.
func outcomeOf(response *http.Response) outcome {
	if response == nil {
		return failed
	}
	if response.StatusCode < http.StatusMultipleChoices {
		return succeeded
	}
	body, _ := io.ReadAll(response.Body) // the client rejects a truncated body
	_ = response.Body.Close()
	response.Body = io.NopCloser(bytes.NewReader(body))
	if bytes.Contains(body, []byte(deletionStartedCause)) {
		return deletionStarted
	}
	return failed
}

// isDryRun also looks for the value All in the body of an eviction, which may be JSON or protobuf.
func isDryRun(r *http.Request) bool {
	if r.Method != http.MethodPost || r.Body == nil {
		return r.URL.Query().Has("dryRun")
	}
	body, _ := io.ReadAll(r.Body) // the API server rejects a truncated body
	r.Body = io.NopCloser(bytes.NewReader(body))
	return r.URL.Query().Has("dryRun") || bytes.Contains(body, []byte(metav1.DryRunAll))
}
