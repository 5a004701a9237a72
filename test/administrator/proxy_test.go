package administrator

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"time"

	"github.com/stretchr/testify/require"
	authenticationv1 "k8s.io/api/authentication/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

// proxy forwards requests to the API server as one user, and records those that can take a member down.
type proxy struct {
	kubeconfig string
	client     kubernetes.Interface
	history    *history
	transport  http.RoundTripper
}

func (a *administrator) login(account string) *rest.Config {
	token, err := a.kube.CoreV1().ServiceAccounts(productNamespace).CreateToken(a.ctx(), account, &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
	require.NoError(a, err)
	config := rest.AnonymousClientConfig(a.config)
	config.BearerToken = token.Status.Token
	return config
}

func (a *administrator) newProxy(user *rest.Config) *proxy {
	transport, err := rest.TransportFor(user)
	require.NoError(a, err)
	api, err := url.Parse(user.Host)
	require.NoError(a, err)
	p := &proxy{history: a.history, transport: transport}
	server := httptest.NewServer(&httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(api) }, Transport: p, ErrorLog: log.New(io.Discard, "", 0),
	})
	a.Cleanup(server.Close)
	p.client = kubernetes.NewForConfigOrDie(&rest.Config{Host: server.URL, QPS: -1})
	p.kubeconfig = a.file(fmt.Sprintf(
		"{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c}}], clusters: [{name: c, cluster: {server: %q}}]}", server.URL))
	return p
}

var memberPath = regexp.MustCompile(`/namespaces/([^/]+)/(pods|virtualmachines|virtualmachineinstances)/([^/]+)`)

// webhookTimeout is when the API server stops waiting for the guard and allows the eviction.
const webhookTimeout = 10 * time.Second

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
	began := time.Now()
	end := p.history.beginRequest(path[1], path[3])
	response, err := p.transport.RoundTrip(r)
	end(err == nil && response.StatusCode < 300 && time.Since(began) < webhookTimeout)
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
