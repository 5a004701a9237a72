package contract

import (
	"encoding/json"
	"encoding/pem"
	"maps"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

var webhooks = kind{"admissionregistration.k8s.io", "v1", "validatingwebhookconfigurations"}

// guard is a validating webhook on pods/eviction of one namespace.
type guard struct {
	answer atomic.Pointer[object] // the response but for its uid
	asked  chan object            // requests
}

// guarded registers a guard until the test ends and waits until it is asked.
func (s *space) guarded(policy string) (*guard, *httptest.Server) {
	s.Helper()
	g := &guard{asked: make(chan object, 100)}
	g.answer.Store(&object{"allowed": true})
	server := httptest.NewTLSServer(g)
	s.Cleanup(server.Close)
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	name := "contract-" + s.name
	s.create(webhooks.everywhere(""), object{"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": object{"name": name},
		"webhooks": []any{object{
			"name": "guard.contract.invalid", "clientConfig": object{"url": server.URL, "caBundle": ca}, "failurePolicy": policy,
			"rules":             []any{object{"apiGroups": []any{""}, "apiVersions": []any{"v1"}, "resources": []any{"pods/eviction"}, "operations": []any{"CREATE"}}},
			"namespaceSelector": object{"matchLabels": object{"kubernetes.io/metadata.name": s.name}},
			"sideEffects":       "None", "admissionReviewVersions": []any{"v1"}, "timeoutSeconds": 1,
		}}})
	s.Cleanup(func() { s.forget(webhooks.everywhere(name)) })
	return g, server
}

func (g *guard) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var review object
	if json.NewDecoder(r.Body).Decode(&review) != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	g.asked <- object(review.at("request").(map[string]any))
	response := object{"uid": review.text("request", "uid")}
	maps.Copy(response, *g.answer.Load())
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(object{"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "response": response}) // to a test
}

// known waits until the API server asks the guard, by evictions in dry run.
func (g *guard) known(s *space, pod string) object {
	s.Helper()
	var request object
	poll.Until(s, func() bool {
		s.evict(pod, object{"dryRun": []any{"All"}})
		select {
		case request = <-g.asked:
			return true
		default:
			return false
		}
	}, s.patience, 100*time.Millisecond)
	return request
}

// TestEvictionGuard: each row has a namespace of its own, which is what its webhook looks at.
func TestEvictionGuard(t *testing.T) {
	root := labOnly(t)
	for name, check := range map[string]func(s *space, pod string){
		"is told who is to go":                   guardTold,
		"refuses with its own code and text":     guardRefuses,
		"is asked on dry run too":                guardDryRun,
		"that is gone is ignored, if it says so": guardGone,
		"that is gone refuses, if it says so":    guardFails,
	} {
		root.row(name, func(s *space) {
			s = newSpace(s.T, s.backend)
			check(s, s.plane("m", 1, members(nil))[0].name())
		})
	}
}

func guardTold(s *space, pod string) {
	g, _ := s.guarded("Ignore")
	request := g.known(s, pod)
	require.Equal(s, "pods eviction CREATE", request.text("resource", "resource")+" "+request.text("subResource")+" "+request.text("operation"))
	require.Equal(s, pod+" "+s.name, request.text("name")+" "+request.text("namespace"))
	require.Equal(s, "policy v1 Eviction", request.text("kind", "group")+" "+request.text("kind", "version")+" "+request.text("kind", "kind"))
	require.Equal(s, pod, request.text("object", "metadata", "name"))
	require.Equal(s, `["All"]`, request.text("object", "deleteOptions", "dryRun"))
	require.Equal(s, "false", request.text("dryRun"), "the request itself is none")
	s.ask(http.MethodPost, s.path(pods, pod)+"/eviction?dryRun=All", object{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": object{"name": pod}})
	require.Equal(s, "true", (<-g.asked).text("dryRun"))
}

func guardRefuses(s *space, pod string) {
	g, _ := s.guarded("Ignore")
	g.known(s, pod)
	g.answer.Store(&object{"allowed": false, "status": object{"code": 429, "reason": "TooManyRequests", "message": "another member is down", "details": object{"retryAfterSeconds": 7}}})
	a := s.ask(http.MethodPost, s.path(pods, pod)+"/eviction", object{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": object{"name": pod}})
	require.Equal(s, `429 TooManyRequests: admission webhook "guard.contract.invalid" denied the request: another member is down`, a.String())
	require.Equal(s, "7", a.body.text("details", "retryAfterSeconds"))
	s.stays("it runs", "Running", func() string { return s.vmi("m-0").phase() })
	g.answer.Store(&object{"allowed": true})
	require.Equal(s, "201", s.evict(pod, nil))
}

func guardDryRun(s *space, pod string) {
	g, _ := s.guarded("Ignore")
	g.known(s, pod)
	g.answer.Store(&object{"allowed": false, "status": object{"code": 429, "message": "no"}})
	require.Equal(s, 429, codeOf(s.evict(pod, object{"dryRun": []any{"All"}})))
}

func guardGone(s *space, pod string) {
	g, server := s.guarded("Ignore")
	g.known(s, pod)
	server.Close()
	require.Equal(s, "201", s.evict(pod, nil))
}

func guardFails(s *space, pod string) {
	g, server := s.guarded("Fail")
	g.known(s, pod)
	server.Close()
	require.Regexp(s, `^500 InternalError: Internal error occurred: failed calling webhook "guard.contract.invalid": `, s.evict(pod, nil))
}
