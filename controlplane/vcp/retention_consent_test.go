package vcp

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func withDeletePolicy(o *quorum.Objects) { o.Plane.Spec.DeletionPolicy = v1alpha1.DeleteDisks }

func (s *testEnv) deletePlane() {
	s.Helper()
	s.reconciler.Live = withCRD{s.client}
	s.deleteAll(s.plane())
	s.settle()
	require.False(s, exists[v1alpha1.VirtualizedControlPlane](s, "prod"))
}

// newPlaneAmong creates a control plane with one member and the policy Delete, where these disks exist already.
func newPlaneAmong(t *testing.T, template string, disks ...client.Object) *testEnv {
	t.Helper()
	plane := restoredCopy(fixture.ControlPlane("cp1").Plane).(*v1alpha1.VirtualizedControlPlane)
	plane.Spec.Replicas = 1
	plane.Spec.DeletionPolicy = v1alpha1.DeleteDisks
	plane.Spec.Template = &runtime.RawExtension{Raw: []byte(template)}
	s := newRestoredNamespace(t, plane)
	modify(s, "prod", func(b *policyv1.PodDisruptionBudget) { b.Spec.MinAvailable.IntVal = 1 })
	for _, disk := range disks {
		require.NoError(t, s.client.Create(t.Context(), restoredCopy(disk)))
	}
	s.settle()
	return s
}

func rootTemplate(claim string) string {
	return `{"spec": {"volumes": [{"name": "root", "dataVolume": null, "persistentVolumeClaim": {"claimName": "` + claim + `"}}]}}`
}

func TestDeletePolicySparesAClaimFromTheTemplate(t *testing.T) {
	for name, change := range map[string]func(*v1alpha1.VirtualizedControlPlaneSpec){
		"the template stays":      func(*v1alpha1.VirtualizedControlPlaneSpec) {},
		"the template is removed": func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Template = nil },
	} {
		t.Run(name, func(t *testing.T) {
			s := newPlaneAmong(t, rootTemplate("mine"), newClaim("mine", "mine"))
			s.annotate(markers.Confirm, s.requireHeld("ConfirmationRequired", "prod-0 gets a new VM"))
			s.changeSpec(change)
			s.deletePlane()
			require.True(t, exists[corev1.PersistentVolumeClaim](s, "mine"))
		})
	}
}

func TestDeletePolicySparesARetainedDataVolumeFromTheTemplate(t *testing.T) {
	const name = "prod-2-root"
	saved := newTestEnv(t)
	s := newPlaneAmong(t, rootTemplate(name), fetch[cdiv1.DataVolume](saved, name), fetch[corev1.PersistentVolumeClaim](saved, name))
	s.annotate(markers.Confirm, s.requireHeld("ConfirmationRequired", "prod-0 gets a new VM"))
	require.True(t, exists[cdiv1.DataVolume](s, name), "it is not the disk of a surplus member")
	s.deletePlane()
	require.True(t, exists[cdiv1.DataVolume](s, name))
	require.True(t, exists[corev1.PersistentVolumeClaim](s, name))
}

func TestDeletePolicySparesClaimsThatWereAcceptedWithoutAConfirmation(t *testing.T) {
	for claim, change := range map[string]func(*testEnv){
		"prod-0-restored": func(s *testEnv) {
			for _, name := range []string{"prod-0", "prod-1", "prod-2"} {
				s.restore(name)
			}
		},
		"migrated": func(s *testEnv) {
			s.createClaim("migrated", "migrated", nil)
			modify(s, "prod-0", func(vm *kubevirtv1.VirtualMachine) { vm.Spec.Template.Spec.Volumes[0].DataVolume.Name = "migrated" })
			modify(s, "prod-0", func(vmi *kubevirtv1.VirtualMachineInstance) { vmi.Spec.Volumes[0].DataVolume.Name = "migrated" })
		},
	} {
		t.Run(claim, func(t *testing.T) {
			s := newTestEnv(t, withBoundClaims, withDeletePolicy)
			change(s)
			s.settle()
			require.Equal(t, claim, s.plane().Status.Members[0].Disks[0].ClaimName)
			s.deletePlane()
			require.True(t, exists[corev1.PersistentVolumeClaim](s, claim))
			require.False(t, exists[cdiv1.DataVolume](s, "prod-0-root"))
		})
	}
}

func TestDeletePolicyCoversTheRetainedClaimsThatAConfirmationNames(t *testing.T) {
	saved := newTestEnv(t, withBoundClaims)
	s := newPlaneAmong(t, "{}", fetch[cdiv1.DataVolume](saved, "prod-0-root"), fetch[corev1.PersistentVolumeClaim](saved, "prod-0-root"))
	s.annotate(markers.Confirm, s.requireHeld("ConfirmationRequired", "prod-0 gets the PersistentVolumeClaim prod-0-root"))
	s.deletePlane()
	require.False(t, exists[cdiv1.DataVolume](s, "prod-0-root"))

	saved.restore("prod-0")
	saved.settle()
	saved.annotate(markers.Confirm, saved.requireRestoreIsDoubted())
	s = newPlaneAmong(t, "{}", fetch[corev1.PersistentVolumeClaim](saved, "prod-0-restored"))
	s.annotate(markers.Confirm, s.requireHeld("ConfirmationRequired", "prod-0 gets the PersistentVolumeClaim prod-0-restored"))
	s.deletePlane()
	require.False(t, exists[corev1.PersistentVolumeClaim](s, "prod-0-restored"))
}
