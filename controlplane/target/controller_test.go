package target

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/types"
	clienttesting "k8s.io/client-go/testing"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

var prod = client.ObjectKey{Namespace: "cp", Name: "prod"}

// testEnv is the control plane prod in a fake hosting cluster, with a mock OpenShift target and a manual clock.
type testEnv struct {
	testing.TB
	*reconciler
	objects    *quorum.Objects
	target     responses
	kubeconfig []byte
	time       time.Time
	// patches counts attempts to write a VM, which fail with patchErr.
	patches  int
	patchErr error
}

func newTestEnv(t testing.TB, edits ...func(*quorum.Objects)) *testEnv {
	t.Helper()
	s := &testEnv{TB: t, objects: fixture.ControlPlane(prod.Namespace), time: fixture.Started.Add(time.Hour), target: withFirstNode("", "", "first")}
	s.kubeconfig = serve(t, &s.target)
	s.objects.Plane.Spec.Health.Target = &v1alpha1.Target{SecretName: "reader", Interval: "10s"}
	for _, edit := range edits {
		edit(s.objects)
	}
	scheme := hosting.Scheme()
	tracker := clienttesting.NewObjectTracker(scheme, serializer.NewCodecFactory(scheme).UniversalDecoder()) // the default cannot encode a VMI
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjectTracker(tracker).WithObjects(fixture.Namespaced(s.objects)...).
		WithObjects(fixture.Node(0), fixture.Node(1), fixture.Node(2), s.secret()).WithInterceptorFuncs(interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
			if s.patches++; s.patchErr != nil {
				return s.patchErr
			}
			return c.Patch(ctx, o, patch, options...)
		},
	}).Build()
	s.reconciler = newReconciler(c, c, Options{Now: func() time.Time { return s.time }, Logger: slog.New(slog.DiscardHandler)})
	if group := quorum.Observe(s.objects, s.time); group.Target != nil {
		s.poll(t.Context(), group) // so that the next poll sees the Leases change
	}
	return s
}

// withFirstNode returns a healthy target in which the node prod-0 has the given annotations, spec and boot ID.
func withFirstNode(annotations, spec, bootID string) responses {
	const node = "\n- {metadata: {name: prod-%d, annotations: {%s}}, spec: {%s}, status: {addresses: [{address: 192.0.2.%d}], nodeInfo: {bootID: '%s'}, " + ready + "}}"
	return openShift.with("nodes", "items:"+fmt.Sprintf(node, 0, annotations, spec, 1, bootID)+fmt.Sprintf(node, 1, "", "", 2, "b")+fmt.Sprintf(node, 2, "", "", 3, "c"))
}

func (s *testEnv) secret() *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: prod.Namespace, Name: "reader"}, Data: map[string][]byte{"kubeconfig": s.kubeconfig}}
}

// verdicts polls after one interval and returns what is stored.
func (s *testEnv) verdicts() (all []quorum.Verdict) {
	s.Helper()
	s.time = s.time.Add(10 * time.Second)
	_, err := s.Reconcile(s.Context(), reconcile.Request{NamespacedName: prod})
	require.NoError(s, err)
	var vms kubevirtv1.VirtualMachineList
	require.NoError(s, s.client.List(s.Context(), &vms))
	for i := range vms.Items {
		verdict := quorum.VerdictOf(&vms.Items[i])
		verdict.SecretVersion = "" // it says nothing about the target cluster
		all = append(all, verdict)
	}
	return all
}

func (s *testEnv) stopFirstMember() {
	require.NoError(s, s.client.Delete(s.Context(), &s.objects.VMIs[0]))
}

func (s *testEnv) startFirstMember(uid types.UID) {
	vmi := &s.objects.VMIs[0]
	vmi.UID, vmi.ResourceVersion, vmi.CreationTimestamp = uid, "", metav1.NewTime(s.time)
	require.NoError(s, s.client.Create(s.Context(), vmi))
}

func TestUpdateInTargetIsReportedWithoutAffectingHealth(t *testing.T) {
	revision := strings.Replace(openShift["cluster"], "[", "[{type: NodeInstallerProgressing, status: 'True'}, ", 1)
	for name, c := range map[string]struct {
		target   responses
		updating []bool
	}{
		"up to date":    {withFirstNode(mco+"state: Done, "+mco+"currentConfig: a, "+mco+"desiredConfig: a", "", "first"), []bool{false, false, false}},
		"cordoned":      {withFirstNode("", "unschedulable: true", "first"), []bool{true, false, false}},
		"being updated": {withFirstNode(mco+"state: Working", "", "first"), []bool{true, false, false}},
		"next in turn":  {withFirstNode(mco+"state: Done, "+mco+"currentConfig: a, "+mco+"desiredConfig: b", "", "first"), []bool{true, false, false}},
		"etcd revision": {withFirstNode("", "", "first").with("cluster", revision), []bool{true, true, true}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			before := s.verdicts()
			s.target = c.target
			for i, v := range s.verdicts() {
				require.Equal(t, c.updating[i], v.Updating != "", "member %d", i)
				v.Updating, v.MachineConfig = "", ""
				require.Equal(t, before[i], v, "nothing else changes, or the stabilization period would start again")
			}
		})
	}
}

