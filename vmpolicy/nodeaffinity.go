package vmpolicy

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
)

// At every write of a VM, Harvester removes its own requirements from each term of the required node affinity, drops the
// terms that are then empty, and adds to the others what the VM needs now. Since 1.9 it first refuses a request that
// changes how many requirements on the CPU manager's label there are (pkg/webhook/resources/virtualmachine/mutator.go, 1.10).

type nodeTerms = []corev1.NodeSelectorTerm

func nodeTermsOf(vm *kubevirtv1.VirtualMachine) nodeTerms {
	if vm.Spec.Template == nil {
		return nil
	}
	return requiredNodeTerms(vm.Spec.Template.Spec.Affinity)
}

func requiredNodeTerms(affinity *corev1.Affinity) nodeTerms {
	if affinity == nil || affinity.NodeAffinity == nil || affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution == nil {
		return nil
	}
	return affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms
}

// withNodeTerms returns a copy of the affinity, which may be nil, with these as its required node terms.
func withNodeTerms(affinity *corev1.Affinity, terms nodeTerms) *corev1.Affinity {
	next := corev1.Affinity{}
	if affinity != nil {
		next = *affinity
	}
	nodes := corev1.NodeAffinity{}
	if next.NodeAffinity != nil {
		nodes.PreferredDuringSchedulingIgnoredDuringExecution = next.NodeAffinity.PreferredDuringSchedulingIgnoredDuringExecution
	}
	if len(terms) > 0 {
		nodes.RequiredDuringSchedulingIgnoredDuringExecution = &corev1.NodeSelector{NodeSelectorTerms: terms}
	}
	next.NodeAffinity = &nodes
	if len(terms)+len(nodes.PreferredDuringSchedulingIgnoredDuringExecution) == 0 {
		next.NodeAffinity = nil
	}
	return &next
}

func isCPUManagerRequirement(r corev1.NodeSelectorRequirement) bool {
	return r.Key == kubevirtv1.CPUManager
}

func isHarvesterRequirement(r corev1.NodeSelectorRequirement) bool {
	return kube.HarvesterAddsNodeRequirement(r.Key)
}

func cpuManagerRequirements(terms nodeTerms) (all []corev1.NodeSelectorRequirement) {
	for _, term := range terms {
		for _, r := range term.MatchExpressions {
			if isCPUManagerRequirement(r) {
				all = append(all, r)
			}
		}
	}
	return all
}

// withoutRequirements returns copies of the terms without the matching requirements, and leaves out those that have no other.
func withoutRequirements(terms nodeTerms, match func(corev1.NodeSelectorRequirement) bool) (rest nodeTerms) {
	for _, term := range terms {
		term.MatchExpressions = slices.DeleteFunc(slices.Clone(term.MatchExpressions), match)
		if len(term.MatchExpressions)+len(term.MatchFields) > 0 {
			rest = append(rest, term)
		}
	}
	return rest
}

// stripRequirements changes the spec only if it has such a requirement.
func stripRequirements(spec *kubevirtv1.VirtualMachineInstanceSpec, match func(corev1.NodeSelectorRequirement) bool) {
	terms := requiredNodeTerms(spec.Affinity)
	if slices.ContainsFunc(terms, func(t corev1.NodeSelectorTerm) bool { return slices.ContainsFunc(t.MatchExpressions, match) }) {
		spec.Affinity = withNodeTerms(spec.Affinity, withoutRequirements(terms, match))
	}
}

// withoutCopies extends drift, so that it also removes the copies of node terms that 0.7.0 has left on Harvester 1.9. It added
// a term again at every reconcile, and did not remove it when the spec changed. So a term that occurs twice is not a user's.
func withoutCopies(want, have *kubevirtv1.VirtualMachine, drift patch) patch {
	if len(cpuManagerRequirements(nodeTermsOf(have))) < 2 {
		return drift
	}
	identify := func(term corev1.NodeSelectorTerm) string {
		return toJSON(withoutRequirements(nodeTerms{term}, isHarvesterRequirement))
	}
	occurrences, isWanted := map[string]int{}, map[string]bool{}
	for _, term := range nodeTermsOf(have) {
		occurrences[identify(term)]++
	}
	for _, term := range nodeTermsOf(want) {
		isWanted[identify(term)] = true
	}
	return rewriteNodeTerms(have, drift, func(terms nodeTerms) (kept nodeTerms) {
		for _, term := range terms {
			id := identify(term)
			if occurrences[id] < 2 || isWanted[id] {
				kept = append(kept, term)
			}
			isWanted[id] = false
		}
		return kept
	})
}

// ForHarvester extends a patch of the VM, so that Harvester accepts its change of the node terms. It moves all the
// requirements on the CPU manager that the VM has into the first term, from where Harvester distributes them again.
func ForHarvester(vm *kubevirtv1.VirtualMachine, operations []Operation) []Operation {
	if !slices.ContainsFunc(operations, func(o Operation) bool { return strings.HasPrefix(o.Path, affinityPath) }) {
		return operations
	}
	present := cpuManagerRequirements(nodeTermsOf(vm))
	return rewriteNodeTerms(vm, operations, func(terms nodeTerms) nodeTerms {
		if len(cpuManagerRequirements(terms)) == len(present) {
			return terms
		}
		terms = withoutRequirements(terms, isCPUManagerRequirement)
		if len(terms) == 0 && len(present) > 0 {
			terms = nodeTerms{{}}
		}
		if len(terms) > 0 {
			terms[0].MatchExpressions = append(terms[0].MatchExpressions, present...)
		}
		return terms
	})
}

const affinityPath = "/spec/template/spec/affinity"

// rewriteNodeTerms appends an operation if rewrite changes the terms that the VM has after the patch. A patch that does not
// apply is returned as it is, for the API server to refuse.
func rewriteNodeTerms(vm *kubevirtv1.VirtualMachine, p patch, rewrite func(nodeTerms) nodeTerms) patch {
	patched, err := applyDrift(vm, p)
	if err != nil {
		return p
	}
	before := nodeTermsOf(patched)
	if after := rewrite(before); toJSON(after) != toJSON(before) {
		p.add(affinityPath, withNodeTerms(patched.Spec.Template.Spec.Affinity, after))
	}
	return p
}
