package vcp

import (
	"context"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/room"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func requesting(memory string) []corev1.Container {
	return []corev1.Container{{Resources: corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(memory)}}}}
}

// fillNodes leaves 28Gi on each of the members' nodes, and returns a function that frees the rest again.
func (s *testEnv) fillNodes() (free func()) { return s.fillNodesWith("100Gi") }

func (s *testEnv) fillNodesWith(memory string) (free func()) {
	for i := range 3 {
		node := fixture.Node(i).Name
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "foreign", Name: node}, Spec: corev1.PodSpec{NodeName: node, Containers: requesting(memory)}}
		require.NoError(s, s.client.Create(s.Context(), pod))
	}
	return func() {
		require.NoError(s, s.client.DeleteAllOf(s.Context(), &corev1.Pod{}, client.InNamespace("foreign")))
	}
}

// countPodLists counts the lists of all pods from now on.
func (s *testEnv) countPodLists() *int {
	lists := new(int)
	s.reconciler.Live = interceptor.NewClient(s.client.(client.WithWatch), interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if _, isPods := list.(*corev1.PodList); isPods {
				*lists++
			}
			return c.List(ctx, list, options...)
		},
	})
	return lists
}

func (s *testEnv) skip(d time.Duration) {
	now := s.reconciler.Now().Add(d)
	s.reconciler.Now = func() time.Time { return now }
}

func (s *testEnv) requireHeldForRoom() string {
	s.Helper()
	require.Empty(s, s.evicted)
	require.Empty(s, s.updated())
	message := s.requireCondition(v1alpha1.Progressing, "True", v1alpha1.ReasonInsufficientCapacity)
	require.NotContains(s, message, "foreign")
	return message
}

func grow(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Memory = "40Gi" }

func TestMemberThatWouldNotFitKeepsRunningUntilThereIsRoom(t *testing.T) {
	s := newTestEnv(t)
	free, lists := s.fillNodes(), s.countPodLists()
	s.changeSpec(grow)
	require.Contains(t, s.requireHeldForRoom(), "prod-0 is left as it is, because it might not start with the new spec: no node on which it may run has enough free memory")

	free()
	s.skip(room.Recheck - time.Second)
	s.settle()
	require.Equal(t, 1, *lists, "a rollout that waits does not list the pods at every reconcile")
	s.skip(time.Second)
	s.settle()
	require.Equal(t, "prod-0", s.evicted)
}

func TestHoldForRoomEndsWithItsOwnConfirmation(t *testing.T) {
	s := newTestEnv(t)
	s.fillNodes()
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
		grow(spec)
		spec.Networks[0].Name = "vlan"
	})
	s.confirmAs(s.requireCondition(v1alpha1.Progressing, "True", v1alpha1.ReasonConfirmationRequired))
	s.confirmAs(s.requireHeldForRoom())
	require.Equal(t, "prod-0", s.evicted)
}

func TestPlacementThatNoNodeHasIsHeld(t *testing.T) {
	s := newTestEnv(t)
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
		spec.Placement.NodeSelector = map[string]string{"rack": "none"}
	})
	require.Contains(t, s.requireHeldForRoom(), "its node is not selected, and there is no node on which it may run")
}

func withDomain(domain string) func(*v1alpha1.VirtualizedControlPlaneSpec) {
	return func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
		spec.Template = &runtime.RawExtension{Raw: []byte(`{"spec": {"domain": ` + domain + `}}`)}
	}
}

func (s *testEnv) confirmAs(message string) {
	s.annotate(markers.Confirm, regexp.MustCompile(`confirm=(\S+)`).FindStringSubmatch(message)[1])
}

func TestSettingThatChangesThePodIsHeldIfNoNodeTakesIt(t *testing.T) {
	for domain, want := range map[string]string{
		`{"cpu": {"model": "Icelake-Server"}}`: "its node lacks the CPU model Icelake-Server",
		`{"machine": {"type": "pc-q35-new"}}`:  "its node lacks the machine type pc-q35-new",
		`{"devices": {"tpm": {}}}`:             "enough free memory",
	} {
		s := newTestEnv(t)
		s.fillNodesWith("114300Mi") // a member needs 16742Mi
		s.changeSpec(withDomain(domain))
		require.Contains(t, s.requireHeldForRoom(), want)
	}
}

