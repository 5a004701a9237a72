package vmpolicy

import (
	"fmt"
	"slices"
	"strings"

	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// MinAvailable is how many of n members a drain leaves: all but one, and never less than their quorum.
func MinAvailable(n int) int { return max(n/2+1, n-1) }

// BudgetSpec is that of the disruption budget of n members, whose templates have the labels. Its form is the only one that
// works: for maxUnavailable and for percentages the disruption controller asks the pods' controller for its scale, and
// a VirtualMachineInstance has none, so that no eviction is ever allowed (kubernetes pkg/controller/disruption).
func BudgetSpec(n int, labels map[string]string) policyv1.PodDisruptionBudgetSpec {
	least := intstr.FromInt(MinAvailable(n))
	return policyv1.PodDisruptionBudgetSpec{MinAvailable: &least, Selector: &metav1.LabelSelector{MatchLabels: labels}}
}

// budget is a disruption budget as it covers one control plane.
type budget struct {
	*policyv1.PodDisruptionBudget
	covered, uncovered, strangers []*member
}

// budgets finds what is wrong with the disruption budgets of a control plane.
func (a *audit) budgets(p *controlPlane) (findings []Finding) {
	all := a.budgetsOf(p)
	if len(all) == 0 {
		return []Finding{p.withoutBudget().of(KindControlPlane, p.namespace, p.name)}
	}
	for i, b := range all {
		problems := append(b.form(p), b.selection(p)...)
		for _, other := range all[:i] {
			problems = append(problems, b.overlap(other)...)
		}
		for _, problem := range problems {
			findings = append(findings, problem.of(KindBudget, b.Namespace, b.Name))
		}
	}
	return findings
}

// budgetsOf are those that cover a member, or would if the labels of VMs counted: what is wrong then are the labels.
func (a *audit) budgetsOf(p *controlPlane) (all []budget) {
	for i := range a.Budgets {
		b := budget{PodDisruptionBudget: &a.Budgets[i]}
		if b.Namespace != p.namespace {
			continue
		}
		for _, m := range p.members {
			if selects(b.Spec.Selector, m.nextLabels()) || selects(b.Spec.Selector, m.meantLabels()) {
				b.covered = append(b.covered, m)
			} else {
				b.uncovered = append(b.uncovered, m)
			}
		}
		for _, m := range p.strangers {
			if selects(b.Spec.Selector, m.nextLabels()) {
				b.strangers = append(b.strangers, m)
			}
		}
		if len(b.covered) > 0 {
			all = append(all, b)
		}
	}
	slices.SortFunc(all, func(a, b budget) int { return strings.Compare(a.Name, b.Name) })
	return all
}

func (p *controlPlane) withoutBudget() problem {
	return problem{RuleDisruptionBudget, "No PodDisruptionBudget covers its members: nothing keeps drains from evicting all of them at once.",
		p.labelFirst() + "make a PodDisruptionBudget with the spec " + literal(BudgetSpec(len(p.members), p.labels()))}
}

// form checks everything but the selector.
func (b budget) form(p *controlPlane) (problems []problem) {
	want, quorum := MinAvailable(len(p.members)), len(p.members)/2+1
	fix := fmt.Sprintf("set spec.minAvailable to %d, and no spec.maxUnavailable", want)
	wrong := func(reason string) { problems = append(problems, problem{RuleDisruptionBudget, reason, fix}) }
	const never = "cannot be worked out for the pods of VMs: no member may ever be evicted, and drains never end."
	switch least := b.Spec.MinAvailable; {
	case b.Spec.MaxUnavailable != nil:
		wrong("spec.maxUnavailable " + never)
	case least == nil:
		wrong("It has no spec.minAvailable, so that it protects nothing.")
	case least.Type == intstr.String:
		wrong("A percentage in spec.minAvailable " + never)
	case len(b.uncovered) > 0 || len(b.strangers) > 0: // first of all it has to select the right pods
	case least.IntValue() > want:
		wrong(fmt.Sprintf("spec.minAvailable is %d of %d members: none may ever be evicted, and drains never end.", least.IntValue(), len(p.members)))
	case least.IntValue() < min(quorum, want):
		wrong(fmt.Sprintf("spec.minAvailable is %d of %d members: drains may take more than etcd's quorum of %d can spare.", least.IntValue(), len(p.members), quorum))
	case least.IntValue() < want:
		wrong(fmt.Sprintf("spec.minAvailable is %d of %d members: drains may take several at once, and leave no spare.", least.IntValue(), len(p.members)))
	}
	if policy := b.Spec.UnhealthyPodEvictionPolicy; policy != nil && *policy == policyv1.AlwaysAllow {
		problems = append(problems, problem{RuleDisruptionBudget, "spec.unhealthyPodEvictionPolicy is AlwaysAllow: members whose guest agent does not answer may be evicted all at once.",
			"set spec.unhealthyPodEvictionPolicy to " + string(policyv1.IfHealthyBudget)})
	}
	return problems
}

// selection checks that it selects the pods of this control plane and no others.
func (b budget) selection(p *controlPlane) (problems []problem) {
	selector := &metav1.LabelSelector{MatchLabels: p.labels()}
	fix := p.labelFirst() + "set spec.selector to " + literal(selector)
	wrong := func(reason, fix string) { problems = append(problems, problem{RuleDisruptionBudget, reason, fix}) }
	if len(b.uncovered) > 0 {
		wrong(fmt.Sprintf("It selects %s and not %s: each counts for itself, and members of both may be evicted at once.", list(names(b.covered)), list(names(b.uncovered))), fix)
	}
	labelled := slices.ContainsFunc(b.strangers, func(m *member) bool { return selects(selector, m.nextLabels()) })
	switch {
	case labelled:
		wrong(fmt.Sprintf("It selects %s too, by the label of the members.", list(names(b.strangers))),
			fmt.Sprintf("remove %s from the labels of the others and their templates", metav1.FormatLabelSelector(selector)))
	case len(b.strangers) > 0:
		wrong(fmt.Sprintf("It selects %s too, which counts as if it were a member.", list(names(b.strangers))), fix)
	case len(b.Spec.Selector.MatchLabels)+len(b.Spec.Selector.MatchExpressions) == 0:
		wrong("It selects all pods of the namespace, which count as if they were members.", fix)
	}
	return problems
}

// overlap finds members that another budget covers as well.
func (b budget) overlap(other budget) []problem {
	var both []*member
	for _, m := range b.covered {
		if slices.Contains(other.covered, m) {
			both = append(both, m)
		}
	}
	if len(both) == 0 {
		return nil
	}
	return []problem{{RuleDisruptionBudget,
		fmt.Sprintf("It selects %s as PodDisruptionBudget %s does: with two budgets each eviction fails.", list(names(both)), other.Name),
		"delete one of the two"}}
}

// labels are those by which the members' pods are selected.
func (p *controlPlane) labels() map[string]string { return map[string]string{ClusterLabel: p.name} }

// labelFirst is the step that comes before the use of the labels, where templates lack them.
func (p *controlPlane) labelFirst() string {
	selector := &metav1.LabelSelector{MatchLabels: p.labels()}
	if !slices.ContainsFunc(p.members, func(m *member) bool { return !selects(selector, m.nextLabels()) }) {
		return ""
	}
	return fmt.Sprintf("set %s in the VMs' metadata.labels and %s; then ", metav1.FormatLabelSelector(selector), labelsPath)
}
