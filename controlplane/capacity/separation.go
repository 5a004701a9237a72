package capacity

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
)

// separation is a required anti-affinity or a strict topology spread constraint among the members of a control plane.
type separation struct {
	key string
	// The other fields are zero for an anti-affinity.
	maxSkew, minDomains int
	honorsTaints        bool
}

func (s separation) isSpread() bool { return s.maxSkew > 0 }

// separationsOf takes a rule that selects the pod itself to select exactly the members of its control plane.
func separationsOf(p *corev1.Pod) (all []separation) {
	selectsItself := func(selector *metav1.LabelSelector) bool {
		parsed, err := metav1.LabelSelectorAsSelector(selector)
		return err == nil && parsed.Matches(labels.Set(p.Labels))
	}
	if p.Spec.Affinity != nil && p.Spec.Affinity.PodAntiAffinity != nil {
		for _, term := range p.Spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution {
			if s := (separation{key: term.TopologyKey}); selectsItself(term.LabelSelector) && !slices.Contains(all, s) {
				all = append(all, s)
			}
		}
	}
	for _, c := range p.Spec.TopologySpreadConstraints {
		if c.WhenUnsatisfiable == corev1.DoNotSchedule && selectsItself(c.LabelSelector) {
			all = append(all, separation{
				key: c.TopologyKey, maxSkew: int(c.MaxSkew), minDomains: int(ptr.Deref(c.MinDomains, 1)),
				honorsTaints: ptr.Deref(c.NodeTaintsPolicy, "") == corev1.NodeInclusionPolicyHonor,
			})
		}
	}
	return all
}

// topology numbers the values of a node label.
type topology struct {
	// domainOf is indexed by node. It is noDomain for a node without the label.
	domainOf []int
	// sizes counts the nodes of each domain.
	sizes []int
}

const noDomain = -1

func (c *Cluster) topologyOf(key string) *topology {
	t := &topology{domainOf: make([]int, len(c.nodes))}
	domains := map[string]int{}
	for i, n := range c.nodes {
		value, hasLabel := n.Labels[key]
		if !hasLabel {
			t.domainOf[i] = noDomain
			continue
		}
		if _, isKnown := domains[value]; !isKnown {
			domains[value] = len(t.sizes)
			t.sizes = append(t.sizes, 0)
		}
		t.domainOf[i] = domains[value]
		t.sizes[domains[value]]++
	}
	return t
}

// limit is a separation within a batch: a domain may have at most perDomain members. The members share it.
type limit struct {
	*topology
	perDomain int
	// members is indexed by domain.
	members []int
}

type limitKey struct {
	plane types.NamespacedName
	separation
}

func (l *limit) admits(node int) bool {
	return l.domainOf[node] == noDomain || l.members[l.domainOf[node]] < l.perDomain
}

func (l *limit) add(node, members int) {
	if l.domainOf[node] != noDomain {
		l.members[l.domainOf[node]] += members
	}
}

// limitOf counts the members that stay where they are.
func (b *Batch) limitOf(p *Pod, s separation) *limit {
	key := limitKey{p.Plane, s}
	if b.limits[key] != nil {
		return b.limits[key]
	}
	if b.topologies[s.key] == nil {
		b.topologies[s.key] = b.cluster.topologyOf(s.key)
	}
	l := &limit{topology: b.topologies[s.key], perDomain: 1}
	l.members = make([]int, len(l.sizes))
	for _, other := range b.cluster.members[p.Plane] {
		if !b.replaces(other) {
			l.add(b.cluster.byName[other.Node].index, 1)
		}
	}
	if s.isSpread() {
		l.perDomain = s.maxSkew + b.fewestInADomain(p, s, l)
	}
	b.limits[key] = l
	return l
}

// fewestInADomain returns the number from which the scheduler measures the skew of the member that starts last.
func (b *Batch) fewestInADomain(p *Pod, s separation, l *limit) int {
	var members []int
	isCounted := make([]bool, len(l.sizes))
	for i, n := range b.cluster.nodes {
		isEligible := l.domainOf[i] != noDomain && p.placement.Selects(n.Node) && (!s.honorsTaints || p.placement.UntoleratedTaint(n.Node) == "")
		if isEligible && !isCounted[l.domainOf[i]] {
			isCounted[l.domainOf[i]] = true
			members = append(members, l.members[l.domainOf[i]])
		}
	}
	if len(members) < s.minDomains {
		return 0
	}
	for range len(b.starting[p.Plane]) - 1 {
		members[slices.Index(members, slices.Min(members))]++
	}
	return slices.Min(members)
}
