package guard

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

func TestOnlyTheTaintsOfDrainToolsCountAsADrain(t *testing.T) {
	for taint, isDrain := range map[corev1.Taint]bool{
		{Key: "karpenter.sh/disrupted", Effect: "NoSchedule"}:                              true,
		{Key: "karpenter.sh/disruption", Value: "disrupting", Effect: "NoSchedule"}:        true,
		{Key: "ToBeDeletedByClusterAutoscaler", Value: "1767225600", Effect: "NoSchedule"}: true,
		{Key: "karpenter.sh/rebooting", Effect: "NoSchedule"}:                              true,
		{Key: "medik8s.io/drain", Effect: "NoSchedule"}:                                    true,
		{Key: "kubevirt.io/drain", Value: "draining", Effect: "NoSchedule"}:                true,
		{Key: "DeletionCandidateOfClusterAutoscaler", Effect: "PreferNoSchedule"}:          false,
		{Key: "karpenter.sh/disrupted", Effect: "PreferNoSchedule"}:                        false,
		{Key: "node.kubernetes.io/disk-pressure", Effect: "NoSchedule"}:                    false,
		{Key: "dedicated", Value: "control-planes", Effect: "NoSchedule"}:                  false,
	} {
		t.Run(taint.ToString(), func(t *testing.T) {
			mark := func(node *corev1.Node) { node.Spec = corev1.NodeSpec{Taints: []corev1.Taint{taint}} }
			sick := newCluster(t, sickMemberDrain(mark))
			sick.review("cp1/prod-0", "{}")
			require.Equal(t, isDrain, !sick.hasPod("prod-0"), "the sick member is taken past the PDB")

			healthy := newCluster(t, degradedDrain(func(o *quorum.Objects) { mark(o.Nodes["host-0"]) }))
			require.NotEmpty(t, healthy.review("cp1/prod-0", "{}"))
			require.Equal(t, isDrain, healthy.reviewDeletion(healthy) != "", "the deletion of a healthy member's pod is refused")

			overridden := newCluster(t, degradedDrain(func(o *quorum.Objects) { mark(o.Nodes["host-0"]); overrideHost0(o) }))
			overridden.review("cp1/prod-0", "{}")
			require.Equal(t, isDrain, !overridden.hasPod("prod-0"), "an override takes a healthy member past the PDB")
		})
	}
}
