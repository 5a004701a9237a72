package hosting

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

var prod = client.ObjectKey{Namespace: "cp", Name: "prod"}

func newLease(namespace string, renewed time.Time, stale ...client.ObjectKey) *coordinationv1.Lease {
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: markers.TargetHealthLease}}
	Freshness{Renewed: renewed, Duration: time.Minute, Stale: StaleList(stale)}.StoreIn(lease)
	return lease
}

var errForbidden = apierrors.NewForbidden(schema.GroupResource{}, "", nil)

func TestOtherLeasesDoNotAffectVerdicts(t *testing.T) {
	now := time.Now().Truncate(time.Second)
	other := newLease("ours", now.Add(-time.Hour))
	other.Name = "other"
	guard := &admissionv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: "kubevirt-redfish-guard"},
		Webhooks:   []admissionv1.ValidatingWebhook{{ClientConfig: admissionv1.WebhookClientConfig{Service: &admissionv1.ServiceReference{Namespace: "ours"}}}},
	}
	for name, c := range map[string]struct {
		leases []client.Object
		want   time.Time
	}{
		"no Lease":          {[]client.Object{other}, time.Time{}},
		"current":           {[]client.Object{newLease("ours", now, client.ObjectKey{Namespace: "cp", Name: "prod2"}, client.ObjectKey{Namespace: "acp", Name: "prod"})}, now.Add(time.Minute)},
		"a tenant's Leases": {[]client.Object{newLease("cp", now.Add(time.Hour)), newLease("ours", now), newLease("z", now.Add(time.Hour))}, now.Add(time.Minute)},
		"a tenant's expiry": {[]client.Object{guard, newLease("cp", now.Add(-time.Hour)), newLease("ours", now), newLease("z", now, prod)}, now.Add(time.Minute)},
		"stale":             {[]client.Object{newLease("cp", now), newLease("ours", now, prod)}, now.Add(-time.Minute)},
	} {
		objects, err := Read(t.Context(), fake.NewClientBuilder().WithScheme(Scheme()).WithObjects(c.leases...).Build(), prod)
		require.NoError(t, err, name)
		require.WithinDuration(t, c.want, objects.VerdictsExpire, 0, name)
	}
}

func TestForbiddenLeaseMeansNoExpiry(t *testing.T) {
	c := fake.NewClientBuilder().WithScheme(Scheme()).WithObjects(newLease("ours", time.Now())).WithInterceptorFuncs(interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if _, leases := list.(*coordinationv1.LeaseList); leases {
				return errForbidden
			}
			return c.List(ctx, list, options...)
		},
	}).Build()
	objects, err := Read(t.Context(), c, prod)
	require.NoError(t, err)
	require.Zero(t, objects.VerdictsExpire)
}

func TestStaleListIsBoundedAndOmitsNoControlPlane(t *testing.T) {
	now := time.Now()
	for name, c := range map[string]struct {
		planes, namespaces        int
		neighborOK, otherTenantOK bool
	}{
		"by name":      {1000, 1000, true, true},
		"by namespace": {5000, 10, false, true},
		"all":          {5000, 5000, false, false},
	} {
		var stale []client.ObjectKey
		for n := range c.planes {
			stale = append(stale, client.ObjectKey{Namespace: fmt.Sprintf("%063d", n%c.namespaces), Name: fmt.Sprintf("%063d", n)})
		}
		f := Freshness{Renewed: now, Duration: time.Minute, Stale: StaleList(stale)}
		require.LessOrEqual(t, len(f.Stale), maxStaleBytes, name)
		for _, plane := range stale {
			require.True(t, f.Expiry(plane).Before(now), name)
		}
		require.Equal(t, c.neighborOK, f.Expiry(client.ObjectKey{Namespace: stale[0].Namespace, Name: "other"}).After(now), name)
		require.Equal(t, c.otherTenantOK, f.Expiry(prod).After(now), name)
	}
}

func TestPlainRenewalTriggersNoReconcile(t *testing.T) {
	now := time.Now()
	triggers := func(old *coordinationv1.Lease) bool {
		return FreshnessChanged.Update(event.UpdateEvent{ObjectOld: old, ObjectNew: newLease("ours", now)})
	}
	require.False(t, triggers(newLease("ours", now.Add(-time.Second))))
	require.True(t, triggers(newLease("ours", now, prod)))
	require.True(t, triggers(newLease("ours", now.Add(-time.Hour))))
}