func TestSettingWithAnUnknownEffectWaitsForAConfirmationOnlyWhenItIsAdded(t *testing.T) {
	s := newTestEnv(t)
	s.fillNodes()
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
		withDomain(`{"cpu": {"features": [{"name": "avx2"}]}}`)(spec)
		grow(spec)
	})
	message := s.requireCondition(v1alpha1.Progressing, "True", v1alpha1.ReasonConfirmationRequired)
	require.Contains(t, message, "spec.domain.cpu.features")
	require.Empty(t, s.updated())

	s.confirmAs(message)
	s.confirmAs(s.requireHeldForRoom())
	require.Equal(t, "prod-0", s.evicted)

	s = newTestEnv(t, func(o *quorum.Objects) {
		withDomain(`{"cpu": {"features": [{"name": "avx2"}]}}`)(&o.Plane.Spec)
		o.Plane.Spec.Memory = "12Gi"
		for i := range o.VMs {
			o.VMs[i].Spec.Template.Spec.Domain.CPU.Features = []kubevirtv1.CPUFeature{{Name: "avx2"}}
		}
	})
	s.settle()
	require.Equal(t, "prod-0", s.evicted)
}

func TestNetworkWithADeviceIsHeldUntilAnInjectorRuns(t *testing.T) {
	s := newTestEnv(t)
	kubeVirt := &kubevirtv1.KubeVirt{ObjectMeta: metav1.ObjectMeta{Namespace: "kubevirt", Name: "kubevirt"}}
	kubeVirt.Status.ObservedKubeVirtVersion = "v1.10.0"
	definition := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition"}}
	definition.SetNamespace("cp1")
	definition.SetName("vf")
	definition.SetAnnotations(map[string]string{"k8s.v1.cni.cncf.io/resourceName": "example.com/vf"})
	spare := fixture.Node(3)
	spare.Status.Allocatable["example.com/vf"] = resource.MustParse("1")
	for _, o := range []client.Object{kubeVirt, definition, spare} {
		require.NoError(t, s.client.Create(t.Context(), o))
	}
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
		spec.Networks = append(spec.Networks, v1alpha1.Network{Name: "vf", NetworkAttachmentDefinition: "vf", Binding: "sriov"})
	})
	require.Contains(t, s.requireHeldForRoom(), "no network-resources-injector runs")

	injector := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "foreign", Name: "network-resources-injector-a"}}
	injector.Spec.NodeName, injector.Status.Phase = spare.Name, corev1.PodRunning
	require.NoError(t, s.client.Create(t.Context(), injector))
	s.skip(room.Recheck)
	s.settle()
	require.Equal(t, "prod-0", s.evicted)
}

func TestMemberThatWouldExceedTheQuotaIsHeld(t *testing.T) {
	s := newTestEnv(t)
	q := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: "team"}}
	q.Spec.Hard = corev1.ResourceList{corev1.ResourceRequestsMemory: resource.MustParse("70Gi")}
	q.Status.Used = corev1.ResourceList{corev1.ResourceRequestsMemory: resource.MustParse("50Gi")}
	require.NoError(t, s.client.Create(t.Context(), q))
	s.changeSpec(grow)
	require.Contains(t, s.requireHeldForRoom(), "ResourceQuota team lacks requests.memory (20Gi free, 24Gi needed)")

	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Memory = "36Gi" })
	require.Equal(t, "prod-0", s.evicted)
}

func TestRestartThatAsksForNothingMoreIsNotHeldAndListsNothing(t *testing.T) {
	s := newTestEnv(t)
	s.fillNodes()
	lists := s.countPodLists()
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Memory = "12Gi" })
	require.Equal(t, "prod-0", s.evicted)
	require.Zero(t, *lists)
}

// addNeighbour adds a control plane on the same nodes, in the namespace foreign, and a spare node for one large member.
func (s *testEnv) addNeighbour(edit func(*v1alpha1.VirtualizedControlPlane)) {
	o := fixture.ControlPlane("foreign")
	o.Plane.Finalizers = []string{markers.Finalizer}
	edit(o.Plane)
	for i := range o.VMs {
		o.VMs[i].Generation = 1
	}
	spare := fixture.Node(3)
	spare.Status.Allocatable[corev1.ResourceMemory] = resource.MustParse("50Gi")
	for _, object := range append(fixture.Namespaced(o), spare) {
		require.NoError(s, s.client.Create(s.Context(), object))
	}
}

