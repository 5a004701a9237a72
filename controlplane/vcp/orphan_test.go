package vcp

import (
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func TestOrphanBeyondReplicasIsReclaimedAndAwaitsItsRemovalFromEtcd(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) {
		o.Plane.Spec.Replicas = 1
		o.VMs[1].OwnerReferences, o.VMs[2].OwnerReferences = nil, nil
		delete(o.VMs[2].Labels, markers.ManagedBy) // someone else's VM
	})
	require.True(t, metav1.IsControlledBy(fetch[kubevirtv1.VirtualMachine](s, "prod-1"), s.plane()))
	require.Empty(t, fetch[kubevirtv1.VirtualMachine](s, "prod-2").OwnerReferences)
	require.Contains(t, s.requireCondition(v1alpha1.Progressing, metav1.ConditionTrue, v1alpha1.ReasonAwaitingEtcdRemoval), "kubectl annotate vm -n cp1 prod-1 --overwrite")
}
