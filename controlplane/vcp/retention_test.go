package vcp

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func withBoundClaims(o *quorum.Objects) {
	for name, claim := range o.Claims {
		claim.Spec.VolumeName, claim.Spec.StorageClassName = name, new("fast")
		claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("128Gi")}
	}
}

// restore does what KubeVirt does for a VirtualMachineRestore, and starts the member again. It does not reconcile.
func (s *testEnv) restore(name string) {
	s.Helper()
	vm, claim := fetch[kubevirtv1.VirtualMachine](s, name), fetch[corev1.PersistentVolumeClaim](s, name+"-root")
	claim.Name, claim.UID, claim.ResourceVersion, claim.Spec.VolumeName = name+"-restored", "", "", name+"-restored"
	claim.Spec.DataSource = &corev1.TypedLocalObjectReference{Kind: "VolumeSnapshot"}
	claim.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(vm, kubevirtv1.VirtualMachineGroupVersionKind)}
	require.NoError(s, s.client.Create(s.Context(), claim))
	volume := kubevirtv1.Volume{Name: "root"}
	volume.PersistentVolumeClaim = &kubevirtv1.PersistentVolumeClaimVolumeSource{}
	volume.PersistentVolumeClaim.ClaimName = claim.Name
	modify(s, name, func(vm *kubevirtv1.VirtualMachine) { vm.Spec.Template.Spec.Volumes[0] = volume })
	vmi := fetch[kubevirtv1.VirtualMachineInstance](s, name)
	s.deleteAll(vmi)
	vmi.UID, vmi.ResourceVersion, vmi.Spec.Volumes[0] = types.UID(name+"-restarted"), "", volume
	require.NoError(s, s.client.Create(s.Context(), vmi))
	modify(s, "launcher-"+name, func(pod *corev1.Pod) { pod.OwnerReferences[0].UID = vmi.UID })
}

func (s *testEnv) requireRestoreIsDoubted() (token string) {
	s.Helper()
	require.Equal(s, v1alpha1.MemberUnhealthy, s.plane().Status.Members[0].Phase)
	require.Contains(s, s.requireCondition(v1alpha1.Drainable, "False", "MemberUnavailable"), "prod-0-restored is a restored copy")
	return s.requireHeld("ConfirmationRequired", "prod-0 can count as healthy")
}

func (s *testEnv) requireSound() {
	s.Helper()
	s.requireCondition(v1alpha1.Available, "True", "Healthy")
	s.requireCondition(v1alpha1.Drainable, "True", "NoMemberBlocked")
	s.requireCondition(v1alpha1.Progressing, "False", "UpToDate")
}

func TestMemberRestoredBehindItsPeersIsHealthyOnceTheUserSaysSo(t *testing.T) {
	s := newTestEnv(t, withBoundClaims)
	s.restore("prod-0")
	s.settle()
	s.annotate(markers.Confirm, s.requireRestoreIsDoubted())
	s.requireSound()
}

func TestMemberRestoredBehindItsPeersIsHealthyOnceTheTargetClusterShowsItsEtcd(t *testing.T) {
	s := newTestEnv(t, withBoundClaims, func(o *quorum.Objects) { o.Plane.Spec.Health.Target = &v1alpha1.Target{} })
	report := func(name string, since time.Duration, fields string) {
		modify(s, name, func(vm *kubevirtv1.VirtualMachine) {
			vm.Annotations[markers.TargetHealth] = fmt.Sprintf(`{"v":1,"instance":%q,"since":%q%s}`,
				fetch[kubevirtv1.VirtualMachineInstance](s, name).UID, s.reconciler.Now().Add(-since).Format(time.RFC3339), fields)
		})
		s.settle()
	}
	report("prod-1", time.Hour, "")
	report("prod-2", time.Hour, "")
	s.restore("prod-0")
	report("prod-0", time.Hour, `,"nodesOnly":true`)
	s.requireRestoreIsDoubted()
	report("prod-0", time.Second, "")
	s.requireCondition(v1alpha1.Progressing, "True", "ConfirmationRequired")
	report("prod-0", time.Minute, "")
	s.requireSound()
}

func TestRestoredSurplusMemberCanBeConfirmed(t *testing.T) {
	s := newTestEnv(t, withBoundClaims, func(o *quorum.Objects) { o.Plane.Spec.Replicas = 1 })
	s.restore("prod-2")
	s.settle()
	s.annotate(markers.Confirm, s.requireHeld("ConfirmationRequired", "prod-2 can count as healthy"))
	s.requireCondition(v1alpha1.Available, "True", "Healthy")
}

func TestRestoreOfAllMembersNeedsNoConfirmation(t *testing.T) {
	s := newTestEnv(t, withBoundClaims)
	for _, name := range []string{"prod-0", "prod-1", "prod-2"} {
		s.restore(name)
		s.settle()
	}
	s.requireSound()
}

func TestRestoredClaimOutlastsItsVMAndIsGivenToTheNext(t *testing.T) {
	s := newTestEnv(t, withBoundClaims)
	s.restore("prod-0")
	s.settle()
	require.True(t, managed.IsOwnedByNamespace(fetch[corev1.PersistentVolumeClaim](s, "prod-0-restored")), "also before the confirmation")
	s.annotate(markers.Confirm, s.requireRestoreIsDoubted())
	s.deleteDisk("prod-0-root")
	s.deleteVM("prod-0")
	s.settle()
	require.Equal(t, "prod-0-restored", vmpolicy.RootClaim(fetch[kubevirtv1.VirtualMachine](s, "prod-0")))
	require.False(t, exists[cdiv1.DataVolume](s, "prod-0-root"))
}

