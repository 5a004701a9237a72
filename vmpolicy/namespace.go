package vmpolicy

import (
	"slices"

	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// namespaceIndex finds the VMs of one namespace by their labels. A namespace can hold many control planes, each with a
// PDB, so no rule may compare every selector with every VM.
type namespaceIndex struct {
	// all is sorted by name.
	all []*member
	// byLabel and byKey hold the VMs that have a label on themselves or their next pod, as positions in all.
	byLabel map[label][]int
	byKey   map[string][]int
}

type label struct{ key, value string }

// budget is a PDB with the VMs whose next pod it selects, sorted by name.
type budget struct {
	*policyv1.PodDisruptionBudget
	selected []*member
}

// indexNamespaces returns an index for each namespace. It also sets the budgets of the VMs, which must be sorted.
func indexNamespaces(all []*member, budgets []policyv1.PodDisruptionBudget) map[string]*namespaceIndex {
	namespaces := map[string]*namespaceIndex{}
	for _, m := range all {
		if namespaces[m.vm.Namespace] == nil {
			namespaces[m.vm.Namespace] = &namespaceIndex{byLabel: map[label][]int{}, byKey: map[string][]int{}}
		}
		namespaces[m.vm.Namespace].addVM(m)
	}
	for i := range budgets {
		if n := namespaces[budgets[i].Namespace]; n != nil {
			n.addBudget(&budget{PodDisruptionBudget: &budgets[i]})
		}
	}
	return namespaces
}

func (n *namespaceIndex) addVM(m *member) {
	position := len(n.all)
	n.all = append(n.all, m)
	addOnce := func(positions []int) []int {
		if len(positions) > 0 && positions[len(positions)-1] == position {
			return positions
		}
		return append(positions, position)
	}
	for _, set := range []labels.Set{m.vm.Labels, m.nextLabels()} {
		for key, value := range set {
			n.byLabel[label{key, value}] = addOnce(n.byLabel[label{key, value}])
			n.byKey[key] = addOnce(n.byKey[key])
		}
	}
}

func (n *namespaceIndex) addBudget(b *budget) {
	selector := b.Spec.Selector
	for _, m := range n.candidates(selector) {
		isSelected := selects(selector, m.nextLabels())
		if isSelected {
			b.selected = append(b.selected, m)
		}
		if isSelected || slices.ContainsFunc(PossiblePodLabels(m.vm), func(set labels.Set) bool { return selects(selector, set) }) {
			m.budgets = append(m.budgets, b)
		}
	}
}

// candidates returns the VMs that meet the selector's narrowest requirement, sorted by name. No other VM can match it.
func (n *namespaceIndex) candidates(selector *metav1.LabelSelector) []*member {
	if selector == nil {
		return nil
	}
	var requirements [][]int
	for key, value := range selector.MatchLabels {
		requirements = append(requirements, n.byLabel[label{key, value}])
	}
	for _, e := range selector.MatchExpressions {
		if e.Operator == metav1.LabelSelectorOpExists {
			requirements = append(requirements, n.byKey[e.Key])
		}
		if e.Operator == metav1.LabelSelectorOpIn {
			requirements = append(requirements, n.withAnyValue(e.Key, e.Values))
		}
	}
	if len(requirements) == 0 {
		return n.all
	}
	var found []*member
	for _, position := range slices.MinFunc(requirements, func(a, b []int) int { return len(a) - len(b) }) {
		found = append(found, n.all[position])
	}
	return found
}

// withAnyValue does not copy the list of a single value, which may be that of all VMs.
func (n *namespaceIndex) withAnyValue(key string, values []string) (positions []int) {
	if len(values) == 1 {
		return n.byLabel[label{key, values[0]}]
	}
	for _, value := range values {
		positions = append(positions, n.byLabel[label{key, value}]...)
	}
	slices.Sort(positions)
	return slices.Compact(positions)
}
