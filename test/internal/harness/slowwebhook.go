package harness

import (
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// SlowWebhook is somebody else's validating webhook, such as a policy engine's whose pod is on a lost node. It lets every request
// pass, but only after a delay. Dry runs do not wait.
type SlowWebhook struct {
	// Delay is at most 30 s, after which the API server stops waiting and lets the request pass.
	Delay time.Duration
	// Namespace has the pods whose Deletions and Evictions are delayed.
	Namespace            string
	Deletions, Evictions bool
}

const webhookConfigurations = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations"

// Install returns once the API server calls the webhook. It is removed by remove, or when the test ends.
func (w SlowWebhook) Install(t testing.TB, l *Lab) (remove func()) {
	t.Helper()
	var wasCalled atomic.Bool
	server := NewServer(t, w.handler(&wasCalled))
	server.StartTLS()
	authority := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	name := "slow-" + w.Namespace
	l.api.Must(t, "POST "+webhookConfigurations, Raw(fmt.Sprintf(`{"metadata": {"name": %q}, "webhooks": [{
		"name": "slow.example.com", "clientConfig": {"url": %q, "caBundle": %q}, "rules": [%s],
		"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": %q}},
		"failurePolicy": "Ignore", "timeoutSeconds": 30, "sideEffects": "None", "admissionReviewVersions": ["v1"]}]}`,
		name, server.URL, base64.StdEncoding.EncodeToString(authority), w.rules(), w.Namespace)))
	remove = func() { l.api.Do(t, "DELETE "+webhookConfigurations+"/"+name, nil) }
	t.Cleanup(remove)

	Eventually(t, func() bool {
		l.api.Must(t, "POST /api/v1/namespaces/"+w.Namespace+"/configmaps?dryRun=All", Raw(`{"metadata": {"name": "probe"}}`))
		return wasCalled.Load()
	}, "the API server calls the slow webhook")
	return remove
}

func (w SlowWebhook) rules() string {
	const rule = `{"apiGroups": [""], "apiVersions": ["v1"], "operations": [%q], "resources": [%q]}`
	rules := []string{fmt.Sprintf(rule, "CREATE", "configmaps")} // for the probe
	if w.Deletions {
		rules = append(rules, fmt.Sprintf(rule, "DELETE", "pods"))
	}
	if w.Evictions {
		rules = append(rules, fmt.Sprintf(rule, "CREATE", "pods/eviction"))
	}
	return strings.Join(rules, ",")
}

func (w SlowWebhook) handler(wasCalled *atomic.Bool) http.HandlerFunc {
	return func(out http.ResponseWriter, r *http.Request) {
		var review struct {
			Request struct {
				UID      string
				DryRun   bool
				Resource struct{ Resource string }
			}
		}
		if err := json.NewDecoder(r.Body).Decode(&review); err != nil {
			http.Error(out, err.Error(), http.StatusBadRequest)
			return
		}
		wasCalled.Store(true)
		if !review.Request.DryRun && review.Request.Resource.Resource == "pods" {
			select {
			case <-time.After(w.Delay):
			case <-r.Context().Done():
			}
		}
		out.Header().Set("Content-Type", "application/json")
		const allowed = `{"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "response": {"uid": %q, "allowed": true}}`
		_, _ = fmt.Fprintf(out, allowed, review.Request.UID) // the API server may have stopped waiting
	}
}
