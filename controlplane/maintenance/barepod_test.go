package maintenance

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/client-go/tools/events"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func newPodCluster(objects ...client.Object) client.WithWatch {
	scheme := hosting.Scheme()
	// The default tracker cannot track a VMI.
	tracker := clienttesting.NewObjectTracker(scheme, serializer.NewCodecFactory(scheme).UniversalDecoder())
	return fake.NewClientBuilder().WithScheme(scheme).WithObjectTracker(tracker).WithObjects(objects...).
		WithStatusSubresource(&v1alpha1.HostMaintenance{}).
		WithIndex(&corev1.Pod{}, "spec.nodeName", func(o client.Object) []string { return []string{o.(*corev1.Pod).Spec.NodeName} }).Build()
}

func barePodOn(node string) *corev1.Pod {
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "notebook-" + node}, Spec: corev1.PodSpec{NodeName: node}}
}

func TestOnlyPodsThatNothingWouldCreateAgainAreBare(t *testing.T) {
	const (
		launcher   = "metadata: {ownerReferences: [{kind: VirtualMachineInstance, uid: vmi, controller: true}]}"
		ifPossible = "spec: {evictionStrategy: LiveMigrateIfPossible}"
		migratable = "status: {conditions: [{type: LiveMigratable, status: 'True'}]}"
	)
	for name, c := range map[string]struct {
		pod, vmi string
		isBare   bool
	}{
		"no owner":                     {isBare: true},
		"pending":                      {pod: "status: {phase: Pending}", isBare: true},
		"an owner but no controller":   {pod: "metadata: {ownerReferences: [{kind: ConfigMap}]}", isBare: true},
		"a ReplicaSet's":               {pod: "metadata: {ownerReferences: [{kind: ReplicaSet, uid: set, controller: true}]}"},
		"succeeded":                    {pod: "status: {phase: Succeeded}"},
		"failed":                       {pod: "status: {phase: Failed}"},
		"mirror":                       {pod: "metadata: {annotations: {kubernetes.io/config.mirror: a}}"},
		"terminating":                  {pod: "metadata: {deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: [a]}"},
		"a VM's":                       {pod: launcher, vmi: "metadata: {ownerReferences: [{kind: VirtualMachine, controller: true}]}"},
		"a lone VMI's":                 {pod: launcher, isBare: true},
		"a lone VMI that must migrate": {pod: launcher, vmi: "spec: {evictionStrategy: LiveMigrate}"},
		"a lone VMI that can migrate":  {pod: launcher, vmi: ifPossible + "\n" + migratable},
		"a lone VMI that cannot":       {pod: launcher, vmi: ifPossible, isBare: true},
		"our importer": {
			pod: "metadata: {labels: {app.kubernetes.io/managed-by: kubevirt-redfish, app.kubernetes.io/component: importer}}",
		},
		"OpenShift's guard":     {pod: "metadata: {namespace: openshift-etcd, name: etcd-guard-host-0, labels: {app: guard}}"},
		"OpenShift's installer": {pod: "metadata: {namespace: openshift-etcd, name: installer-7-retry-1-host-0, labels: {app: installer}}"},
		"OpenShift's pruner":    {pod: "metadata: {namespace: openshift-etcd, name: revision-pruner-7-host-0, labels: {app: pruner}}"},
		"a team's guard":        {pod: "metadata: {name: etcd-guard-host-0, labels: {app: guard}}", isBare: true},
		"a copy of a guard":     {pod: "metadata: {namespace: openshift-etcd, name: guard-host-0-copy, labels: {app: guard}}", isBare: true},
		"another in OpenShift":  {pod: "metadata: {namespace: openshift-etcd, name: backup-host-0}", isBare: true},
	} {
		pod := barePodOn("host-0")
		vmi := &kubevirtv1.VirtualMachineInstance{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "vmi", UID: "vmi"}}
		require.NoError(t, yaml.Unmarshal([]byte(c.pod), pod), name)
		require.NoError(t, yaml.Unmarshal([]byte(c.vmi), vmi), name)
		cluster := newPodCluster(pod, vmi, barePodOn("host-1"))
		bare, err := ReadBarePods(t.Context(), cluster, cluster, []string{"host-0"})
		require.NoError(t, err, name)
		require.Equal(t, c.isBare, len(bare["host-0"]) > 0, name)
	}
}

// The same holds for a drain that an older release began, which made no check.
func TestBarePodThatArrivesAfterTheCheckStopsAllEvictions(t *testing.T) {
	s := stateAt(v1alpha1.HostDraining)
	s.pods = append(s.pods, *barePodOn("host-0"))
	d := s.decide()
	require.Empty(t, d.verb)
	require.Contains(t, d.reason, "team/notebook-host-0")

	s.Spec.Timeouts.Drain = "30m"
	require.Equal(t, v1alpha1.HostReturning, s.decide().status.Hosts[0].Step)

	s.Spec.Timeouts.Drain, s.Spec.DeleteBarePods = "", true
	require.Equal(t, evict, s.decide().verb)
}

