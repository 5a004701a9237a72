package controlplane

import (
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

func TestScaleUpWithoutNodesCanBeTakenBack(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	identities := p.identities()
	for range 2 { // the second time on the retained disks, which need no confirmation
		p.patchSpec("replicas: 5")
		e.eventually("the new members wait for nodes", func() bool {
			return e.vmi("cp-3").Status.Phase == kubevirtv1.Scheduling && e.vmi("cp-4").Status.Phase == kubevirtv1.Scheduling
		})
		p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
		require.Equal(t, v1alpha1.DataBlank, p.waitPhase(4, v1alpha1.MemberPending).Data)

		p.patchSpec("replicas: 3")
		e.eventually("their VMs are deleted", func() bool { return e.vm("cp-3").Name+e.vm("cp-4").Name == "" })
		p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
		e.eventually("the guard allows a drain", func() bool { return e.evict("cp-0", metav1.DryRunAll) == nil })
		e.eventually("their empty EFI state is deleted", func() bool { return len(e.stateUIDs()) == 3 })
	}
	require.Equal(t, identities, p.identities())
}
