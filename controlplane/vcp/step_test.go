package vcp

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/uuid"
	restfake "k8s.io/client-go/rest/fake"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/client-go/tools/events"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/credentials"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// testEnv runs the reconciler on the fixture's control plane in a fake cluster.
type testEnv struct {
	*testing.T
	reconciler *Reconciler
	client     client.Client
	events     chan string
	// evicted names the member whose eviction was last requested.
	evicted string
	tracker *countingTracker
}

// countingTracker counts the writes to a fake cluster.
type countingTracker struct {
	clienttesting.ObjectTracker
	writes atomic.Int32
}

func (c *countingTracker) Create(r schema.GroupVersionResource, o runtime.Object, namespace string, options ...metav1.CreateOptions) error {
	c.writes.Add(1)
	return c.ObjectTracker.Create(r, o, namespace, options...)
}

func (c *countingTracker) Update(r schema.GroupVersionResource, o runtime.Object, namespace string, options ...metav1.UpdateOptions) error {
	c.writes.Add(1)
	return c.ObjectTracker.Update(r, o, namespace, options...)
}

func (c *countingTracker) Patch(r schema.GroupVersionResource, o runtime.Object, namespace string, options ...metav1.PatchOptions) error {
	c.writes.Add(1)
	return c.ObjectTracker.Patch(r, o, namespace, options...)
}

func (c *countingTracker) Delete(r schema.GroupVersionResource, namespace, name string, options ...metav1.DeleteOptions) error {
	c.writes.Add(1)
	return c.ObjectTracker.Delete(r, namespace, name, options...)
}

func (c *countingTracker) Apply(r schema.GroupVersionResource, o runtime.Object, namespace string, options ...metav1.PatchOptions) error {
	c.writes.Add(1)
	return c.ObjectTracker.Apply(r, o, namespace, options...)
}

func newTestEnv(t *testing.T, edits ...func(*quorum.Objects)) *testEnv {
	t.Helper()
	o := fixture.ControlPlane("cp1")
	o.Plane.Finalizers = []string{markers.Finalizer}
	o.Plane.Annotations = map[string]string{member.UsedAnnotation: ""}
	for i := range o.VMs {
		o.VMs[i].Generation = 1
	}
	for _, edit := range edits {
		edit(o)
	}
	objects := fixture.Namespaced(o)
	for i := range o.VMs {
		disk := vmpolicy.DataVolumes(o.Plane, i)[0]
		objects = append(objects, fixture.Node(i), disk)
	}
	s := newEmptyTestEnv(t, objects...)
	s.settle()
	return s
}

// newEmptyTestEnv has only these objects, and has not reconciled yet.
func newEmptyTestEnv(t *testing.T, objects ...client.Object) *testEnv {
	t.Helper()
	scheme := hosting.Scheme()
	codecs := serializer.NewCodecFactory(scheme)
	tracker := clienttesting.NewObjectTracker(scheme, codecs.UniversalDecoder()) // the default one cannot track a VMI's unsigned fields
	s := &testEnv{T: t, events: make(chan string, 1000), tracker: &countingTracker{ObjectTracker: tracker}}
	s.client = fake.NewClientBuilder().WithScheme(scheme).WithObjectTracker(s.tracker).WithObjects(objects...).WithStatusSubresource(&v1alpha1.VirtualizedControlPlane{}).
		WithInterceptorFuncs(interceptor.Funcs{Create: createWithUID, Delete: s.interceptDelete}).Build()
	core := &restfake.RESTClient{GroupVersion: corev1.SchemeGroupVersion, NegotiatedSerializer: codecs.WithoutConversion()}
	core.Client = restfake.CreateHTTPClient(func(r *http.Request) (*http.Response, error) {
		s.evicted = strings.TrimPrefix(path.Base(path.Dir(r.URL.Path)), "launcher-")
		return &http.Response{StatusCode: http.StatusCreated, Body: io.NopCloser(strings.NewReader(""))}, nil
	})
	s.reconciler = newTestReconciler(s.client, fixture.Started.Add(30*time.Minute))
	s.reconciler.options.Core, s.reconciler.Recorder = core, &events.FakeRecorder{Events: s.events}
	return s
}

// newTestReconciler never starts its watch of Secrets, and so polls them.
func newTestReconciler(c client.Client, now time.Time) *Reconciler {
	r := New(&managed.Env{
		Client: c, Live: c, ServerNamespace: "ours", Recorder: &events.FakeRecorder{}, Logger: slog.New(slog.DiscardHandler),
		Now: func() time.Time { return now },
	}, Options{})
	r.credentials.HashCost, r.credentials.Secrets = bcrypt.MinCost, credentials.NewSecretWatch(nil, "")
	return r
}