// podCheck is a controller with one maintenance of three nodes that have no members.
type podCheck struct {
	t *testing.T
	client.WithWatch
	reconciler *Reconciler
	m          *v1alpha1.HostMaintenance
	now        time.Time
	// lists counts the live lists of pods.
	lists chan struct{}
}

func newPodCheck(t *testing.T, onFailure v1alpha1.FailurePolicy, pods ...client.Object) *podCheck {
	m := &v1alpha1.HostMaintenance{ObjectMeta: metav1.ObjectMeta{Name: "m", UID: "original"}}
	m.Spec.Hosts, m.Spec.OnFailure = []string{"host-0", "host-1", "host-2"}, onFailure
	c := &podCheck{t: t, m: m, now: fixture.Started, lists: make(chan struct{}, 1000)}
	c.WithWatch = newPodCluster(append(pods, m, fixture.Node(0), fixture.Node(1), fixture.Node(2))...)
	live := interceptor.NewClient(c.WithWatch, interceptor.Funcs{
		List: func(ctx context.Context, api client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if _, isPods := list.(*corev1.PodList); isPods {
				c.lists <- struct{}{}
			}
			return api.List(ctx, list, options...)
		},
	})
	c.reconciler = &Reconciler{
		Client: c.WithWatch, Live: live, Namespace: "ours", Recorder: &events.FakeRecorder{}, Logger: slog.New(slog.DiscardHandler),
		Now: func() time.Time { return c.now },
	}
	return c
}

func (c *podCheck) reconcile(times int) {
	for range times {
		_, err := c.reconciler.Reconcile(c.t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(c.m)})
		require.NoError(c.t, err)
	}
	require.NoError(c.t, c.Get(c.t.Context(), client.ObjectKeyFromObject(c.m), c.m))
}

func (c *podCheck) requireWaitsUncordoned() {
	c.t.Helper()
	require.Equal(c.t, v1alpha1.HostChecking, Current(c.m).Step)
	require.Contains(c.t, c.m.Status.Message, "team/notebook-host-0")
	var node corev1.Node
	require.NoError(c.t, c.Get(c.t.Context(), client.ObjectKey{Name: "host-0"}, &node))
	require.False(c.t, node.Spec.Unschedulable)
}

func TestNodeWithABarePodIsNotCordonedUntilThePodIsGone(t *testing.T) {
	pod := barePodOn("host-0")
	c := newPodCheck(t, v1alpha1.StopOnFailure, pod)
	c.reconcile(6)
	c.requireWaitsUncordoned()

	require.NoError(t, c.Delete(t.Context(), pod))
	c.now = c.now.Add(barePodsMaxAge)
	c.reconcile(6)
	require.Equal(t, v1alpha1.HostHolding, Current(c.m).Step)
}

func TestConsentEndsTheWaitForABarePodAtOnce(t *testing.T) {
	c := newPodCheck(t, v1alpha1.StopOnFailure, barePodOn("host-0"))
	c.reconcile(6)
	c.requireWaitsUncordoned()

	c.m.Spec.DeleteBarePods = true
	require.NoError(t, c.Update(t.Context(), c.m))
	c.reconcile(2)
	require.Equal(t, v1alpha1.HostDraining, Current(c.m).Step)
}

func TestCheckNeverPassesOnAnOldListOfPods(t *testing.T) {
	c := newPodCheck(t, v1alpha1.StopOnFailure)
	c.reconcile(5) // the last one finds no bare pod, and takes the Lease
	require.Len(t, c.lists, 1)
	require.NoError(t, c.Create(t.Context(), barePodOn("host-0")))
	c.reconcile(3)
	c.requireWaitsUncordoned()
}

func TestSkipPassesOverNodesWithBarePods(t *testing.T) {
	c := newPodCheck(t, v1alpha1.SkipOnFailure, barePodOn("host-0"), barePodOn("host-1"))
	c.reconcile(12)
	require.Equal(t, []string{"host-2", "host-0", "host-1"}, namesOf(c.m.Status.Hosts))
	require.Equal(t, v1alpha1.HostHolding, Current(c.m).Step)
}

func TestWaitingMaintenanceRarelyListsPods(t *testing.T) {
	for onFailure, nodes := range map[v1alpha1.FailurePolicy]int{v1alpha1.StopOnFailure: 1, v1alpha1.SkipOnFailure: 3} {
		c := newPodCheck(t, onFailure, barePodOn("host-0"), barePodOn("host-1"), barePodOn("host-2"))
		c.reconcile(30)
		require.Len(t, c.lists, nodes, onFailure)
		c.now = c.now.Add(barePodsMaxAge)
		c.reconcile(30)
		require.Len(t, c.lists, 2*nodes, onFailure)
	}
}
