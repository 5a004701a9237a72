package vmpolicy

import (
	"encoding/json"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// checkEtcdHealth wants the target cluster or a command in the guest to check etcd. A guest agent answers without it.
func (p *controlPlane) checkEtcdHealth() []problem {
	unprobed := p.namesWhere(func(s *kubevirtv1.VirtualMachineInstanceSpec) bool {
		return s.ReadinessProbe == nil || s.ReadinessProbe.Exec == nil
	})
	if unprobed == nil || p.isConnected() {
		return nil
	}
	return []problem{{RuleEtcdHealth, "etcd is not verified: a member counts as healthy while its etcd is down, so a drain can break quorum.",
		"once the cluster is installed, run: kubevirt-redfish connect " + p.name + " -n " + p.namespace + " --target-kubeconfig FILE"}}
}

// isConnected reports whether the members are checked in their target cluster. For health.target the controller
// annotates each VM with a quorum.Verdict.
func (p *controlPlane) isConnected() (connected bool) {
	for _, m := range p.members {
		var verdict struct {
			NotConnected bool `json:"notConnected"`
		}
		err := json.Unmarshal([]byte(m.vm.Annotations[markers.TargetHealth]), &verdict)
		if verdict.NotConnected {
			return false
		}
		connected = connected || err == nil || !isManaged(m.vm) && m.vm.Annotations[markers.TargetSecret] != ""
	}
	return connected
}

// isGuarded reports whether the eviction guard protects the members.
func (p *controlPlane) isGuarded() bool {
	return slices.ContainsFunc(p.members, func(m *member) bool { return isManaged(m.vm) || m.vm.Annotations[markers.Guard] == "true" })
}

// isManaged reports whether a VirtualizedControlPlane controls the object.
func isManaged(o metav1.Object) bool {
	owner := metav1.GetControllerOfNoCopy(o)
	return owner != nil && owner.Kind == "VirtualizedControlPlane" && owner.APIVersion == v1alpha1.GroupVersion.String()
}
