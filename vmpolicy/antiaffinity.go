package vmpolicy

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// AntiAffinity keeps members whose templates have the labels on different hosts.
func AntiAffinity(labels map[string]string) corev1.PodAffinityTerm {
	return corev1.PodAffinityTerm{LabelSelector: &metav1.LabelSelector{MatchLabels: labels}, TopologyKey: corev1.LabelHostname}
}

// antiAffinity asks for rules that the scheduler cannot break, each of which really meets the others' pods: by their
// labels, their namespace, and a topology that the hosts have.
func (a *audit) antiAffinity(p *controlPlane, m *member, spec *kubevirtv1.VirtualMachineInstanceSpec) *problem {
	s := separation{audit: a, plane: p, spec: spec, self: m}
	exposed := slices.DeleteFunc(p.others(m), s.required)
	if len(exposed) == 0 {
		return nil
	}
	return &problem{RuleAntiAffinity,
		fmt.Sprintf("No rule of its own keeps it off the hosts of %s: %s.", list(names(exposed)), s.cause(exposed)),
		p.labelFirst() + "add " + literal(AntiAffinity(p.labels())) + " to " + specPath + "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution"}
}

// separation is what keeps one member apart from others.
type separation struct {
	audit *audit
	plane *controlPlane
	self  *member
	spec  *kubevirtv1.VirtualMachineInstanceSpec
}

// required reports whether the scheduler must keep the two apart.
func (s separation) required(other *member) bool {
	return slices.ContainsFunc(requiredTerms(s.spec), func(t corev1.PodAffinityTerm) bool { return s.audit.splits(t.TopologyKey) && s.meets(t, other) }) ||
		slices.ContainsFunc(s.spec.TopologySpreadConstraints, func(c corev1.TopologySpreadConstraint) bool {
			return s.audit.splits(c.TopologyKey) && s.spreads(c, other) && strict(c, len(s.plane.members))
		})
}

// cause is why they are not kept apart: the rule that comes nearest.
func (s separation) cause(exposed []*member) string {
	terms, spreads, preferred := requiredTerms(s.spec), s.spec.TopologySpreadConstraints, preferredTerms(s.spec)
	met := func(t corev1.PodAffinityTerm) bool {
		return slices.ContainsFunc(exposed, func(m *member) bool { return s.meets(t, m) })
	}
	spread := func(c corev1.TopologySpreadConstraint) bool {
		return slices.ContainsFunc(exposed, func(m *member) bool { return s.spreads(c, m) })
	}
	if i := slices.IndexFunc(terms, met); i >= 0 {
		return fmt.Sprintf("its anti-affinity is by the topology key %q, which hosts lack", terms[i].TopologyKey)
	}
	if i := slices.IndexFunc(spreads, spread); i >= 0 {
		if key := spreads[i].TopologyKey; !s.audit.splits(key) {
			return fmt.Sprintf("its topology spread is by the topology key %q, which hosts lack", key)
		}
		return fmt.Sprintf("its topology spread lets two members share a host, unless it has whenUnsatisfiable DoNotSchedule, maxSkew 1 and minDomains %d", len(s.plane.members))
	}
	switch {
	case slices.ContainsFunc(preferred, met):
		return "its anti-affinity is preferred, not required, so that the scheduler may ignore it"
	case len(terms)+len(spreads)+len(preferred) > 0:
		return "its rules select other labels or another namespace than those of their pods"
	default:
		return "it has neither anti-affinity nor a topology spread"
	}
}

// meets reports whether the term selects the pod of the other member.
func (s separation) meets(t corev1.PodAffinityTerm, other *member) bool {
	own, theirs := s.self.meantLabels(), other.meantLabels()
	for _, key := range t.MatchLabelKeys {
		if own[key] != theirs[key] {
			return false
		}
	}
	for _, key := range t.MismatchLabelKeys {
		if own[key] == theirs[key] {
			return false
		}
	}
	return inNamespace(t, s.plane.namespace) && selects(t.LabelSelector, theirs)
}

// inNamespace reports whether the term looks into the namespace, which is its own pod's.
func inNamespace(t corev1.PodAffinityTerm, namespace string) bool {
	if len(t.Namespaces) == 0 && t.NamespaceSelector == nil {
		return true
	}
	return slices.Contains(t.Namespaces, namespace) || selects(t.NamespaceSelector, labels.Set{corev1.LabelMetadataName: namespace})
}

// spreads reports whether the constraint counts both pods.
func (s separation) spreads(c corev1.TopologySpreadConstraint, other *member) bool {
	own, theirs := s.self.meantLabels(), other.meantLabels()
	for _, key := range c.MatchLabelKeys {
		if own[key] != theirs[key] {
			return false
		}
	}
	return selects(c.LabelSelector, own) && selects(c.LabelSelector, theirs)
}

// strict reports whether the constraint never lets two of n pods into one domain. Without minDomains it does as soon as
// fewer than n domains are left.
func strict(c corev1.TopologySpreadConstraint, n int) bool {
	return c.WhenUnsatisfiable == corev1.DoNotSchedule && c.MaxSkew == 1 && c.MinDomains != nil && int(*c.MinDomains) >= n
}

// splits reports whether each host is in a domain of the topology: pods on hosts without the key are never kept apart by
// it. Unknown hosts are taken to be.
func (a *audit) splits(topologyKey string) bool {
	return !slices.ContainsFunc(a.hosts, func(n *corev1.Node) bool { _, has := n.Labels[topologyKey]; return !has })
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
