package maintenance

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

var drainTaint = corev1.Taint{Key: "medik8s.io/drain", Effect: corev1.TaintEffectNoSchedule}

func TestMaintenanceWaitsForATaintedNodeAsForACordonedOne(t *testing.T) {
	// blockers are those of host-0, after another tool has closed host-1 and evicted its member.
	blockers := func(closed corev1.NodeSpec) []problem.Problem {
		o := fixture.ControlPlane("cp1")
		o.Nodes["host-1"].Spec = closed
		o.VMIs[1].Status = kubevirtv1.VirtualMachineInstanceStatus{
			Phase: kubevirtv1.Scheduling,
			Conditions: []kubevirtv1.VirtualMachineInstanceCondition{
				{Type: "PodScheduled", Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable},
			},
		}
		o.Launchers[1].Spec.NodeName, o.Launchers[1].Status = "", corev1.PodStatus{Phase: corev1.PodPending}
		c := Cluster{Groups: []*quorum.Group{quorum.Observe(o, fixture.Started.Add(time.Hour))}, Nodes: o.Nodes}
		return c.Blockers([]string{"host-0"}, false)
	}
	cordoned, tainted := blockers(corev1.NodeSpec{Unschedulable: true}), blockers(corev1.NodeSpec{Taints: []corev1.Taint{drainTaint}})
	require.Len(t, cordoned, 1)
	require.Len(t, tainted, 1)
	require.Equal(t, cordoned[0].Cause, tainted[0].Cause)
	require.NotEqual(t, cordoned[0].Cause, blockers(corev1.NodeSpec{})[0].Cause)
}

func TestMessagesAboutATaintedNodeNameTheTaintInsteadOfACordon(t *testing.T) {
	s := stateAt(v1alpha1.HostReturning)
	s.Nodes["host-0"] = fixture.Node(0)
	s.Nodes["host-0"].Spec.Taints = []corev1.Taint{drainTaint}
	s.Groups[0].Members[0].Phase, s.Groups[0].Members[0].Node = v1alpha1.MemberPending, ""
	d := s.decide()
	require.Empty(t, d.verb)
	for _, message := range []string{d.reason, s.Warnings(nil)[0]} {
		require.Contains(t, message, drainTaint.Key)
		require.NotContains(t, message, "cordon")
	}
}

// Kubernetes removes the taint of a cordon a moment after the uncordon.
func TestNodeThatWasJustUncordonedIsNotReportedAsCordonedByAnotherClient(t *testing.T) {
	s := stateAt(v1alpha1.HostReturning)
	s.Nodes["host-0"] = fixture.Node(0)
	s.Nodes["host-0"].Spec.Taints = []corev1.Taint{{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule}}
	s.Groups[0].Members[0].Phase, s.Groups[0].Members[0].Node = v1alpha1.MemberPending, ""
	require.Empty(t, s.Warnings(nil))
	require.Contains(t, s.decide().reason, "back in service")
}