func TestUnchangedVerdictIsNotWritten(t *testing.T) {
	s := newTestEnv(t)
	first := s.verdicts()
	require.Equal(t, first, s.verdicts())
	require.Equal(t, 3, s.patches)
}

func TestFailedQueryIsUnknown(t *testing.T) {
	for problem, fail := range map[string]func(*testEnv){
		"target API server returned 404 for /readyz":     func(s *testEnv) { s.target = nil },
		"target kubeconfig Secret reader does not exist": func(s *testEnv) { require.NoError(s, s.client.Delete(s.Context(), s.secret())) },
		"invalid target kubeconfig Secret reader":        func(s *testEnv) { s.kubeconfig = nil; require.NoError(s, s.client.Update(s.Context(), s.secret())) },
	} {
		s := newTestEnv(t)
		require.False(t, s.verdicts()[0].Unknown)
		fail(s)
		for range 2 {
			v := s.verdicts()[0]
			require.True(t, v.Unknown, problem)
			require.False(t, v.NotConnected, problem)
			require.Contains(t, v.Problem.String(), problem)
		}
	}
}

func TestMissingSecretIsNotConnectedUntilTargetHasAnswered(t *testing.T) {
	s := newTestEnv(t)
	s.target = nil
	require.True(t, s.verdicts()[0].Unknown)
	require.NoError(t, s.client.Delete(t.Context(), s.secret()))
	for range 2 {
		v := s.verdicts()[0]
		require.True(t, v.NotConnected)
		require.False(t, v.Unknown)
		require.Equal(t, problem.TargetQueryFailed, v.Problem.Cause)
	}
}

func TestMissingSecretOfTheFirstReleaseIsNotConnectedUnlessInstalled(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) {
		o.Plane.Status.Members[0].Installed = false
		for i := range o.VMs {
			metav1.SetMetaDataAnnotation(&o.VMs[i].ObjectMeta, markers.TargetHealth, `{"v":1,"problem":"the target's Secret reader cannot be read (NotFound)"}`)
		}
	})
	require.NoError(t, s.client.Delete(t.Context(), s.secret()))
	verdicts := s.verdicts()
	require.True(t, verdicts[0].NotConnected)
	require.True(t, verdicts[1].Unknown)
}

func TestNewVMIIsNotHealthyWhileNodeReportsOldBootID(t *testing.T) {
	for name, between := range map[string]func(*testEnv){
		"immediate restart": func(*testEnv) {},
		"time without VMI":  func(s *testEnv) { s.verdicts() },
		"target outage":     func(s *testEnv) { s.target = nil; s.verdicts() },
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			require.Zero(t, s.verdicts()[0].Problem)
			s.stopFirstMember()
			between(s)
			s.startFirstMember("second")
			for _, target := range []responses{s.target, nil, withFirstNode("", "", ""), withFirstNode("", "", "first")} {
				s.target = target
				require.NotZero(t, s.verdicts()[0].Problem)
			}
			s.target = withFirstNode("", "", "second")
			v := s.verdicts()[0]
			v.Certificate = quorum.Certificate{}
			require.Equal(t, quorum.Verdict{OtherNodes: quorum.OtherNodes{Members: 3}, Version: 2, VMIUID: "second", BootID: "second", Since: s.time}, v)
		})
	}
}

func TestOldBootIDDoesNotBlockForEver(t *testing.T) {
	s := newTestEnv(t)
	s.verdicts()
	s.stopFirstMember()
	s.startFirstMember("second")
	require.Contains(t, s.verdicts()[0].Problem.String(), "has not reported since the VM restarted")
	s.time = s.time.Add(10 * time.Minute)
	require.Zero(t, s.verdicts()[0].Problem)
}

func TestNodeWithoutBootIDIsNotHeldBack(t *testing.T) {
	s := newTestEnv(t)
	s.target = withFirstNode("", "", "")
	s.verdicts()
	s.stopFirstMember()
	s.startFirstMember("second")
	require.Zero(t, s.verdicts()[0].Problem)
}

func TestDeclaredMemberIsSeenToLeaveEtcd(t *testing.T) {
	s := newTestEnv(t)
	s.target = s.target.with("etcd-endpoints", "data: {b2: 192.0.2.2, c3: 192.0.2.3}")
	verdicts := s.verdicts()
	require.Equal(t, []int64{1, 0, 0}, []int64{verdicts[0].Left, verdicts[1].Left, verdicts[2].Left})
}

func TestVerdictSaysIfEtcdWasNotSeen(t *testing.T) {
	s := newTestEnv(t)
	require.False(t, s.verdicts()[0].NodesOnly)
	s.target = s.target.with("cluster", "").with("pods", etcdPods(withProbe, "True"))
	before := s.verdicts()[0]
	require.False(t, before.NodesOnly)

	s.target = s.target.with("pods", "{}")
	before.NodesOnly = true
	require.Equal(t, before, s.verdicts()[0], "nothing else changes, or the stabilization period would start again")
}
