package vcp

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// newExpansionEnv has a root claim of 128Gi, whose request a size of 2000Gi has raised. The storage has answered with state.
func newExpansionEnv(t *testing.T, state corev1.ClaimResourceStatus) *testEnv {
	s := newImportEnv(t)
	require.NoError(t, s.client.Create(t.Context(), &storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: "fast"}, AllowVolumeExpansion: new(true)}))
	size := corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("128Gi")}
	modify(s, rootClaim, func(claim *corev1.PersistentVolumeClaim) {
		claim.Spec.StorageClassName, claim.Spec.Resources.Requests = new("fast"), size
	})
	s.finishImport()
	s.setRootSize("2000Gi")
	require.Equal(t, "2120Gi", s.rootRequest())

	claim := fetch[corev1.PersistentVolumeClaim](s, rootClaim)
	claim.Status.Capacity = size
	claim.Status.AllocatedResourceStatuses = map[corev1.ResourceName]corev1.ClaimResourceStatus{corev1.ResourceStorage: state}
	require.NoError(t, s.client.Status().Update(t.Context(), claim))
	s.settle()
	return s
}

func (s *testEnv) setRootSize(size v1alpha1.Size) {
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.RootDisk.Size = size })
}

func (s *testEnv) rootRequest() string {
	return fetch[corev1.PersistentVolumeClaim](s, rootClaim).Spec.Resources.Requests.Storage().String()
}

func TestSizeThatTheStorageRejectsCanBeTakenBack(t *testing.T) {
	for size, want := range map[v1alpha1.Size]string{
		"200Gi": "212Gi",
		"120Gi": "131073Mi", // Kubernetes accepts a lower request only above the capacity
	} {
		s := newExpansionEnv(t, corev1.PersistentVolumeClaimControllerResizeInfeasible)
		require.Contains(t, s.requireCondition(v1alpha1.Provisioned, "True", "Provisioned"), "PersistentVolumeClaim prod-0-root cannot get 2120Gi")
		s.setRootSize(size)
		require.Equal(t, want, s.rootRequest())
	}
}

// The storage may be half done, and someone else may have asked for it.
func TestExpansionInProgressIsNeitherWithdrawnNorCalledFinished(t *testing.T) {
	s := newExpansionEnv(t, corev1.PersistentVolumeClaimControllerResizeInProgress)
	s.setRootSize("200Gi")
	require.Equal(t, "2120Gi", s.rootRequest())
	message := s.requireCondition(v1alpha1.Provisioned, "True", "Provisioned")
	require.Contains(t, message, "prod-0-root has 128Gi, and its expansion to 2120Gi is pending")
	require.NotContains(t, message, "replacement")
}
