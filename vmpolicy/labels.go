package vmpolicy

import (
	"fmt"
	"maps"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// A VM's own labels never reach its launcher pod. The pod inherits from the VMI, which copies the template's labels at
// creation (podLabels in KubeVirt's pkg/virt-controller/services/template.go).

func launcherLabels(name string, vmiLabels map[string]string) labels.Set {
	set := make(labels.Set, len(vmiLabels)+3)
	maps.Copy(set, vmiLabels)
	set[kubevirtv1.AppLabel] = "virt-launcher"
	set[kubevirtv1.DeprecatedVirtualMachineNameLabel] = name
	set[kubevirtv1.VirtualMachineInstanceIDLabel] = name
	return set
}

// nextLabels returns the pod's labels after the next start.
func (m *member) nextLabels() labels.Set {
	return launcherLabels(m.vm.Name, m.template.ObjectMeta.Labels)
}

// intendedLabels adds the VM's own labels, in case they were meant for the template.
func (m *member) intendedLabels() labels.Set {
	set := labels.Set{}
	maps.Copy(set, m.vm.Labels)
	maps.Copy(set, m.template.ObjectMeta.Labels)
	return launcherLabels(m.vm.Name, set)
}

// PossiblePodLabels returns the sets of labels by which the audit takes a PDB to be meant for a VM: those of its next pod, and
// those that the pod would have if the VM's own labels were on the template.
func PossiblePodLabels(vm *kubevirtv1.VirtualMachine) []labels.Set {
	own := launcherLabels(vm.Name, vm.Labels)
	if vm.Spec.Template == nil {
		return []labels.Set{launcherLabels(vm.Name, nil), own}
	}
	m := &member{vm: vm, template: vm.Spec.Template}
	return []labels.Set{m.nextLabels(), m.intendedLabels(), own}
}

// selects reports whether selector matches set. A nil selector matches nothing.
func selects(selector *metav1.LabelSelector, set labels.Set) bool {
	if selector != nil && len(selector.MatchExpressions) == 0 { // fast path without label validation
		return labels.ValidatedSetSelector(selector.MatchLabels).Matches(set)
	}
	s, err := metav1.LabelSelectorAsSelector(selector)
	return err == nil && s.Matches(set)
}

type podSelector struct {
	owner    string
	selector *metav1.LabelSelector
}

// podSelectors returns the selectors that may be meant for the member's pod.
func (p *controlPlane) podSelectors(m *member) (all []podSelector) {
	for _, b := range m.budgets {
		all = append(all, podSelector{"PodDisruptionBudget " + b.Name, b.Spec.Selector})
	}
	for _, o := range p.others(m) {
		for _, term := range requiredTerms(&o.template.Spec) {
			all = append(all, podSelector{"the anti-affinity of " + o.vm.Name, term.LabelSelector})
		}
		for _, c := range o.template.Spec.TopologySpreadConstraints {
			all = append(all, podSelector{"the topology spread of " + o.vm.Name, c.LabelSelector})
		}
	}
	if cluster := m.vm.Labels[ClusterLabel]; cluster != "" {
		all = append(all, podSelector{"membership in " + cluster, &metav1.LabelSelector{MatchLabels: map[string]string{ClusterLabel: cluster}}})
	}
	return all
}

// checkLabels finds labels that are only on the VM, or were added to the template after the VMI started.
func (p *controlPlane) checkLabels(m *member) []problem {
	for _, s := range p.podSelectors(m) {
		labelled := launcherLabels(m.vm.Name, m.vm.Labels)
		next := m.nextLabels()
		switch {
		case !selects(s.selector, next) && (selects(s.selector, labelled) || selects(s.selector, m.intendedLabels())):
			return []problem{{RuleTemplateLabels,
				fmt.Sprintf("Labels for %s (%s) are on the VM but not on its template, so its pod lacks them.", s.owner, metav1.FormatLabelSelector(s.selector)),
				"set the same labels in " + labelsPath + "; then " + restartFix}}
		case m.vmi != nil && selects(s.selector, next) && !selects(s.selector, launcherLabels(m.vm.Name, m.vmi.Labels)):
			return []problem{{RuleTemplateLabels,
				fmt.Sprintf("The running VMI predates the template labels for %s (%s), so its pod lacks them.", s.owner, metav1.FormatLabelSelector(s.selector)),
				restartFix}}
		}
	}
	return nil
}
