package maintain

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestMaintainAndAbortConfirmTheRequest(t *testing.T) {
	var out strings.Builder
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node-1"}}
	c := runner{Client: fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(node).Build(), Out: &out, Now: time.Now}
	m := &v1alpha1.HostMaintenance{ObjectMeta: metav1.ObjectMeta{Name: "kernel"}, Spec: v1alpha1.HostMaintenanceSpec{Hosts: []string{node.Name}}}
	require.NoError(t, c.Maintain(t.Context(), m, false))
	require.Contains(t, out.String(), "HostMaintenance kernel created\n")

	m.Status.Phase = v1alpha1.MaintenanceAborted // Abort waits for this, and no controller runs
	require.NoError(t, c.Client.Update(t.Context(), m))
	require.NoError(t, c.Abort(t.Context(), m.Name))
	require.Contains(t, out.String(), "HostMaintenance kernel: abort requested\n")
}

func TestCommandsThatStopWaitingSayWhatGoesOn(t *testing.T) {
	abort := func(ctx context.Context, c runner) error { return c.Abort(ctx, "kernel") }
	follow := func(ctx context.Context, c runner) error {
		return c.Maintain(ctx, &v1alpha1.HostMaintenance{ObjectMeta: metav1.ObjectMeta{Name: "kernel"}}, true)
	}
	const recorded, advice = "the abort of HostMaintenance kernel is recorded, ", "to uncordon the node now: kubectl uncordon host-0\n"
	for name, test := range map[string]struct {
		run              func(context.Context, runner) error
		timeout          time.Duration
		observed, leader bool
		want             string
		advises          bool
	}{
		"no controller": {run: abort, timeout: time.Minute, advises: true, want: recorded + "but no controller seems to be running; it completes when one does"},
		"none so far":   {run: abort, timeout: time.Second, advises: true, want: "timed out; " + recorded + "but no controller has responded yet"},
		"none any more": {run: abort, timeout: time.Minute, observed: true, want: recorded + "but no controller holds the leader Lease; unless one runs with --leader-elect=false, the abort waits"},
		"a slow abort":  {run: abort, timeout: time.Minute, observed: true, leader: true, want: "timed out; " + recorded + "and the controller will complete it: busy"},
		"follow":        {run: follow, timeout: time.Second, want: "timed out; HostMaintenance kernel continues (0/1 busy); to stop it: kubevirt-redfish abort kernel"},
	} {
		synctest.Test(t, func(t *testing.T) {
			c, out := newRestartRunner(fixture.ControlPlane("cp1"))
			m := &v1alpha1.HostMaintenance{ObjectMeta: metav1.ObjectMeta{Name: "kernel", Generation: 2}, Status: v1alpha1.HostMaintenanceStatus{Progress: "0/1", Message: "busy"}}
			if test.observed {
				m.Status.ObservedGeneration = m.Generation
			}
			create(t, c, m, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "host-0", Annotations: map[string]string{markers.CordonedBy: m.Name}}})
			if test.leader {
				create(t, c, &coordinationv1.Lease{
					ObjectMeta: metav1.ObjectMeta{Namespace: "ours", Name: markers.LeaderLease},
					Spec:       coordinationv1.LeaseSpec{RenewTime: new(metav1.NowMicro()), LeaseDurationSeconds: new(int32(3600))},
				})
			}
			ctx, cancel := context.WithTimeout(t.Context(), test.timeout)
			defer cancel()
			require.EqualError(t, test.run(ctx, c), test.want, name)
			require.Equal(t, test.advises, strings.HasSuffix(out.String(), advice), name)
		})
	}
}

func TestReleaseReturnsOnceTheHoldHasEndedOrWarns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, out := newRestartRunner(fixture.ControlPlane("cp1"))
		m := &v1alpha1.HostMaintenance{ObjectMeta: metav1.ObjectMeta{Name: "kernel"}}
		m.Status.Hosts = []v1alpha1.HostStatus{{Name: "host-0", Step: v1alpha1.HostHolding}}
		create(t, c, m)
		require.NoError(t, c.Release(t.Context(), ""))
		require.Contains(t, out.String(), "host-0 is still held")

		out.Reset()
		require.NoError(t, c.refresh(t.Context(), m))
		m.Status.Hosts[0].Step = v1alpha1.HostReturning
		start := time.Now()
		time.AfterFunc(time.Second, func() { _ = c.Client.Update(t.Context(), m) })
		require.NoError(t, c.Release(t.Context(), ""))
		require.GreaterOrEqual(t, time.Since(start), time.Second)
		require.Equal(t, "node host-0 released\n", out.String())
	})
}

func TestWaitingEndsOnADenialAndOutlastsAnOutage(t *testing.T) {
	for name, run := range map[string]func(context.Context, runner) error{
		"follow": func(ctx context.Context, c runner) error {
			return c.Maintain(ctx, &v1alpha1.HostMaintenance{ObjectMeta: metav1.ObjectMeta{Name: "kernel"}}, true)
		},
		"abort": func(ctx context.Context, c runner) error { return c.Abort(ctx, "kernel") },
		"restart": func(ctx context.Context, c runner) error {
			return c.Restart(ctx, RestartOptions{Plane: restartedPlane, Timeout: time.Hour})
		},
		"watch": func(ctx context.Context, c runner) error {
			return c.Watch(ctx, Scope{}, func(*Report) error { return nil })
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			c, out := newRestartRunner(fixture.ControlPlane("cp1"))
			create(t, c, &v1alpha1.HostMaintenance{ObjectMeta: metav1.ObjectMeta{Name: "kernel"}})
			start := time.Now()
			c.Client = withFailingReads(c.Client, func() error {
				if time.Since(start) > 10*time.Second {
					return apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("the role is gone"))
				}
				if time.Since(start) > time.Second {
					return apierrors.NewServiceUnavailable("restarting")
				}
				return nil
			})
			ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
			defer cancel()
			require.ErrorContains(t, run(ctx, c), "the role is gone", name)
			require.NoError(t, ctx.Err(), name)
			require.Equal(t, 1, strings.Count(out.String(), "restarting"), "%s: %s", name, out)
		})
	}
}

// withFailingReads returns a client whose reads fail while failure returns an error.
func withFailingReads(c client.WithWatch, failure func() error) client.WithWatch {
	return interceptor.NewClient(c, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
			if err := failure(); err != nil {
				return err
			}
			return c.Get(ctx, key, o, options...)
		},
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if err := failure(); err != nil {
				return err
			}
			return c.List(ctx, list, options...)
		},
	})
}
