package vmpolicy

import (
	"encoding/json"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// checkEtcdHealth wants the target cluster or a command in the guest to check etcd. A guest agent answers without it.
// For a VirtualizedControlPlane, only the target cluster counts.
func (p *controlPlane) checkEtcdHealth() []problem {
	unprobed := p.namesWhere(func(s *kubevirtv1.VirtualMachineInstanceSpec) bool {
		return s.ReadinessProbe == nil || s.ReadinessProbe.Exec == nil
	})
	const reason = "etcd is not verified: a member counts as healthy while its etcd is down, so a drain can break quorum."
	connect := "kubevirt-redfish connect " + p.name + " -n " + p.namespace + " --target-kubeconfig FILE"
	holdsDrains := len(p.members) > 1 && slices.ContainsFunc(p.members, func(m *member) bool { return isManaged(m.vm) })
	const held = "etcd is not verified: drains and rollouts wait for that, or can break quorum if spec.acceptedRules has this rule."
	isLimited := slices.ContainsFunc(p.members, func(m *member) bool { return m.verdict().Limited })
	showsOnlyNodes := slices.ContainsFunc(p.members, func(m *member) bool { return m.verdict().NodesOnly })
	switch {
	case holdsDrains && !p.isConnected():
		return []problem{{RuleEtcdHealth, held, "once the cluster is installed, run: " + connect}}
	case holdsDrains && isLimited:
		return []problem{{RuleEtcdHealth, held, "the connection lacks permissions in the target cluster, so run: " + connect}}
	case holdsDrains && showsOnlyNodes:
		return []problem{{RuleEtcdHealth, held, "the target cluster shows only its nodes, so add this rule to spec.acceptedRules"}}
	case unprobed == nil:
		return nil
	case !p.isConnected():
		return []problem{{RuleEtcdHealth, reason, "once the cluster is installed, run: " + connect}}
	case showsOnlyNodes:
		return []problem{{RuleEtcdHealth, reason, "the target cluster shows only its nodes, so check etcd with an exec readiness probe, or accept this rule"}}
	default:
		return nil
	}
}

// AcceptCommand returns the command that adds a rule to the control plane's spec.acceptedRules, and keeps those that it has.
func AcceptCommand(plane *v1alpha1.VirtualizedControlPlane, rule Rule) string {
	change := fmt.Sprintf(`"path":"/spec/acceptedRules/-","value":%q`, rule)
	if len(plane.Spec.AcceptedRules) == 0 { // a JSON patch cannot append to a list that does not exist
		change = fmt.Sprintf(`"path":"/spec/acceptedRules","value":[%q]`, rule)
	}
	return fmt.Sprintf(`kubectl patch vcp %s -n %s --type json -p '[{"op":"add",%s}]'`, plane.Name, plane.Namespace, change)
}

// verdict is the part of a quorum.Verdict that the rules need.
type verdict struct {
	NotConnected bool `json:"notConnected"`
	NodesOnly    bool `json:"nodesOnly"`
	Limited      bool `json:"limited"`
}

// verdict returns the zero value if the VM has none.
func (m *member) verdict() verdict { return decode[verdict](m.vm.Annotations[markers.TargetHealth]) }

// isConnected reports whether the members are checked in their target cluster. For health.target the controller
// annotates each VM with a quorum.Verdict.
func (p *controlPlane) isConnected() (connected bool) {
	for _, m := range p.members {
		if m.verdict().NotConnected {
			return false
		}
		connected = connected || json.Valid([]byte(m.vm.Annotations[markers.TargetHealth])) || !isManaged(m.vm) && m.vm.Annotations[markers.TargetSecret] != ""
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
