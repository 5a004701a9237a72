package vmpolicy

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// vmNodes returns the nodes that KubeVirt has labelled, schedulable or not, or all nodes if it has labelled none.
func vmNodes(nodes []corev1.Node) []*corev1.Node {
	var labelled, others []*corev1.Node
	for i := range nodes {
		if nodes[i].Labels[kubevirtv1.NodeSchedulable] != "" {
			labelled = append(labelled, &nodes[i])
		} else {
			others = append(others, &nodes[i])
		}
	}
	if len(labelled) == 0 {
		return others
	}
	return labelled
}

// checkSharedNodes checks actual placement, because scheduling rules never move a running guest.
func (p *controlPlane) checkSharedNodes() (problems []problem) {
	byNode := map[string][]*member{}
	for _, m := range p.members {
		if m.vmi != nil && m.vmi.Status.NodeName != "" {
			byNode[m.vmi.Status.NodeName] = append(byNode[m.vmi.Status.NodeName], m)
		}
	}
	for _, node := range slices.Sorted(maps.Keys(byNode)) {
		if sharing := byNode[node]; len(sharing) > 1 {
			problems = append(problems, problem{RuleSharedHost,
				fmt.Sprintf("%s run on %s, so one node failure takes down several members.", joinNames(names(sharing)), node),
				"once all members are ready and have anti-affinity, restart all but one of them, one at a time"})
		}
	}
	return problems
}

// checkLiveMigration finds members that a KubeVirt update would migrate regardless of their eviction strategy.
func (a *audit) checkLiveMigration(p *controlPlane) (problems []problem) {
	migratable := slices.DeleteFunc(slices.Clone(p.members), func(m *member) bool { return m.vmi == nil || !m.vmi.IsMigratable() })
	if len(migratable) == 0 {
		return nil
	}
	for i := range a.KubeVirts {
		k := &a.KubeVirts[i]
		if slices.Contains(k.Spec.WorkloadUpdateStrategy.WorkloadUpdateMethods, kubevirtv1.WorkloadUpdateMethodLiveMigrate) {
			problems = append(problems, problem{RuleLiveMigration,
				fmt.Sprintf("KubeVirt updates live-migrate %s, which is unsupported for control planes.", joinNames(names(migratable))),
				fmt.Sprintf("remove %s from spec.workloadUpdateStrategy.workloadUpdateMethods of KubeVirt %s/%s, or of the HyperConverged that owns it", kubevirtv1.WorkloadUpdateMethodLiveMigrate, k.Namespace, k.Name)})
		}
	}
	return problems
}
