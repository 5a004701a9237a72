package preflight

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

func TestAGenerationIsCheckedUntilItPasses(t *testing.T) {
	const otherKey = "VirtualizedControlPlane foreign/foreign"
	c, recorder, now := clusterWith(t, objects{otherKey: validObjects()[planeKey]}), events.NewFakeRecorder(9), time.Unix(1, 0)
	var clusterLists, namespaceLists int
	r := &reconciler{cached: c, recorder: recorder, resolve: resolve, now: func() time.Time { return now }}
	r.live = afterList(c, func(_ client.ObjectList, o *client.ListOptions) error {
		if o.Namespace == "" {
			clusterLists++
		} else {
			namespaceLists++
		}
		return nil
	})
	type outcome struct {
		clusterLists, namespaceLists, events int
		requeue                              time.Duration
	}
	run := func(key client.ObjectKey) outcome {
		clusterLists, namespaceLists = 0, 0
		next, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: key})
		require.NoError(t, err)
		return outcome{clusterLists, namespaceLists, len(recorder.Events), next.RequeueAfter}
	}
	other := &v1alpha1.VirtualizedControlPlane{ObjectMeta: metav1.ObjectMeta{Namespace: "foreign", Name: "foreign"}}

	require.Equal(t, outcome{13, 6, 1, retryAfter}, run(prod))
	require.Equal(t, outcome{0, 6, 2, retryAfter}, run(client.ObjectKeyFromObject(other)), "the cluster snapshot is shared")
	failed := planeOf(t, c)
	now = now.Add(retryAfter)
	require.Equal(t, outcome{13, 6, 2, retryAfter}, run(prod))
	require.Equal(t, failed, planeOf(t, c), "an unchanged condition is not rewritten")

	require.NoError(t, c.Delete(t.Context(), other))
	now = now.Add(retryAfter)
	require.Equal(t, outcome{13, 6, 3, 0}, run(prod))
	require.Equal(t, outcome{0, 0, 3, 0}, run(prod))

	changed := planeOf(t, c)
	changed.Generation, changed.Spec.Readiness.Exec = 2, []string{"ls"}
	require.NoError(t, c.Update(t.Context(), changed))
	require.Equal(t, outcome{13, 6, 4, 0}, run(prod), "no snapshot from before the change is used")
	require.Equal(t, "PassedWithWarnings", currentCondition(planeOf(t, c)).Reason)
}

func TestConcurrentlyWrittenConditionsArePreserved(t *testing.T) {
	c := clusterWith(t, nil)
	interfere := sync.OnceFunc(func() {
		plane := planeOf(t, c)
		plane.Status.Conditions = []metav1.Condition{{Type: v1alpha1.Placed}}
		require.NoError(t, c.Status().Update(t.Context(), plane))
	})
	r := &reconciler{live: c, recorder: &events.FakeRecorder{}, resolve: resolve, now: time.Now, cached: interceptor.NewClient(c, interceptor.Funcs{
		SubResourcePatch: func(ctx context.Context, c client.Client, _ string, o client.Object, p client.Patch, _ ...client.SubResourcePatchOption) error {
			interfere()
			return c.Status().Patch(ctx, o, p)
		},
	})}
	_, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: prod})
	require.NoError(t, err)
	require.Len(t, planeOf(t, c).Status.Conditions, 2)
}

func TestCheckWaitsForAnAdoption(t *testing.T) {
	c := clusterWith(t, nil)
	plane := planeOf(t, c)
	plane.Spec.Members = []v1alpha1.Member{{Name: "master-0"}}
	require.NoError(t, c.Update(t.Context(), plane))
	r := &reconciler{cached: c, live: c, recorder: &events.FakeRecorder{}, resolve: resolve, now: stoppedClock}
	before := &snapshot{done: make(chan struct{})}
	r.fill(t.Context(), before)
	before.err = context.Canceled
	r.snapshot.Store(before)
	for _, reason := range []string{"AwaitingAdoption", "Provisioned"} {
		plane.Status.Conditions = []metav1.Condition{{Type: v1alpha1.Provisioned, Reason: reason}}
		require.NoError(t, c.Status().Update(t.Context(), plane))
		_, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: prod})
		require.NoError(t, err, "a snapshot from before the adoption must not be used")
		require.Equal(t, reason == "Provisioned", currentCondition(planeOf(t, c)) != nil)
	}
}

func TestWarningOfAMissingSecretEndsWhenItArrives(t *testing.T) {
	c := clusterWith(t, objects{planeKey: "spec: {userData: {secretNames: [data]}}"})
	r := &reconciler{cached: c, live: c, recorder: &events.FakeRecorder{}, resolve: resolve, now: time.Now}
	check := func(wantReason string, wantRequeue time.Duration) {
		next, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: prod})
		require.NoError(t, err)
		require.Equal(t, wantReason, currentCondition(planeOf(t, c)).Reason)
		require.Equal(t, wantRequeue, next.RequeueAfter)
	}
	check("PassedWithWarnings", retryAfter)
	require.NoError(t, c.Create(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "site", Name: "data"}, Data: map[string][]byte{"userdata": {1}}}))
	check("Passed", 0)
}

func stoppedClock() time.Time { return time.Unix(1, 0) }

func TestSpecsThatChangeTogetherShareTheirLists(t *testing.T) {
	second := client.ObjectKey{Namespace: prod.Namespace, Name: "second"}
	c, now := clusterWith(t, objects{"VirtualizedControlPlane " + second.String(): validObjects()[planeKey]}), stoppedClock()
	const listTime = 100 * time.Millisecond
	lists := 0
	r := &reconciler{cached: c, recorder: &events.FakeRecorder{}, resolve: resolve, now: func() time.Time { return now }}
	r.live = afterList(c, func(client.ObjectList, *client.ListOptions) error {
		lists, now = lists+1, now.Add(listTime)
		return nil
	})
	run := func(key client.ObjectKey) (int, time.Duration) {
		lists = 0
		next, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: key})
		require.NoError(t, err)
		return lists, next.RequeueAfter
	}
	first, _ := run(prod)
	shared, _ := run(second)
	require.Zero(t, shared)

	changed := planeOf(t, c)
	changed.Generation++
	require.NoError(t, c.Update(t.Context(), changed))
	inPause, pause := run(prod)
	require.Zero(t, inPause)
	require.Nil(t, currentCondition(planeOf(t, c)), "it waits for facts that are newer than its spec")
	now = now.Add(pause)
	again, _ := run(prod)
	require.Equal(t, first, again)
	require.NotNil(t, currentCondition(planeOf(t, c)))
}
