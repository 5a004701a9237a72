package vcp

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// asScheduled gives the members' pods what the cache leaves out.
func asScheduled(o *quorum.Objects) {
	for i := range o.Launchers {
		o.Launchers[i].Spec.Affinity, o.Launchers[i].Spec.Containers = o.VMIs[i].Spec.Affinity, requesting("16Gi")
	}
}

func (s *testEnv) requireFailover(status metav1.ConditionStatus, reason string) string {
	s.Helper()
	conditions, err := s.reconciler.failover.check(s.Context())
	require.NoError(s, err)
	s.reconciler.failover.publish(conditions)
	s.settle()
	return s.requireCondition(v1alpha1.FailoverReady, status, reason)
}

func TestFailoverReadySaysWhyAMemberWouldStayDown(t *testing.T) {
	s := newTestEnv(t, asScheduled)
	s.requireFailover("False", v1alpha1.ReasonNoSpareNode)

	spare := fixture.Node(3)
	require.NoError(t, s.client.Create(t.Context(), spare))
	s.requireFailover("True", v1alpha1.ReasonRoomAvailable)
	require.NotContains(t, s.warnings(), "FailoverReady")

	large := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "foreign", Name: "foreign"}, Spec: corev1.PodSpec{NodeName: spare.Name, Containers: requesting("120Gi")}}
	require.NoError(t, s.client.Create(t.Context(), large))
	require.Equal(t, "prod-0, prod-1, prod-2: if the member's node is lost, no node on which it may run has enough free memory",
		s.requireFailover("False", v1alpha1.ReasonRoomUsedUp))
	require.Contains(t, s.warnings(), v1alpha1.ReasonRoomUsedUp)

	cordoned := fixture.Node(4)
	cordoned.Spec.Unschedulable = true
	require.NoError(t, s.client.Create(t.Context(), cordoned))
	s.requireFailover("False", v1alpha1.ReasonNodeCordoned)

	t.Log("a new leader keeps the condition until its first round")
	s.reconciler.failover.reports.Store(nil)
	s.settle()
	s.requireCondition(v1alpha1.FailoverReady, "False", v1alpha1.ReasonNodeCordoned)
}

func TestOnlyANodeUnderMaintenanceThatTheMembersCouldUseExplainsALackOfRoom(t *testing.T) {
	down := func(since time.Duration) func(*corev1.Node, time.Time) {
		return func(n *corev1.Node, now time.Time) {
			n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, LastTransitionTime: metav1.NewTime(now.Add(-since))}}
		}
	}
	tainted := func(key string) func(*corev1.Node, time.Time) {
		return func(n *corev1.Node, _ time.Time) {
			n.Spec.Taints = []corev1.Taint{{Key: key, Effect: corev1.TaintEffectNoExecute}}
		}
	}
	for name, c := range map[string]struct {
		edit func(*corev1.Node, time.Time)
		want string
	}{
		"rebooting":       {down(time.Minute), v1alpha1.ReasonNodeCordoned},
		"dead":            {down(time.Hour), v1alpha1.ReasonRoomUsedUp},
		"out of service":  {tainted(corev1.TaintNodeOutOfService), v1alpha1.ReasonRoomUsedUp},
		"of another pool": {tainted("example.com/pool"), v1alpha1.ReasonRoomUsedUp},
		"not for VMs":     {func(n *corev1.Node, _ time.Time) { n.Labels = nil }, v1alpha1.ReasonRoomUsedUp},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t, asScheduled)
			full, cordoned := fixture.Node(3), fixture.Node(4)
			cordoned.Spec.Unschedulable = true
			c.edit(cordoned, s.reconciler.Now())
			large := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "foreign", Name: "foreign"}}
			large.Spec = corev1.PodSpec{NodeName: full.Name, Containers: requesting("120Gi")}
			for _, o := range []client.Object{full, cordoned, large} {
				require.NoError(t, s.client.Create(t.Context(), o))
			}
			s.requireFailover("False", c.want)
		})
	}
}

func TestFailoverFollowsTheClusterWithinFiveMinutesOrSaysThatItCannot(t *testing.T) {
	s := newTestEnv(t, asScheduled)
	synctest.Test(t, func(t *testing.T) {
		outage := time.Now().Add(3 * time.Minute)
		s.reconciler.Live = interceptor.NewClient(s.client.(client.WithWatch), interceptor.Funcs{
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				if time.Now().After(outage) {
					return errors.New("unavailable")
				}
				return c.List(ctx, list, options...)
			},
		})
		rounds := s.reconciler.failover
		queue := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
		defer queue.ShutDown()
		require.NoError(t, rounds.changed.Start(t.Context(), queue))
		nextReason := func() string {
			request, _ := queue.Get()
			queue.Done(request)
			return rounds.reportOf(request.NamespacedName).reason
		}
		go rounds.run(t.Context(), nil)
		require.Equal(t, v1alpha1.ReasonNoSpareNode, nextReason())

		require.NoError(t, s.client.Create(t.Context(), fixture.Node(3)))
		require.Equal(t, v1alpha1.ReasonRoomAvailable, nextReason())
		lastRound := time.Now()
		require.Equal(t, v1alpha1.ReasonFailoverNotChecked, nextReason())
		require.Greater(t, time.Since(lastRound), failoverPeriod, "one failed round changes nothing")
		require.LessOrEqual(t, time.Since(lastRound), 5*time.Minute)
	})
}
