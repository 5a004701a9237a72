package vmpolicy

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// AntiAffinity returns a term that keeps pods with these labels on different nodes.
func AntiAffinity(labels map[string]string) corev1.PodAffinityTerm {
	return corev1.PodAffinityTerm{LabelSelector: &metav1.LabelSelector{MatchLabels: labels}, TopologyKey: corev1.LabelHostname}
}

// checkAntiAffinity requires a hard scheduling rule that matches the other members' labels and namespace, with a
// topology key that the nodes have.
func (a *audit) checkAntiAffinity(p *controlPlane, m *member, spec *kubevirtv1.VirtualMachineInstanceSpec) *problem {
	s := separation{audit: a, plane: p, spec: spec, self: m}
	exposed := slices.DeleteFunc(p.others(m), s.isEnforced)
	if len(exposed) == 0 {
		return nil
	}
	return &problem{RuleAntiAffinity,
		fmt.Sprintf("It has no rule that keeps it off the nodes of %s: %s.", joinNames(names(exposed)), s.cause(exposed)),
		p.labelFix() + "add " + toJSON(AntiAffinity(p.labels())) + " to " + specPath + "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution"}
}

// separation evaluates one member's scheduling rules.
type separation struct {
	audit *audit
	plane *controlPlane
	self  *member
	spec  *kubevirtv1.VirtualMachineInstanceSpec
}

// isEnforced reports whether the scheduler must keep the two apart.
func (s separation) isEnforced(other *member) bool {
	return slices.ContainsFunc(requiredTerms(s.spec), func(t corev1.PodAffinityTerm) bool {
		return s.audit.allNodesHave(t.TopologyKey) && s.termSelects(t, other)
	}) ||
		slices.ContainsFunc(s.spec.TopologySpreadConstraints, func(c corev1.TopologySpreadConstraint) bool {
			return s.audit.allNodesHave(c.TopologyKey) && s.spreadSelects(c, other) && isStrict(c, len(s.plane.members))
		})
}

// cause explains the rule that comes closest to separating them.
func (s separation) cause(exposed []*member) string {
	terms, spreads, preferred := requiredTerms(s.spec), s.spec.TopologySpreadConstraints, preferredTerms(s.spec)
	matches := func(t corev1.PodAffinityTerm) bool {
		return slices.ContainsFunc(exposed, func(m *member) bool { return s.termSelects(t, m) })
	}
	spread := func(c corev1.TopologySpreadConstraint) bool {
		return slices.ContainsFunc(exposed, func(m *member) bool { return s.spreadSelects(c, m) })
	}
	if i := slices.IndexFunc(terms, matches); i >= 0 {
		return fmt.Sprintf("its anti-affinity uses topology key %q, which some nodes lack", terms[i].TopologyKey)
	}
	if i := slices.IndexFunc(spreads, spread); i >= 0 {
		if key := spreads[i].TopologyKey; !s.audit.allNodesHave(key) {
			return fmt.Sprintf("its topology spread uses topology key %q, which some nodes lack", key)
		}
		return fmt.Sprintf("its topology spread lets two members share a node unless it has whenUnsatisfiable DoNotSchedule, maxSkew 1 and minDomains %d", len(s.plane.members))
	}
	switch {
	case slices.ContainsFunc(preferred, matches):
		return "its anti-affinity is preferred, not required, so the scheduler may ignore it"
	case len(terms)+len(spreads)+len(preferred) > 0:
		return "its rules select other labels or another namespace"
	default:
		return "it has neither anti-affinity nor a topology spread"
	}
}

func (s separation) termSelects(t corev1.PodAffinityTerm, other *member) bool {
	own, peer := s.self.intendedLabels(), other.intendedLabels()
	for _, key := range t.MatchLabelKeys {
		if own[key] != peer[key] {
			return false
		}
	}
	for _, key := range t.MismatchLabelKeys {
		if own[key] == peer[key] {
			return false
		}
	}
	return inNamespace(t, s.plane.namespace) && selects(t.LabelSelector, peer)
}

// inNamespace reports whether the term covers its own pod's namespace.
func inNamespace(t corev1.PodAffinityTerm, namespace string) bool {
	if len(t.Namespaces) == 0 && t.NamespaceSelector == nil {
		return true
	}
	return slices.Contains(t.Namespaces, namespace) || selects(t.NamespaceSelector, labels.Set{corev1.LabelMetadataName: namespace})
}

// spreadSelects reports whether the constraint counts both pods.
func (s separation) spreadSelects(c corev1.TopologySpreadConstraint, other *member) bool {
	own, peer := s.self.intendedLabels(), other.intendedLabels()
	for _, key := range c.MatchLabelKeys {
		if own[key] != peer[key] {
			return false
		}
	}
	return selects(c.LabelSelector, own) && selects(c.LabelSelector, peer)
}

// isStrict reports whether the constraint always separates n pods. Without minDomains it stops doing so once fewer than
// n domains remain.
func isStrict(c corev1.TopologySpreadConstraint, n int) bool {
	return c.WhenUnsatisfiable == corev1.DoNotSchedule && c.MaxSkew == 1 && c.MinDomains != nil && int(*c.MinDomains) >= n
}

// allNodesHave is also true if no nodes are known. A topology key never separates pods on nodes that lack it.
func (a *audit) allNodesHave(topologyKey string) bool {
	result, isKnown := a.topologyKeys[topologyKey]
	if !isKnown {
		result = !slices.ContainsFunc(a.nodes, func(n *corev1.Node) bool { _, has := n.Labels[topologyKey]; return !has })
		a.topologyKeys[topologyKey] = result
	}
	return result
}

func requiredTerms(spec *kubevirtv1.VirtualMachineInstanceSpec) []corev1.PodAffinityTerm {
	if spec.Affinity == nil || spec.Affinity.PodAntiAffinity == nil {
		return nil
	}
	return spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution
}

func preferredTerms(spec *kubevirtv1.VirtualMachineInstanceSpec) (terms []corev1.PodAffinityTerm) {
	if spec.Affinity == nil || spec.Affinity.PodAntiAffinity == nil {
		return nil
	}
	for _, weighted := range spec.Affinity.PodAntiAffinity.PreferredDuringSchedulingIgnoredDuringExecution {
		terms = append(terms, weighted.PodAffinityTerm)
	}
	return terms
}