// reconcileAll runs each of the three reconcilers once, and the rollout again after a round of capacity. It returns its result.
func (r *Reconciler) reconcileAll(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	_, protectionErr := r.protection.Reconcile(ctx, request)
	_, credentialsErr := r.credentials.Reconcile(ctx, request)
	result, err := r.Reconcile(ctx, request)
	if r.room.Serve(ctx) {
		result, err = r.Reconcile(ctx, request)
	}
	return result, errors.Join(protectionErr, credentialsErr, err)
}

// createWithUID gives a new object a UID, as an API server does.
func createWithUID(ctx context.Context, c client.WithWatch, o client.Object, options ...client.CreateOption) error {
	if o.GetUID() == "" {
		o.SetUID(uuid.NewUUID())
	}
	return c.Create(ctx, o, options...)
}

// interceptDelete records the deletion of a pod, which replaces an eviction that only the PDB would deny.
func (s *testEnv) interceptDelete(ctx context.Context, c client.WithWatch, o client.Object, options ...client.DeleteOption) error {
	if _, isPod := o.(*corev1.Pod); isPod {
		s.evicted = strings.TrimPrefix(o.GetName(), "launcher-")
		return nil
	}
	return c.Delete(ctx, o, options...)
}

func newClaim(name string, uid types.UID) *corev1.PersistentVolumeClaim {
	return &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: name, UID: uid}}
}

// settle reconciles until an eviction is requested, or nothing is written any more.
func (s *testEnv) settle() {
	s.Helper()
	s.evicted = ""
	for range 20 {
		s.tracker.writes.Store(0)
		_, err := s.reconciler.reconcileAll(s.Context(), reconcile.Request{NamespacedName: client.ObjectKey{Namespace: "cp1", Name: "prod"}})
		require.NoError(s, err)
		if s.evicted != "" || s.tracker.writes.Load() == 0 {
			return
		}
	}
	require.Fail(s, "the reconcilers do not come to rest")
}

func fetch[T any, P interface {
	*T
	client.Object
}](s *testEnv, name string) P {
	s.Helper()
	o := P(new(T))
	require.NoError(s, s.client.Get(s.Context(), client.ObjectKey{Namespace: "cp1", Name: name}, o))
	return o
}

func modify[T any, P interface {
	*T
	client.Object
}](s *testEnv, name string, edit func(P)) {
	s.Helper()
	o := fetch[T, P](s, name)
	edit(o)
	require.NoError(s, s.client.Update(s.Context(), o))
}

func (s *testEnv) plane() *v1alpha1.VirtualizedControlPlane {
	return fetch[v1alpha1.VirtualizedControlPlane](s, "prod")
}

// requireCondition returns the condition's message.
func (s *testEnv) requireCondition(kind string, status metav1.ConditionStatus, reason string) string {
	s.Helper()
	conditions := s.plane().Status.Conditions
	c := meta.FindStatusCondition(conditions, kind)
	require.NotNil(s, c, kind)
	require.Equal(s, string(status)+" "+reason, string(c.Status)+" "+c.Reason, "%+v", conditions)
	return c.Message
}

func (s *testEnv) changeSpec(edit func(*v1alpha1.VirtualizedControlPlaneSpec)) {
	s.Helper()
	modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) {
		edit(&p.Spec)
		p.Generation++
	})
	s.settle()
}

func (s *testEnv) annotate(key, value string) {
	s.Helper()
	modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { metav1.SetMetaDataAnnotation(&p.ObjectMeta, key, value) })
	s.settle()
}

func (s *testEnv) restart(member string, addresses ...string) {
	s.Helper()
	s.replaceVMI(member, addresses...)
	s.settle()
}

// replaceVMI gives a member a healthy one that runs the VM's template and has the addresses. It does not reconcile.
func (s *testEnv) replaceVMI(member string, addresses ...string) {
	s.Helper()
	template, vmi := fetch[kubevirtv1.VirtualMachine](s, member).Spec.Template, fetch[kubevirtv1.VirtualMachineInstance](s, member)
	require.NoError(s, s.client.Delete(s.Context(), vmi))
	vmi.UID, vmi.ResourceVersion, vmi.Annotations, vmi.Spec = vmi.UID+"+", "", template.ObjectMeta.Annotations, template.Spec
	vmi.Status.Interfaces = []kubevirtv1.VirtualMachineInstanceNetworkInterface{{Name: vmi.Spec.Networks[0].Name, IPs: addresses}}
	require.NoError(s, s.client.Create(s.Context(), vmi))
	modify(s, "launcher-"+member, func(pod *corev1.Pod) { pod.OwnerReferences[0].UID = vmi.UID })
}

// updated returns the members whose VM has the spec's template.
func (s *testEnv) updated() (names []string) {
	s.Helper()
	desired, err := desiredVMs(s.plane())
	require.NoError(s, err)
	for _, name := range slices.Sorted(maps.Keys(desired)) {
		if vmpolicy.Revision(fetch[kubevirtv1.VirtualMachine](s, name)) == vmpolicy.Revision(desired[name]) {
			names = append(names, name)
		}
	}
	return names
}

