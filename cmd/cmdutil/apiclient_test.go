package cmdutil

import (
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// The simulator has KubeVirt's kinds, and lacks those of the controller.
func TestKindWithoutDiscoveryFailsAsItWouldWithDiscovery(t *testing.T) {
	cluster, err := sim.Start(t.Context(), sim.Options{Fleet: sim.DefaultFleet(), Users: []sim.User{{Name: "nobody", Token: "of-nobody", Permissions: []sim.Permission{}}}})
	require.NoError(t, err)
	defer cluster.Close()
	key := client.ObjectKey{Namespace: "cp1", Name: "absent"}
	for token, isRefusal := range map[string]func(error) bool{cluster.RESTConfig().BearerToken: apierrors.IsNotFound, "of-nobody": apierrors.IsForbidden} {
		config := rest.CopyConfig(cluster.RESTConfig())
		config.BearerToken = token
		c, err := newClient(t.Context(), config)
		require.NoError(t, err)

		require.True(t, isRefusal(c.Get(t.Context(), key, &kubevirtv1.VirtualMachine{})))
		plane := &v1alpha1.VirtualizedControlPlane{Namespace: key.Namespace, Name: key.Name}
		for _, err := range []error{
			c.Get(t.Context(), key, plane), c.List(t.Context(), &v1alpha1.VirtualizedControlPlaneList{}),
			c.Create(t.Context(), plane), c.Patch(t.Context(), plane, client.MergeFrom(plane)),
		} {
			require.True(t, meta.IsNoMatchError(err), err)
			require.ErrorContains(t, err, `"VirtualizedControlPlane"`)
		}
		_, err = c.RESTMapper().RESTMapping(schema.GroupKind{Group: "route.openshift.io", Kind: "Route"})
		require.True(t, meta.IsNoMatchError(err), err)
	}
}

func TestCommandSaysOnceThatItWaitsForTheAPIServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var notices atomic.Int32
		var delay time.Duration
		api := noticeDelay(func() { notices.Add(1) })(promhttp.RoundTripperFunc(func(*http.Request) (*http.Response, error) {
			time.Sleep(delay)
			return nil, http.ErrServerClosed
		}))
		for _, step := range []struct {
			delay   time.Duration
			notices int32
		}{{patience - time.Second, 0}, {patience - time.Second, 0}, {patience + time.Second, 1}, {time.Minute, 1}} {
			delay = step.delay
			_, err := api.RoundTrip(httptest.NewRequest(http.MethodGet, "/", nil)) //nolint:bodyclose // there is no response
			require.Error(t, err)
			require.Equal(t, step.notices, notices.Load())
		}
	})
}
