package room

import (
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// restart has the estimates of a member's pods before and after its next start.
type restart struct {
	present, next *capacity.Pod
	// isStopped is true if the member has no VMI. present is then the pod that it would get without a change.
	isStopped bool
	// addsNetworkDevice is true if a new network consumes a resource of the node.
	addsNetworkDevice bool
}

// newRestart takes the VM with the template that the member gets.
func newRestart(m *quorum.Member, vm *kubevirtv1.VirtualMachine, kubeVirt *kubevirtv1.KubeVirt) restart {
	r := restart{present: presentLauncher(m, kubeVirt, nil).Pod(), next: capacity.LauncherOfVM(vm, kubeVirt).Pod(), isStopped: isStopped(m)}
	r.next.Claims = capacity.NextClaims(m.VM, m.VMI)
	return r
}

// isStopped reports whether an installed member has a VM, but no active VMI.
func isStopped(m *quorum.Member) bool {
	return m.Installed && m.VMIUID == "" && member.TemplateOf(m.VM) != nil
}

func presentSpec(m *quorum.Member) *kubevirtv1.VirtualMachineInstanceSpec {
	if m.VMIUID != "" {
		return &m.VMI.Spec
	}
	return &m.VM.Spec.Template.Spec
}

func presentLauncher(m *quorum.Member, kubeVirt *kubevirtv1.KubeVirt, quotas []corev1.ResourceQuota) capacity.Launcher {
	launcher := capacity.LauncherOfVM(m.VM, kubeVirt)
	launcher.Quotas = quotas
	if m.VMIUID != "" {
		return launcher.OfVMI(m.VMI)
	}
	return launcher
}

func (r restart) podIn(cluster *capacity.Cluster) *capacity.Pod {
	return cluster.Correct(r.next, r.present)
}

// willLookForNode reports whether the member is about to get a new pod, or has one without a node.
func willLookForNode(m *quorum.Member) bool {
	if m.VM == nil || m.VM.Spec.Template == nil || m.VM.DeletionTimestamp != nil {
		return false
	}
	if strategy, _ := m.VM.RunStrategy(); strategy == kubevirtv1.RunStrategyHalted {
		return false
	}
	hasNewTemplate := m.VMIUID != "" && m.VMI.Annotations[markers.Revision] != vmpolicy.Revision(m.VM)
	return hasNewTemplate || m.Phase == v1alpha1.MemberStopping || m.Phase == v1alpha1.MemberPending && m.Node == ""
}
