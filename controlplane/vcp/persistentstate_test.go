package vcp

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// createStateClaim does what KubeVirt does at a VM's first start, or at the end of a migration. It does not reconcile.
func (s *testEnv) createStateClaim(name, vmName string) {
	s.Helper()
	vm := fetch[kubevirtv1.VirtualMachine](s, vmName)
	claim := newClaim(name, "")
	claim.Labels = map[string]string{record.PersistentStateLabel: vmName}
	claim.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(vm, kubevirtv1.VirtualMachineGroupVersionKind)}
	require.NoError(s, s.client.Create(s.Context(), claim))
}

func (s *testEnv) outlastsItsVM(claim string) bool {
	s.Helper()
	return managed.IsOwnedByNamespace(fetch[corev1.PersistentVolumeClaim](s, claim))
}

func (s *testEnv) deleteAndFinalize() {
	s.Helper()
	s.reconciler.Live = withCRD{s.client}
	s.deleteAll(s.plane())
	s.settle()
	require.False(s, exists[v1alpha1.VirtualizedControlPlane](s, "prod"))
}

func deletesDisks(o *quorum.Objects) { o.Plane.Spec.DeletionPolicy = v1alpha1.DeleteDisks }

func TestPersistentStateOutlastsTheVMOfADeclaredMember(t *testing.T) {
	s := newTestEnv(t, deletesDisks)
	s.createStateClaim("state", "prod-0")
	s.settle()
	s.deleteVM("prod-0")
	s.settle()
	require.True(t, s.outlastsItsVM("state"))
	require.Equal(t, "prod", fetch[corev1.PersistentVolumeClaim](s, "state").Labels[markers.Cluster], "users delete disks by this label")
}

func TestPersistentStateThatAppearsJustBeforeTheDeletionIsRetained(t *testing.T) {
	s := newTestEnv(t)
	s.createStateClaim("state", "prod-0")
	s.deleteAndFinalize()
	require.True(t, s.outlastsItsVM("state"))
}

func TestDeletePolicyDeletesPersistentStateUnlessItKeepsADisk(t *testing.T) {
	s := newTestEnv(t, withBoundClaims, deletesDisks)
	s.createStateClaim("state-0", "prod-0")
	s.createStateClaim("state-1", "prod-1")
	s.restore("prod-1")
	s.settle()
	s.deleteAndFinalize()
	require.False(t, exists[corev1.PersistentVolumeClaim](s, "state-0"))
	require.True(t, s.outlastsItsVM("state-1"), "its restored disk is kept")
}

func TestDeletePolicySparesThePersistentStateOfAPreviousControlPlane(t *testing.T) {
	s := newTestEnv(t, deletesDisks)
	claim := newClaim("state", "")
	claim.Labels = map[string]string{record.PersistentStateLabel: "prod-4", markers.Cluster: "prod", markers.Member: "prod-4"}
	claim.Annotations = map[string]string{
		member.AssignmentAnnotation: `{"v":1,"member":"prod-4","disk":"persistent-state-for-this-vm","claim":"state","acceptedBy":"previous"}`,
	}
	require.NoError(t, s.client.Create(t.Context(), claim))
	s.deleteAndFinalize()
	require.True(t, exists[corev1.PersistentVolumeClaim](s, "state"))
}

func TestPersistentStateThatAppearsDuringAReplacementGoesWithTheOldVM(t *testing.T) {
	s := newTestEnv(t)
	s.annotate(markers.Replacing, `{"v":1,"member":"prod-0","stage":"Deleting","vm":"cp1-prod-0"}`)
	s.createStateClaim("state", "prod-0")
	s.settle()
	require.False(t, s.outlastsItsVM("state"))
}
