package platform

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"

	registrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

// rule is an admission webhook. All are registered as mutating ones, which can also deny.
type rule struct {
	resource   string
	operations []registrationv1.OperationType
	admit      func(context.Context, *cluster, admission.Request) admission.Response
}

// review is an admission request with its objects. Those that the operation lacks are empty.
type review[T any] struct {
	admission.Request
	object, old T
}

// newRule makes a rule of a function that may change r.object, and returns an error to deny the request.
func newRule[T any](resource string, admit func(context.Context, *cluster, *review[T]) error, operations ...registrationv1.OperationType) rule {
	return rule{resource, operations, func(ctx context.Context, c *cluster, request admission.Request) admission.Response {
		r := &review[T]{Request: request}
		for into, raw := range map[*T][]byte{&r.object: request.Object.Raw, &r.old: request.OldObject.Raw} {
			if err := json.Unmarshal(raw, into); len(raw) > 0 && err != nil {
				return admission.Errored(http.StatusBadRequest, err)
			}
		}
		before, _ := json.Marshal(r.object) // it has just been decoded
		if err := admit(ctx, c, r); err != nil {
			return denial(err)
		}
		after, _ := json.Marshal(r.object)
		return admission.PatchResponseFromRaw(before, after)
	}}
}

// conflictError denies a request with 409 instead of 422.
type conflictError struct{ error }

func denial(err error) admission.Response {
	if _, isConflict := errors.AsType[conflictError](err); isConflict {
		return admission.Errored(http.StatusConflict, err)
	}
	return admission.Errored(http.StatusUnprocessableEntity, err)
}

func (c *cluster) serveRules(rules []rule) {
	mux := http.NewServeMux()
	url, ca := c.serveTLS(mux)
	config := &registrationv1.MutatingWebhookConfiguration{ObjectMeta: metav1.ObjectMeta{Name: c.namespace}}
	for i, r := range rules {
		name := fmt.Sprintf("rule-%d.platform.test", i)
		handle := func(ctx context.Context, request admission.Request) admission.Response {
			return r.admit(ctx, c, request)
		}
		mux.Handle("/"+name, &admission.Webhook{Handler: admission.HandlerFunc(handle)})
		config.Webhooks = append(config.Webhooks, registrationv1.MutatingWebhook{
			Name: name, AdmissionReviewVersions: []string{"v1"}, SideEffects: new(registrationv1.SideEffectClassNone), TimeoutSeconds: new(int32(30)),
			ClientConfig:      registrationv1.WebhookClientConfig{URL: new(url + "/" + name), CABundle: ca},
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: c.namespace}},
			Rules: []registrationv1.RuleWithOperations{{
				Operations: r.operations, Rule: registrationv1.Rule{APIGroups: []string{"*"}, APIVersions: []string{"*"}, Resources: []string{r.resource}},
			}},
		})
	}
	c.create(config)
}

func (c *cluster) serveTLS(handler http.Handler) (url string, ca []byte) {
	server := httptest.NewTLSServer(handler)
	c.t.Cleanup(server.Close)
	return server.URL, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
}
