package contract

import (
	"encoding/json"
	"encoding/pem"
	"maps"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

var webhooks = kind{"admissionregistration.k8s.io", "v1", "validatingwebhookconfigurations"}

// guard is a validating webhook on pods/eviction of one namespace.
type guard struct {
	response atomic.Pointer[object] // without uid
	requests chan object
}

// registerWebhook serves and registers a guard until the test ends.
func (s *testNS) registerWebhook(policy string) (*guard, *httptest.Server) {
	s.Helper()
	g := &guard{requests: make(chan object, 100)}
	g.response.Store(&object{"allowed": true})
	server := harness.NewServer(s, g)
	server.StartTLS()
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	name := "contract-" + s.name
	s.create(webhooks.clusterPath(""), object{"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": object{"name": name},
		"webhooks": []any{object{
			"name": "guard.contract.invalid", "clientConfig": object{"url": server.URL, "caBundle": ca}, "failurePolicy": policy,
			"rules":             []any{object{"apiGroups": []any{""}, "apiVersions": []any{"v1"}, "resources": []any{"pods/eviction"}, "operations": []any{"CREATE"}}},
			"namespaceSelector": object{"matchLabels": object{"kubernetes.io/metadata.name": s.name}},
			"sideEffects":       "None", "admissionReviewVersions": []any{"v1"}, "timeoutSeconds": 1,
		}}})
	s.Cleanup(func() { s.deleteOnCleanup(webhooks.clusterPath(name)) })
	return g, server
}

func (g *guard) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var review object
	if json.NewDecoder(r.Body).Decode(&review) != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	g.requests <- object(review.at("request").(map[string]any))
	resp := object{"uid": review.text("request", "uid")}
	maps.Copy(resp, *g.response.Load())
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(object{"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "response": resp})
}

// waitUntilCalled sends dry-run evictions until the API server calls the guard, and returns that request.
func (g *guard) waitUntilCalled(s *testNS, pod string) object {
	s.Helper()
	var request object
	harness.Eventually(s, func() bool {
		s.evict(pod, object{"dryRun": []any{"All"}})
		select {
		case request = <-g.requests:
			return true
		default:
			return false
		}
	})
	return request
}

// Each row has its own namespace, because the webhooks select by namespace.
func TestEvictionGuard(t *testing.T) {
	root := labOnly(t)
	for name, check := range map[string]func(s *testNS, pod string){
		"receives the pod to evict":             guardReceivesPod,
		"rejects with its own code and message": guardRejects,
		"is called on dry run":                  guardDryRun,
		"unreachable with failurePolicy Ignore": guardFailsOpen,
		"unreachable with failurePolicy Fail":   guardFailsClosed,
	} {
		root.row(name, func(s *testNS) {
			s = newNamespace(s.T, s.backend)
			check(s, s.startMembers("m", 1, memberVM(nil))[0].name())
		})
	}
}

func guardReceivesPod(s *testNS, pod string) {
	g, _ := s.registerWebhook("Ignore")
	request := g.waitUntilCalled(s, pod)
	require.Equal(s, "pods eviction CREATE", request.text("resource", "resource")+" "+request.text("subResource")+" "+request.text("operation"))
	require.Equal(s, pod+" "+s.name, request.text("name")+" "+request.text("namespace"))
	require.Equal(s, "policy v1 Eviction", request.text("kind", "group")+" "+request.text("kind", "version")+" "+request.text("kind", "kind"))
	require.Equal(s, pod, request.text("object", "metadata", "name"))
	require.Equal(s, `["All"]`, request.text("object", "deleteOptions", "dryRun"))
	require.Equal(s, "false", request.text("dryRun"), "deleteOptions.dryRun does not set request.dryRun")
	s.request(http.MethodPost, s.path(pods, pod)+"/eviction?dryRun=All", object{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": object{"name": pod}})
	require.Equal(s, "true", (<-g.requests).text("dryRun"))
}

func guardRejects(s *testNS, pod string) {
	g, _ := s.registerWebhook("Ignore")
	g.waitUntilCalled(s, pod)
	g.response.Store(&object{"allowed": false, "status": object{"code": 429, "reason": "TooManyRequests", "message": "another member is down", "details": object{"retryAfterSeconds": 7}}})
	resp := s.request(http.MethodPost, s.path(pods, pod)+"/eviction", object{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": object{"name": pod}})
	require.Equal(s, `429 TooManyRequests: admission webhook "guard.contract.invalid" denied the request: another member is down`, resp.String())
	require.Equal(s, "7", resp.body.text("details", "retryAfterSeconds"))
	s.consistently("it runs", "Running", func() string { return s.vmi("m-0").phase() })
	g.response.Store(&object{"allowed": true})
	require.Equal(s, "201", s.evict(pod, nil))
}

func guardDryRun(s *testNS, pod string) {
	g, _ := s.registerWebhook("Ignore")
	g.waitUntilCalled(s, pod)
	g.response.Store(&object{"allowed": false, "status": object{"code": 429, "message": "no"}})
	require.Equal(s, 429, codeOf(s.evict(pod, object{"dryRun": []any{"All"}})))
}

func guardFailsOpen(s *testNS, pod string) {
	g, server := s.registerWebhook("Ignore")
	g.waitUntilCalled(s, pod)
	server.Close()
	require.Equal(s, "201", s.evict(pod, nil))
}

func guardFailsClosed(s *testNS, pod string) {
	g, server := s.registerWebhook("Fail")
	g.waitUntilCalled(s, pod)
	server.Close()
	require.Regexp(s, `^500 InternalError: Internal error occurred: failed calling webhook "guard.contract.invalid": `, s.evict(pod, nil))
}