func TestTwoRolloutsDoNotCountOnTheSameRoom(t *testing.T) {
	for name, pause := range map[string]time.Duration{"before the cache shows the other": 0, "after a change of leader": time.Minute} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			s.fillNodes()
			s.addNeighbour(func(plane *v1alpha1.VirtualizedControlPlane) { grow(&plane.Spec) })
			key, before := client.ObjectKey{Namespace: "foreign", Name: "prod-0"}, &kubevirtv1.VirtualMachine{}
			require.NoError(t, s.client.Get(t.Context(), key, before))
			for i := 0; i < 8 && s.evicted == ""; i++ {
				_, err := s.reconciler.reconcileAll(t.Context(), reconcile.Request{NamespacedName: client.ObjectKey{Namespace: "foreign", Name: "prod"}})
				require.NoError(t, err)
			}
			require.Equal(t, "prod-0", s.evicted)
			if s.skip(pause); pause == 0 {
				require.NoError(t, s.client.Delete(t.Context(), before))
				before.ResourceVersion = ""
				require.NoError(t, s.client.Create(t.Context(), before))
			}

			s.changeSpec(grow)
			require.Contains(t, s.requireHeldForRoom(), "other pods may take the memory that it needs")
		})
	}
}

func TestMembersThatAreOffHoldNoRunningMember(t *testing.T) {
	s := newTestEnv(t)
	s.fillNodes()
	s.addNeighbour(func(*v1alpha1.VirtualizedControlPlane) {})
	s.stop("foreign", kubevirtv1.RunStrategyHalted, allMembers...)
	s.changeSpec(grow)
	require.Equal(t, "prod-0", s.evicted)
}

func TestMemberThatPreemptsIsNotHeldByLowerPods(t *testing.T) {
	s := newTestEnv(t)
	s.fillNodes()
	require.NoError(t, s.client.Create(t.Context(), &schedulingv1.PriorityClass{ObjectMeta: metav1.ObjectMeta{Name: "preempting"}, Value: 1}))
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
		grow(spec)
		spec.PriorityClassName = "preempting"
	})
	require.Equal(t, "prod-0", s.evicted)
}

// stop ends the members' VMIs in a namespace. With RunStrategyAlways, they are then about to start again.
func (s *testEnv) stop(namespace string, strategy kubevirtv1.VirtualMachineRunStrategy, names ...string) {
	patch := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"runStrategy": "`+strategy+`"}}`))
	for _, name := range names {
		object := metav1.ObjectMeta{Namespace: namespace, Name: name}
		require.NoError(s, s.client.Patch(s.Context(), &kubevirtv1.VirtualMachine{ObjectMeta: object}, patch))
		require.NoError(s, s.client.Delete(s.Context(), &kubevirtv1.VirtualMachineInstance{ObjectMeta: object}))
	}
}

func TestHeldChangeDoesNotReachAMemberThatIsDownForAnotherReason(t *testing.T) {
	for name, change := range map[string]func(*v1alpha1.VirtualizedControlPlaneSpec){
		"size": grow,
		"placement": func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
			spec.Placement.NodeSelector = map[string]string{"rack": "none"}
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			s.fillNodes()
			s.changeSpec(change)
			s.stop("cp1", kubevirtv1.RunStrategyAlways, "prod-0")
			s.settle()
			s.requireHeldForRoom()
		})
	}
}

func TestStoppedMemberDoesNotGrowIntoTheRoomOfOthersThatAreOff(t *testing.T) {
	s := newTestEnv(t)
	s.addNeighbour(func(*v1alpha1.VirtualizedControlPlane) {})
	s.stop("foreign", kubevirtv1.RunStrategyHalted, allMembers...)
	s.stop("cp1", kubevirtv1.RunStrategyHalted, allMembers...)
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Memory = "120Gi" })
	s.requireHeldForRoom()

	s.changeSpec(grow)
	require.Equal(t, allMembers, s.updated())
}

func TestStoppedMembersDoNotGrowBeyondTheQuota(t *testing.T) {
	s := newTestEnv(t)
	q := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: "team"}}
	q.Spec.Hard = corev1.ResourceList{corev1.ResourceRequestsMemory: resource.MustParse("70Gi")}
	require.NoError(t, s.client.Create(t.Context(), q))
	s.stop("cp1", kubevirtv1.RunStrategyHalted, allMembers...)
	s.changeSpec(grow)
	require.Contains(t, s.requireHeldForRoom(), "ResourceQuota team")
}
