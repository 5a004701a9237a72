package vmpolicy

import (
	"fmt"
	"slices"
	"strings"

	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// MinAvailable returns how many of n members must stay up: all but one, and at least a quorum.
func MinAvailable(n int) int { return max(record.Majority(n), n-1) }

// PDBSpec returns the PDB spec for n members with these template labels. Only an integer minAvailable works. For
// maxUnavailable and percentages the disruption controller needs the owner's scale, which a VMI lacks, so it would
// never allow an eviction (kubernetes pkg/controller/disruption).
func PDBSpec(n int, labels map[string]string) policyv1.PodDisruptionBudgetSpec {
	minAvailable := intstr.FromInt(MinAvailable(n))
	return policyv1.PodDisruptionBudgetSpec{MinAvailable: &minAvailable, Selector: &metav1.LabelSelector{MatchLabels: labels}}
}

// pdb is a PDB and its coverage of one control plane.
type pdb struct {
	*budget
	covered, uncovered []*member
	// nonMembers is the number of other VMs that it selects.
	nonMembers int
}

func (p *controlPlane) checkPDBs() (findings []Finding) {
	all := p.findPDBs()
	if len(all) == 0 {
		return []Finding{p.missingPDB().finding(KindControlPlane, p.namespace, p.name)}
	}
	for i, b := range all {
		problems := append(b.checkLimits(p), b.checkSelector(p)...)
		problems = append(problems, b.checkOverlap(all[:i])...)
		for _, problem := range problems {
			findings = append(findings, problem.finding(KindBudget, b.Namespace, b.Name))
		}
	}
	return findings
}

// findPDBs returns the PDBs that select a member's pod, or would if its VM labels were on the template. checkLabels
// reports that mistake.
func (p *controlPlane) findPDBs() (all []pdb) {
	seen := map[*budget]bool{}
	for _, m := range p.members {
		for _, b := range m.budgets {
			if seen[b] {
				continue
			}
			seen[b] = true
			if found := p.coverageBy(b); len(found.covered) > 0 {
				all = append(all, found)
			}
		}
	}
	slices.SortFunc(all, func(a, b pdb) int { return strings.Compare(a.Name, b.Name) })
	return all
}

func (p *controlPlane) coverageBy(b *budget) pdb {
	found := pdb{budget: b, nonMembers: len(b.selected)}
	for _, m := range p.members {
		switch {
		case selects(b.Spec.Selector, m.nextLabels()):
			found.covered = append(found.covered, m)
			found.nonMembers--
		case selects(b.Spec.Selector, m.intendedLabels()):
			found.covered = append(found.covered, m)
		default:
			found.uncovered = append(found.uncovered, m)
		}
	}
	return found
}

func (p *controlPlane) missingPDB() problem {
	return problem{RuleDisruptionBudget, "No PodDisruptionBudget covers its members, so drains can evict all of them at once.",
		p.labelFix() + "create a PodDisruptionBudget with the spec " + toJSON(PDBSpec(len(p.members), p.labels()))}
}

// isOpened reports whether the controller's own PDB is lifted, as it is for spec.allowDowntime. The controller
// reverts such a change by anyone else.
func (b pdb) isOpened() bool {
	return isManaged(b) && b.Spec.MinAvailable != nil && *b.Spec.MinAvailable == intstr.FromInt32(0)
}

// checkOpenedPDB is advisory. A single member's PDB stays open for good, and the controller restores any other.
func (p *controlPlane) checkOpenedPDB() []problem {
	if len(p.members) == 1 || !slices.ContainsFunc(p.findPDBs(), pdb.isOpened) {
		return nil
	}
	return []problem{{RuleDisruptionBudget, "Its PodDisruptionBudget has minAvailable 0: only the eviction guard protects quorum.",
		"check that the controller runs and is up to date; it then restores the value"}}
}

func (b pdb) checkLimits(p *controlPlane) (problems []problem) {
	if b.isOpened() {
		return nil
	}
	want, quorum := MinAvailable(len(p.members)), record.Majority(len(p.members))
	fix := fmt.Sprintf("set spec.minAvailable to %d and omit spec.maxUnavailable", want)
	report := func(reason string) { problems = append(problems, problem{RuleDisruptionBudget, reason, fix}) }
	const unsupported = "does not work for VM pods: no member can be evicted, so drains never finish."
	switch minAvailable := b.Spec.MinAvailable; {
	case b.Spec.MaxUnavailable != nil:
		report("spec.maxUnavailable " + unsupported)
	case minAvailable == nil:
		report("It has no spec.minAvailable, so it protects nothing.")
	case minAvailable.Type == intstr.String:
		report("A percentage in spec.minAvailable " + unsupported)
	case len(b.uncovered) > 0 || b.nonMembers > 0: // the selector must be fixed first
	case minAvailable.IntValue() > want && isManaged(b): // the controller raises its PDB while the guard refuses evictions
	case minAvailable.IntValue() > want:
		report(fmt.Sprintf("spec.minAvailable is %d of %d members: none can be evicted, so drains never finish.", minAvailable.IntValue(), len(p.members)))
	case minAvailable.IntValue() < min(quorum, want):
		report(fmt.Sprintf("spec.minAvailable is %d of %d members: drains can break etcd's quorum of %d.", minAvailable.IntValue(), len(p.members), quorum))
	case minAvailable.IntValue() < want:
		report(fmt.Sprintf("spec.minAvailable is %d of %d members: drains can evict several at once and leave no spare.", minAvailable.IntValue(), len(p.members)))
	}
	if policy := b.Spec.UnhealthyPodEvictionPolicy; policy != nil && *policy == policyv1.AlwaysAllow {
		problems = append(problems, problem{RuleDisruptionBudget, "spec.unhealthyPodEvictionPolicy is AlwaysAllow: members whose guest agent is down can be evicted all at once.",
			"set spec.unhealthyPodEvictionPolicy to " + string(policyv1.IfHealthyBudget)})
	}
	return problems
}

// checkSelector requires the PDB to select exactly the members' pods.
func (b pdb) checkSelector(p *controlPlane) (problems []problem) {
	selector := &metav1.LabelSelector{MatchLabels: p.labels()}
	fix := p.labelFix() + "set spec.selector to " + toJSON(selector)
	report := func(reason, fix string) { problems = append(problems, problem{RuleDisruptionBudget, reason, fix}) }
	if len(b.uncovered) > 0 {
		report(fmt.Sprintf("It selects %s but not %s, so members of both groups can be evicted at once.", joinNames(names(b.covered)), joinNames(names(b.uncovered))), fix)
	}
	labelled := slices.ContainsFunc(p.neighbours.candidates(selector), func(m *member) bool {
		next := m.nextLabels()
		return !slices.Contains(p.members, m) && selects(selector, next) && selects(b.Spec.Selector, next)
	})
	switch {
	case labelled:
		report(fmt.Sprintf("It also selects %s through the members' label.", b.nonMemberNames(p)),
			fmt.Sprintf("remove the label %s from those VMs and their templates", metav1.FormatLabelSelector(selector)))
	case b.nonMembers > 0:
		report(fmt.Sprintf("It also selects %s and counts non-members as available.", b.nonMemberNames(p)), fix)
	case len(b.Spec.Selector.MatchLabels)+len(b.Spec.Selector.MatchExpressions) == 0:
		report("It selects all pods in the namespace and counts them as members.", fix)
	}
	return problems
}

func (b pdb) nonMemberNames(p *controlPlane) string {
	first := b.selected[:min(len(b.selected), maxNames+len(p.members))]
	first = slices.DeleteFunc(slices.Clone(first), func(m *member) bool { return slices.Contains(p.members, m) })
	return joinFirstNames(names(first), b.nonMembers)
}

// checkOverlap names only the first of the others that shares a member, because many copies of a PDB have far more pairs.
func (b pdb) checkOverlap(others []pdb) []problem {
	for _, other := range others {
		both := slices.DeleteFunc(slices.Clone(b.covered), func(m *member) bool { return !slices.Contains(other.covered, m) })
		if len(both) > 0 {
			return []problem{{RuleDisruptionBudget,
				fmt.Sprintf("It selects %s, as does PodDisruptionBudget %s: with two PDBs every eviction fails.", joinNames(names(both)), other.Name),
				"delete one of the two"}}
		}
	}
	return nil
}

// labels returns the labels that select the members' pods.
func (p *controlPlane) labels() map[string]string { return map[string]string{ClusterLabel: p.name} }

// labelFix returns a step to prepend to a fix if a template lacks the labels.
func (p *controlPlane) labelFix() string {
	selector := &metav1.LabelSelector{MatchLabels: p.labels()}
	if !slices.ContainsFunc(p.members, func(m *member) bool { return !selects(selector, m.nextLabels()) }) {
		return ""
	}
	return fmt.Sprintf("set %s in the VMs' metadata.labels and %s; then ", metav1.FormatLabelSelector(selector), labelsPath)
}
