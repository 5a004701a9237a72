package administrator

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"regexp"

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
}

func (a *administrator) newProxy(user *rest.Config) *proxy {
	forwarder := harness.APIProxy(a, user)
	p := &proxy{history: a.history, transport: forwarder.Transport}
	forwarder.Transport = p
	config := &rest.Config{Host: harness.Serve(a, forwarder).URL, QPS: -1}
	p.client = kubernetes.NewForConfigOrDie(config)
	p.kubeconfig = harness.KubeconfigFile(a, config)
	return p
}

var memberPath = regexp.MustCompile(`/namespaces/([^/]+)/(pods|virtualmachines|virtualmachineinstances)/([^/]+)`)

// RoundTrip completes a write even if its client has been killed, so that the outcome is known.
func (p *proxy) RoundTrip(r *http.Request) (*http.Response, error) {
	path := memberPath.FindStringSubmatch(r.URL.Path)
	if path == nil || r.Method == http.MethodGet || path[2] == "pods" && r.Method == http.MethodPatch {
		return p.transport.RoundTrip(r)
	}
	r = r.Clone(context.WithoutCancel(r.Context()))
	if isDryRun(r) {
		return p.transport.RoundTrip(r)
	}
	end := p.history.beginRequest(path[1], path[3])
	response, err := p.transport.RoundTrip(r)
	end(err == nil && response.StatusCode < 300)
	return response, err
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
