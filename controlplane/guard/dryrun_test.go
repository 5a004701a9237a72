package guard

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// check-drain sends a dry run for each member on a node, and that many at once.
func TestManyDryRunsNeitherTimeOutNorDelayAnEviction(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, fixture.ControlPlane("cp1"), fixture.ControlPlane("cp2"))
		slowAPI := interceptor.NewClient(c, interceptor.Funcs{
			List: func(ctx context.Context, api client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				time.Sleep(50 * time.Millisecond)
				return api.List(ctx, list, options...)
			},
		})
		g := newGuard(c, slowAPI, c.recorder, Options{Namespace: "ours", Now: func() time.Time { return c.now }, Logger: slog.New(slog.DiscardHandler)})
		evict := func(namespace, eviction string) (denial string, took time.Duration) {
			request := admission.Request{}
			request.Namespace = namespace
			request.Name = "launcher-prod-0"
			request.Object.Raw = []byte(eviction)
			started := time.Now()
			return g.Handle(t.Context(), request).Result.Message, time.Since(started)
		}
		_, alone := evict("cp2", dryRun)

		denials := make([]string, parallel.Limit)
		var dryRuns sync.WaitGroup
		for i := range denials {
			dryRuns.Go(func() { denials[i], _ = evict("cp1", dryRun) })
		}
		synctest.Wait()
		denial, took := evict("cp2", "{}")
		dryRuns.Wait()
		require.Empty(t, denial)
		require.Equal(t, alone, took)
		require.Equal(t, make([]string, parallel.Limit), denials)
	})
}

func TestDryRunDoesNotFailWhileADrainKeepsWritingTheLease(t *testing.T) {
	c := newCluster(t, fixture.ControlPlane("cp1"), fixture.ControlPlane("cp2"))
	require.Empty(t, c.review("cp2/prod-0", "{}"))
	c.WithWatch = interceptor.NewClient(c.WithWatch, interceptor.Funcs{
		Update: func(_ context.Context, _ client.WithWatch, o client.Object, _ ...client.UpdateOption) error {
			return apierrors.NewConflict(coordinationv1.Resource("leases"), o.GetName(), errors.New("changed"))
		},
	})
	require.Empty(t, c.review("cp1/prod-0", dryRun))
	require.Contains(t, c.review("cp1/prod-0", "{}"), "failed to evaluate the eviction")
}