func TestVMIsNotDeletedWhileItWouldTakeAClaimWithIt(t *testing.T) {
	s := newTestEnv(t, withBoundClaims)
	s.restore("prod-0")
	s.reconciler.Live = withCRD{s.client}
	s.reconciler.Client = interceptor.NewClient(s.client.(client.WithWatch), interceptor.Funcs{
		Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
			return errors.New("denied")
		},
	})
	s.deleteAll(s.plane())
	_, err := s.reconciler.reconcileAll(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(s.plane())})
	require.ErrorContains(t, err, "denied")
	require.True(t, exists[kubevirtv1.VirtualMachine](s, "prod-0"))

	s.reconciler.Client = s.client
	s.settle()
	require.False(t, exists[kubevirtv1.VirtualMachine](s, "prod-0"))
	require.True(t, managed.IsOwnedByNamespace(fetch[corev1.PersistentVolumeClaim](s, "prod-0-restored")))
}

func TestDeletePolicyFollowsTheClaimsThatWereAccepted(t *testing.T) {
	s := newTestEnv(t, withBoundClaims, func(o *quorum.Objects) { o.Plane.Spec.DeletionPolicy = v1alpha1.DeleteDisks })
	s.restore("prod-0")
	s.settle()
	s.annotate(markers.Confirm, s.requireRestoreIsDoubted())
	s.restore("prod-1")
	s.reconciler.Live = withCRD{s.client}
	s.deleteAll(s.plane())
	s.settle()
	require.False(t, exists[corev1.PersistentVolumeClaim](s, "prod-0-restored"))
	require.False(t, exists[cdiv1.DataVolume](s, "prod-0-root"))
	require.True(t, exists[corev1.PersistentVolumeClaim](s, "prod-1-restored"), "nobody has confirmed it")
}

func TestDeletePolicySparesTheDisksOfAPreviousControlPlane(t *testing.T) {
	saved := newTestEnv(t)
	plane := reapplied(saved.plane())
	plane.Spec.Replicas, plane.Spec.DeletionPolicy = 1, v1alpha1.DeleteDisks
	s := newRestoredNamespace(t, plane)
	modify(s, "prod", func(b *policyv1.PodDisruptionBudget) { b.Spec.MinAvailable.IntVal = 1 })
	names := []string{"prod-0-root", "prod-1-root", "prod-2-root"}
	for _, name := range names {
		require.NoError(t, s.client.Create(t.Context(), restoredCopy(fetch[cdiv1.DataVolume](saved, name))))
		require.NoError(t, s.client.Create(t.Context(), restoredCopy(fetch[corev1.PersistentVolumeClaim](saved, name))))
	}
	s.settle()
	s.requireHeld("ConfirmationRequired", "prod-0 gets a new VM")
	s.reconciler.Live = withCRD{s.client}
	s.deleteAll(s.plane())
	s.settle()
	require.False(t, exists[v1alpha1.VirtualizedControlPlane](s, "prod"))
	for _, name := range names {
		require.True(t, exists[cdiv1.DataVolume](s, name) && exists[corev1.PersistentVolumeClaim](s, name), name)
	}
}

func TestRestoreIntoAnotherNamespaceKeepsTheIdentities(t *testing.T) {
	s := newTestEnv(t)
	moved := s.plane()
	moved.Namespace = "elsewhere"
	want, err := vmpolicy.Machine(moved, 0, vmpolicy.Capabilities{})
	require.NoError(t, err)
	require.Equal(t, vmpolicy.Revision(fetch[kubevirtv1.VirtualMachine](s, "prod-0")), vmpolicy.Revision(want))
}

func TestLargerSizeExpandsTheClaimsIfTheirClassAllowsIt(t *testing.T) {
	s := newTestEnv(t, withBoundClaims, func(o *quorum.Objects) { o.Claims["prod-1-root"].Spec.VolumeMode = new(corev1.PersistentVolumeBlock) })
	requested := func(name string) string {
		return fetch[corev1.PersistentVolumeClaim](s, name).Spec.Resources.Requests.Storage().String()
	}
	for i := range 3 {
		s.deleteAll(fetch[cdiv1.DataVolume](s, fmt.Sprint("prod-", i, "-root"))) // nothing makes them ready
	}
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.RootDisk.Size = "200Gi" })
	require.Equal(t, "128Gi", requested("prod-0-root"))
	require.Contains(t, fmt.Sprint(s.plane().Status.Conditions), "prod-2-root, is smaller than 200Gi, and its storage class does not allow expansion")

	require.NoError(t, s.client.Create(t.Context(), &storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: "fast"}, AllowVolumeExpansion: new(true)}))
	s.settle()
	require.Equal(t, "212Gi", requested("prod-0-root"), "with room for the file system")
	require.Equal(t, "200Gi", requested("prod-1-root"))
	require.Empty(t, s.evicted)
	require.Equal(t, fixture.ControlPlane("cp1").VMIs[0].UID, s.plane().Status.Members[0].Instance)
}

func TestStoppedControlPlaneSaysSoAndBlocksNoDrain(t *testing.T) {
	s := newTestEnv(t)
	for _, name := range []string{"prod-0", "prod-1", "prod-2"} {
		powerOff(s, name)
	}
	s.settle()
	s.requireCondition(v1alpha1.Available, "False", "Stopped")
	s.requireCondition(v1alpha1.Degraded, "False", "AsExpected")
	s.requireCondition(v1alpha1.Drainable, "True", "NoMemberBlocked")
}
