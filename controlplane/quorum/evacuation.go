package quorum

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// KubeVirtRefusal returns why KubeVirt would refuse the member's eviction without getting it off its node. drained names
// nodes that are about to be drained too. It follows pod-eviction-admitter.go of KubeVirt 1.9. A dry run cannot tell,
// because KubeVirt gives the same answer whether or not the member will leave.
func (g *Group) KubeVirtRefusal(m *Member, drained ...string) problem.Problem {
	if !m.MayVote() || m.VMI == nil || m.Pod == nil {
		return problem.None
	}
	strategy := evictionStrategy(m.VMI)
	mustMigrate := strategy == kubevirtv1.EvictionStrategyLiveMigrate
	mayMigrate := mustMigrate || strategy == kubevirtv1.EvictionStrategyLiveMigrateIfPossible
	subject := g.nameOf(m) + " has the eviction strategy " + string(strategy)
	const remedy = "set its VM's evictionStrategy to " + string(vmpolicy.EvictionStrategy) + " and restart it"
	switch {
	case strategy == kubevirtv1.EvictionStrategyExternal:
		return problem.New(problem.ExternalEviction, subject+", so KubeVirt refuses its eviction and leaves it to another "+
			"controller to stop the VM, which neither the eviction guard nor a PodDisruptionBudget can prevent", remedy)
	case mustMigrate && !m.VMI.IsMigratable():
		return problem.New(problem.NotMigratable, subject+", but cannot be live-migrated, so KubeVirt refuses its eviction", remedy)
	case mayMigrate && m.VMI.IsMigratable() && !g.hasMigrationTarget(m, drained):
		return problem.New(problem.NoMigrationTarget, subject+", but no other node can take it, so KubeVirt refuses its eviction", remedy)
	default:
		return problem.None
	}
}

// evictionStrategy needs no default of the cluster, because KubeVirt copies that into each VMI that it admits.
func evictionStrategy(vmi *kubevirtv1.VirtualMachineInstance) kubevirtv1.EvictionStrategy {
	return ptr.Deref(vmi.Spec.EvictionStrategy, kubevirtv1.EvictionStrategyNone)
}

// StoppedByRefusedEviction returns a member that neither the guard nor a PDB can protect, or nil. Webhooks run side by side, so
// KubeVirt's marks a VMI with the strategy External for evacuation whatever the others answer. Another controller, such as
// Cluster API's KubeVirt provider, then stops it.
func (g *Group) StoppedByRefusedEviction() *Member {
	return g.First(func(m *Member) bool {
		return m.VMIUID != "" && m.VMI != nil && evictionStrategy(m.VMI) == kubevirtv1.EvictionStrategyExternal
	})
}

// IsProtectedByGuard reports whether the guard judges the members' evictions, and its refusal keeps them running.
func (g *Group) IsProtectedByGuard() bool { return g.Guarded && g.StoppedByRefusedEviction() == nil }

// CheckEvacuation is [Group.KubeVirtRefusal], unless the controller would delete the member's pod or VMI. KubeVirt is not
// asked about a deletion.
func (g *Group) CheckEvacuation(m *Member, drained ...string) problem.Problem {
	p := g.KubeVirtRefusal(m, drained...)
	if !p.Exists() || g.OutOfScope {
		return p
	}
	b := g.phaseBlocker(m)
	isShutDown := b != nil && g.acceptsDowntime(b)
	if g.NeedsDeletion(m) || isShutDown {
		return problem.None
	}
	return p
}

// evacuationBlocker keeps the node's drain from finishing. It is no part of [Group.drainBlocker], because the guard must not
// refuse that member itself: it would also refuse a drain that deletes pods, and the PDB would hold up the other nodes.
func (g *Group) evacuationBlocker(host string) *blocker {
	for _, m := range g.On(host) {
		if p := g.CheckEvacuation(m); p.Exists() {
			return g.blockedBy(v1alpha1.ReasonEvictionStrategy, p)
		}
	}
	return nil
}

// isLeftToKubeVirt reports whether b, the blocker of the member's node, is a refusal that the member gets from KubeVirt anyway.
func (g *Group) isLeftToKubeVirt(m *Member, b *blocker) bool {
	return b.reason == v1alpha1.ReasonEvictionStrategy && g.CheckEvacuation(m).Exists()
}

// hasMigrationTarget goes by labels, taints and anti-affinity. It assumes that the node has room and a suitable CPU, until the
// scheduler has found otherwise. Unlike [Nodes.Spare], it accepts a node with another member if the scheduler does.
func (g *Group) hasMigrationTarget(m *Member, drained []string) bool {
	if m.hasUnschedulablePod {
		return false
	}
	target := *m.Pod
	// The last migration may have added a selector of its own, which the next one does not inherit.
	if target.Labels[kubevirtv1.MigrationJobLabel] != "" {
		target.Spec.NodeSelector = m.VMI.Spec.NodeSelector
	}
	for name, node := range g.nodes {
		isLeft := name == m.Node || slices.Contains(drained, name)
		isInService := g.nodes.Ready(name) && !g.nodes.Draining(name)
		if !isLeft && isInService && hostnode.Accepts(node, &target) && !g.repels(&target, node) {
			return true
		}
	}
	return false
}

// repels reports whether the pod's required anti-affinity to a member keeps it off the node. The source of a migration
// counts too, because it runs until the end.
func (g *Group) repels(pod *corev1.Pod, node *corev1.Node) bool {
	if pod.Spec.Affinity == nil || pod.Spec.Affinity.PodAntiAffinity == nil {
		return false
	}
	for _, term := range pod.Spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution {
		selector, err := metav1.LabelSelectorAsSelector(term.LabelSelector)
		domain, hasDomain := node.Labels[term.TopologyKey]
		if err != nil || !hasDomain {
			continue
		}
		isInDomain := func(m *Member) bool {
			return g.nodes[m.Node] != nil && g.nodes[m.Node].Labels[term.TopologyKey] == domain
		}
		isAvoided := func(m *Member) bool {
			return m.Pod != nil && isInDomain(m) && selector.Matches(labels.Set(m.Pod.Labels))
		}
		if g.First(isAvoided) != nil {
			return true
		}
	}
	return false
}
