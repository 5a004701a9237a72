package guard

import (
	"crypto/x509"
	"log/slog"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestGuardAllowsOneOfTwoConcurrentEvictions(t *testing.T) {
	now := fixture.Started.Add(time.Hour)
	cache := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(fixture.Host(0), fixture.Host(1), fixture.Host(2)).
		WithObjects(fixture.Namespaced(fixture.ControlPlane("cp1"))...).WithObjects(fixture.Namespaced(fixture.ControlPlane("cp2"))...).Build()
	g := newGuard(cache, Options{Now: func() time.Time { return now }, Logger: slog.New(slog.DiscardHandler)})
	review := func(namespace, pod, eviction string) admission.Response {
		var r admission.Request
		r.Namespace, r.Name, r.Object.Raw = namespace, pod, []byte(eviction)
		return g.Handle(t.Context(), r)
	}
	require.True(t, review("cp1", "launcher-prod-2", `{"deleteOptions": {"dryRun": ["All"]}}`).Allowed)
	require.True(t, review("cp1", "launcher-prod-0", "{}").Allowed, "a dry run must not block other members")
	require.True(t, review("cp1", "launcher-prod-0", "{}").Allowed)
	require.Equal(t, &metav1.Status{Code: http.StatusTooManyRequests, Reason: "TooManyRequests", Message: "member prod-0 of prod is being evicted"},
		review("cp1", "launcher-prod-1", "{}").Result)
	require.True(t, review("cp1", "any-other-pod", "{}").Allowed)
	require.True(t, review("cp2", "launcher-prod-1", "{}").Allowed)
	now = now.Add(maxCacheLag)
	require.True(t, review("cp1", "launcher-prod-1", "{}").Allowed, "an eviction that never happened must expire")
}

func TestEveryReplicaIsTrustedThroughARenewal(t *testing.T) {
	config := &admissionv1.ValidatingWebhookConfiguration{ObjectMeta: metav1.ObjectMeta{Name: objectName}, Webhooks: []admissionv1.ValidatingWebhook{
		{ClientConfig: admissionv1.WebhookClientConfig{Service: &admissionv1.ServiceReference{Namespace: "ours", Name: "guard"}}},
	}}
	cluster := fake.NewClientBuilder().WithObjects(config).Build()
	a := &certificate{reader: cluster, client: cluster, namespace: "ours", now: time.Now}
	b := &certificate{reader: cluster, client: cluster, namespace: "ours", now: time.Now}
	_, err := a.current(nil)
	require.Error(t, err, "not ready before the first sync")
	require.NoError(t, a.sync(t.Context()))
	syncAndVerify := func(c *certificate) []byte {
		require.NoError(t, c.sync(t.Context()))
		require.NoError(t, cluster.Get(t.Context(), client.ObjectKeyFromObject(config), config))
		roots := x509.NewCertPool()
		roots.AppendCertsFromPEM(config.Webhooks[0].ClientConfig.CABundle)
		for _, replica := range []*certificate{a, b} {
			_, err := replica.serving.Load().Leaf.Verify(x509.VerifyOptions{Roots: roots, DNSName: "guard.ours.svc"})
			require.NoError(t, err)
		}
		return c.serving.Load().Leaf.Raw
	}
	first := syncAndVerify(b)
	config.Webhooks[0].ClientConfig.CABundle = nil
	require.NoError(t, cluster.Update(t.Context(), config))
	require.Equal(t, first, syncAndVerify(a))

	a.now = func() time.Time { return time.Now().AddDate(0, 9, 0) }
	require.Equal(t, first, syncAndVerify(a), "a new certificate must be trusted before it is served")
	a.now = time.Now
	second := syncAndVerify(a)
	require.NotEqual(t, first, second)
	require.Equal(t, second, syncAndVerify(b))
}