// warnings returns the Warning events since the last call, one per line.
func (s *testEnv) warnings() (text string) {
	for len(s.events) > 0 {
		if e := <-s.events; strings.HasPrefix(e, corev1.EventTypeWarning) {
			text += e + "\n"
		}
	}
	return text
}

func powerOff(s *testEnv, member string) {
	s.Helper()
	modify(s, member, func(vm *kubevirtv1.VirtualMachine) { vm.Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted) })
	require.NoError(s, s.client.Delete(s.Context(), fetch[kubevirtv1.VirtualMachineInstance](s, member)))
}

func moreCPUs(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.CPU++ }

func TestPausedControlPlaneOnlyKeepsItsPDB(t *testing.T) {
	s := newTestEnv(t)
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Paused = true })
	require.Empty(t, s.evicted)
	s.changeSpec(moreCPUs)
	require.Empty(t, s.updated())
	require.Equal(t, "spec.paused is set; next step: update prod-0", s.requireCondition(v1alpha1.Progressing, "True", "Paused"))

	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Replicas = 5 })
	require.Equal(t, "spec.paused is set; next step: create prod-3", s.requireCondition(v1alpha1.Progressing, "True", "Paused"))
	require.Equal(t, 4, fetch[policyv1.PodDisruptionBudget](s, "prod").Spec.MinAvailable.IntValue())

	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Replicas, spec.CPU = 3, 8 })
	s.requireCondition(v1alpha1.Progressing, "False", "Paused")
	s.annotate(markers.Restart, "cp1-prod-1-instance")
	require.Empty(t, s.evicted)
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Paused = false })
	require.Equal(t, "prod-1", s.evicted)
}

func TestRequestedRestartsAffectOnlyTheListedVMIs(t *testing.T) {
	s := newTestEnv(t)
	s.annotate(markers.Restart, "cp1-prod-0-instance, cp1-prod-2-instance,,unknown")
	for _, member := range []string{"prod-0", "prod-2"} {
		require.Equal(t, member, s.evicted)
		require.Equal(t, member+" is restarting on request", s.requireCondition(v1alpha1.Progressing, "True", "RollingOut"))
		require.NotEmpty(t, fetch[kubevirtv1.VirtualMachine](s, member).Spec.Template.Spec.Tolerations, "a restart brings the defaults")
		s.restart(member)
	}
	require.Empty(t, s.evicted)
	require.Empty(t, fetch[kubevirtv1.VirtualMachine](s, "prod-1").Spec.Template.Spec.Tolerations)
	s.requireCondition(v1alpha1.Progressing, "False", "UpToDate")

	powerOff(s, "prod-0")
	s.annotate(markers.Restart, "cp1-prod-1-instance")
	require.Empty(t, s.evicted)
	require.Contains(t, s.requireCondition(v1alpha1.Progressing, "True", "RollingOut"), "prod-1 is waiting: member prod-0 of prod is off")
}

func TestRolloutLeavesTheTurnToADrain(t *testing.T) {
	s := newTestEnv(t)
	node := fixture.Node(2)
	require.NoError(t, s.client.Patch(t.Context(), node, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"unschedulable": true}}`))))
	s.changeSpec(moreCPUs)
	require.Empty(t, s.updated())
	require.Equal(t, "prod-0 is waiting: the node of prod-2 is cordoned or tainted for a drain; finish the maintenance of host-2", s.requireCondition(v1alpha1.Progressing, "True", "RollingOut"))
}

func TestSingleMemberIsRestartedOnlyWithAllowDowntime(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) {
		o.Plane.Spec.Replicas, o.VMs = 1, o.VMs[:1]
	})
	s.changeSpec(moreCPUs)
	require.Empty(t, s.evicted)
	s.requireCondition(v1alpha1.Progressing, "True", "RestartRequired")
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.AllowDowntime = true })
	require.Equal(t, "prod-0", s.evicted)
}

func TestRolloutFinishesWithoutAGuestAgent(t *testing.T) {
	s := newTestEnv(t, withTarget, func(o *quorum.Objects) {
		o.Plane.Status.Members, o.Plane.Spec.Health.InstallTimeout = nil, "15m"
		for i := range o.VMIs {
			o.VMIs[i].Status.Conditions, o.Launchers[i].Status.Conditions = nil, nil
		}
	})
	s.report(quorum.Verdict{})
	s.changeSpec(moreCPUs)
	for _, member := range []string{"prod-0", "prod-1", "prod-2"} {
		require.Equal(t, member, s.evicted)
		s.restart(member)
		require.Empty(t, s.evicted, "the target cluster has not reported the new VMI yet")
		s.report(quorum.Verdict{})
	}
	s.requireCondition(v1alpha1.Progressing, "False", "UpToDate")
}
