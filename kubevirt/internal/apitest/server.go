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

// api stands in for the API server: it answers as scripted and notes what was asked.
type api struct {
	*httptest.Server
	mu      sync.Mutex
	asked   []string
	respond func(r *http.Request, body string) (int, any)
}

// NewServer serves respond and notes "METHOD path" of each request, with the path's common beginning left out.
func NewServer(t *testing.T, respond func(r *http.Request, body string) (int, any)) *api {
	t.Helper()
	a := &api{respond: respond}
	a.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		path := r.URL.Path[strings.LastIndex(r.URL.Path, "/cp1/")+len("/cp1/"):]
		a.mu.Lock()
		a.asked = append(a.asked, r.Method+" "+path)
		a.mu.Unlock()
		code, answer := a.respond(r, string(body))
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(code)
		if answer != nil {
			_, _ = io.WriteString(w, answer.(string))
		}
	}))
	t.Cleanup(a.Close)
	return a
}

func (a *api) Requests() []string {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.Clone(a.asked)
}

// Status is an error as the API server writes it.
func Status(code int, reason metav1.StatusReason, message string) string {
	return `{"kind":"Status","apiVersion":"v1","status":"Failure","code":` + strconv.Itoa(code) + `,"reason":"` + string(reason) + `","message":` + Quote(message) + `}`
}

func Quote(text string) string {
	quoted, err := json.Marshal(text)
	if err != nil {
		panic(err) // never fails for text
	}
	return string(quoted)
}

// RecordPatches starts an API server that records patches and responds to each POST with the result of created.
func RecordPatches(t *testing.T, created func() (int, any)) (url string, patches *[]string) {
	t.Helper()
	patches = new([]string)
	server := NewServer(t, func(r *http.Request, body string) (int, any) {
		if r.Method == http.MethodPost {
			return created()
		}
		if r.Method != http.MethodGet && r.URL.Query().Get("dryRun") == "" {
			*patches = append(*patches, body)
		}
		return http.StatusOK, `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"12"},"spec":{"runStrategy":"Halted"}}`
	})
	return server.URL, patches
}

func StartCluster(t *testing.T) (*sim.Server, corev1client.SecretInterface) {
	t.Helper()
	cluster, err := sim.Start(t.Context(), sim.Options{Fleet: sim.DefaultFleet()})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	client, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	return cluster, client.CoreV1().Secrets("cp1")
}

type RoundTripper func(*http.Request) (*http.Response, error)

func (f RoundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// CountingClient is a client whose requests are counted, all but lists and watches.
func CountingClient(t *testing.T, cluster *sim.Server) (client kubernetes.Interface, requests *atomic.Int64) {
	t.Helper()
	requests = new(atomic.Int64)
	config := rest.CopyConfig(cluster.RESTConfig())
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return RoundTripper(func(r *http.Request) (*http.Response, error) {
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
