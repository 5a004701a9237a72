package vmpolicy

import (
	"fmt"
	"maps"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// Labels of a VM itself never reach its launcher pod: the pod gets those of the instance, which gets those of the template
// when it is made (podLabels in KubeVirt's pkg/virt-controller/services/template.go).

// launcherLabels are those of the pod of an instance with these labels.
func launcherLabels(name string, instance map[string]string) labels.Set {
	set := labels.Set{}
	maps.Copy(set, instance)
	set[kubevirtv1.AppLabel] = "virt-launcher"
	set[kubevirtv1.DeprecatedVirtualMachineNameLabel] = name
	set[kubevirtv1.VirtualMachineInstanceIDLabel] = name
	return set
}

// nextLabels are those of the pod that the next start makes.
func (m *member) nextLabels() labels.Set {
	return launcherLabels(m.vm.Name, m.template.ObjectMeta.Labels)
}

// meantLabels are those that the pod was to have, if somebody has labelled the VM in place of its template.
func (m *member) meantLabels() labels.Set {
	set := labels.Set{}
	maps.Copy(set, m.vm.Labels)
	maps.Copy(set, m.template.ObjectMeta.Labels)
	return launcherLabels(m.vm.Name, set)
}

// selects reports whether a selector of the API selects the labels. It selects nothing when it is nil.
func selects(selector *metav1.LabelSelector, set labels.Set) bool {
	if selector != nil && len(selector.MatchExpressions) == 0 { // without validating each label anew
		return labels.ValidatedSetSelector(selector.MatchLabels).Matches(set)
	}
	s, err := metav1.LabelSelectorAsSelector(selector)
	return err == nil && s.Matches(set)
}

// user is an object whose selector is meant for launcher pods.
type user struct {
	what     string
	selector *metav1.LabelSelector
}

// users are those that select, or would if the labels of VMs counted, the member.
func (a *audit) users(p *controlPlane, m *member) (all []user) {
	for i := range a.Budgets {
		if b := &a.Budgets[i]; b.Namespace == p.namespace {
			all = append(all, user{"PodDisruptionBudget " + b.Name, b.Spec.Selector})
		}
	}
	for _, o := range p.others(m) {
		for _, term := range requiredTerms(&o.template.Spec) {
			all = append(all, user{"the anti-affinity of " + o.vm.Name, term.LabelSelector})
		}
		for _, c := range o.template.Spec.TopologySpreadConstraints {
			all = append(all, user{"the topology spread of " + o.vm.Name, c.LabelSelector})
		}
	}
	if cluster := m.vm.Labels[ClusterLabel]; cluster != "" {
		all = append(all, user{"whoever looks for the members of " + cluster, &metav1.LabelSelector{MatchLabels: map[string]string{ClusterLabel: cluster}}})
	}
	return all
}

// templateLabels finds labels that stand on the VM alone, and those that the template has got since the instance started.
func (a *audit) templateLabels(p *controlPlane, m *member) []problem {
	for _, u := range a.users(p, m) {
		labelled := launcherLabels(m.vm.Name, m.vm.Labels)
		next := m.nextLabels()
		switch {
		case !selects(u.selector, next) && (selects(u.selector, labelled) || selects(u.selector, m.meantLabels())):
			return []problem{{RuleTemplateLabels,
				fmt.Sprintf("Labels for %s (%s) stand on the VM and not on its template, from which alone its pod has its labels.", u.what, metav1.FormatLabelSelector(u.selector)),
				"set the same labels in " + labelsPath + "; then " + restartFirst}}
		case m.instance != nil && selects(u.selector, next) && !selects(u.selector, launcherLabels(m.vm.Name, m.instance.Labels)):
			return []problem{{RuleTemplateLabels,
				fmt.Sprintf("The instance that runs was started before its template had the labels for %s (%s), so that its pod does not have them.", u.what, metav1.FormatLabelSelector(u.selector)),
				restartFirst}}
		}
	}
	return nil
}
