package vcp

import (
	"testing"

	"github.com/stretchr/testify/require"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func harvesterClass() *storagev1.StorageClass {
	return &storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: "harvester-longhorn"}}
}

func TestMemberOnHarvesterGetsClaimVolumesOnlyWhileItIsStopped(t *testing.T) {
	c := newVMCluster(t, func(o *quorum.Objects) { o.VMIs, o.Launchers = o.VMIs[1:], o.Launchers[1:] }, harvesterClass())
	require.NoError(t, c.scope().reconcile(t.Context()))
	require.NotNil(t, c.vm("prod-0").Spec.Template.Spec.Volumes[0].PersistentVolumeClaim)
	require.NotNil(t, c.vm("prod-1").Spec.Template.Spec.Volumes[0].DataVolume)
}

func TestMemberOnHarvesterGetsAnEmptyDriveOnlyOnSATA(t *testing.T) {
	for architecture, disks := range map[string]int{"amd64": 2, "arm64": 1} {
		kubeVirt := &kubevirtv1.KubeVirt{ObjectMeta: metav1.ObjectMeta{Name: "kubevirt"}, Status: kubevirtv1.KubeVirtStatus{ObservedKubeVirtVersion: "v1.9.0"}}
		c := newVMCluster(t, func(o *quorum.Objects) { withoutDisks(o); o.Plane.Spec.Architecture = architecture }, harvesterClass(), kubeVirt)
		vm, err := c.scope().prepareVM(t.Context(), "prod-0")
		require.NoError(t, err)
		require.Len(t, vm.Spec.Template.Spec.Domain.Devices.Disks, disks, architecture)
	}
}

func TestReplacedMemberGetsNoVMWhileAnOldClaimExists(t *testing.T) {
	old := newClaim("restored", "old-claim")
	old.Namespace = "cp1"
	c := newVMCluster(t, func(o *quorum.Objects) {
		withoutDisks(o)
		o.VMs, o.VMIs, o.Launchers = o.VMs[1:], o.VMIs[1:], o.Launchers[1:]
		o.Plane.Annotations = map[string]string{markers.Replacing: `{"v": 1, "member": "prod-0", "stage": "Deleting", "vm": "old", "volumes": ["old-claim"]}`}
	}, old)
	require.ErrorContains(t, c.scope().createVM(t.Context(), "prod-0"), "has yet to delete PersistentVolumeClaim restored")
	require.NoError(t, c.client.Delete(t.Context(), old))
	require.NoError(t, c.scope().createVM(t.Context(), "prod-0"))
}
