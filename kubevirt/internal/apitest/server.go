package apitest

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// Server is a scripted API server that records its requests.
type Server struct {
	*httptest.Server
	mu       sync.Mutex
	requests []string
	respond  func(r *http.Request, body string) (int, any)
}

// NewServer starts a server that runs until the test ends. respond returns the status code, and the body as a string or
// nil.
func NewServer(t *testing.T, respond func(r *http.Request, body string) (int, any)) *Server {
	t.Helper()
	s := NewInMemoryServer(respond)
	s.Server = httptest.NewServer(s)
	t.Cleanup(s.Close)
	return s
}

// NewInMemoryServer returns a server without a listener, for tests under synctest. Clients use it as their transport.
func NewInMemoryServer(respond func(r *http.Request, body string) (int, any)) *Server {
	return &Server{respond: respond}
}

// RoundTrip implements [http.RoundTripper].
func (s *Server) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	return w.Result(), nil
}

// ServeHTTP implements [http.Handler].
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var body []byte
	if r.Body != nil {
		body, _ = io.ReadAll(r.Body)
	}
	path := r.URL.Path[strings.LastIndex(r.URL.Path, "/cp1/")+len("/cp1/"):]
	s.mu.Lock()
	s.requests = append(s.requests, r.Method+" "+path)
	s.mu.Unlock()
	code, response := s.respond(r, string(body))
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	if response != nil {
		_, _ = io.WriteString(w, response.(string))
	}
}

// Requests returns the requests so far as "METHOD path", with paths relative to the namespace cp1.
func (s *Server) Requests() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.requests)
}

// StatusJSON returns the body of an API error.
func StatusJSON(code int, reason metav1.StatusReason, message string) string {
	return `{"kind":"Status","apiVersion":"v1","status":"Failure","code":` + strconv.Itoa(code) + `,"reason":"` + string(reason) + `","message":` + QuoteJSON(message) + `}`
}

// QuoteJSON returns text as a JSON string.
func QuoteJSON(text string) string {
	quoted, err := json.Marshal(text)
	if err != nil {
		panic(err) // strings always encode
	}
	return string(quoted)
}

// StartPatchRecorder starts an API server that records patches and responds to each POST with the result of onCreate.
func StartPatchRecorder(t *testing.T, onCreate func() (int, any)) (url string, patches *[]string) {
	t.Helper()
	patches = new([]string)
	server := NewServer(t, func(r *http.Request, body string) (int, any) {
		if r.Method == http.MethodPost {
			return onCreate()
		}
		if r.Method != http.MethodGet && r.URL.Query().Get("dryRun") == "" {
			*patches = append(*patches, body)
		}
		return http.StatusOK, `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"12"},"spec":{"runStrategy":"Halted"}}`
	})
	return server.URL, patches
}

// StartCluster runs a simulated cluster until the test ends. It also returns a client for the Secrets in cp1.
func StartCluster(t *testing.T) (*sim.Server, corev1client.SecretInterface) {
	t.Helper()
	cluster, err := sim.Start(t.Context(), sim.Options{Fleet: sim.DefaultFleet()})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	client, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	return cluster, client.CoreV1().Secrets("cp1")
}

// RoundTripperFunc adapts a function to [http.RoundTripper].
type RoundTripperFunc func(*http.Request) (*http.Response, error)

func (f RoundTripperFunc) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// NewCountingClient returns a client that counts its requests, except lists and watches.
func NewCountingClient(t *testing.T, cluster *sim.Server) (client kubernetes.Interface, requests *atomic.Int64) {
	t.Helper()
	requests = new(atomic.Int64)
	config := rest.CopyConfig(cluster.RESTConfig())
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
			if r.URL.RawQuery == "" {
				requests.Add(1)
			}
			return next.RoundTrip(r)
		})
	})
	client, err := kubernetes.NewForConfig(config)
	require.NoError(t, err)
	return client, requests
}
