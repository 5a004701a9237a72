package vmpolicy

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// hostsOf are the nodes that run VMs: those that KubeVirt has marked, at the moment usable or not, or all where it has
// marked none.
func hostsOf(nodes []corev1.Node) []*corev1.Node {
	var marked, others []*corev1.Node
	for i := range nodes {
		if nodes[i].Labels[kubevirtv1.NodeSchedulable] != "" {
			marked = append(marked, &nodes[i])
		} else {
			others = append(others, &nodes[i])
		}
	}
	if len(marked) == 0 {
		return others
	}
	return marked
}

// sharedHosts finds members that are on one host now. No rule moves a guest that runs already.
func (p *controlPlane) sharedHosts() (problems []problem) {
	byHost := map[string][]*member{}
	for _, m := range p.members {
		if m.instance != nil && m.instance.Status.NodeName != "" {
			byHost[m.instance.Status.NodeName] = append(byHost[m.instance.Status.NodeName], m)
		}
	}
	for _, host := range slices.Sorted(maps.Keys(byHost)) {
		if sharing := byHost[host]; len(sharing) > 1 {
			problems = append(problems, problem{RuleSharedHost,
				fmt.Sprintf("%s are on %s now: with that host more than one member is lost.", list(names(sharing)), host),
				"when all members are ready and keep off each other's hosts by a rule, restart all but one of them, one at a time"})
		}
	}
	return problems
}

// liveMigration finds members that an update of KubeVirt migrates, which it does whatever their eviction strategy.
func (a *audit) liveMigration(p *controlPlane) (problems []problem) {
	movable := slices.DeleteFunc(slices.Clone(p.members), func(m *member) bool { return m.instance == nil || !m.instance.IsMigratable() })
	if len(movable) == 0 {
		return nil
	}
	for i := range a.KubeVirts {
		k := &a.KubeVirts[i]
		if slices.Contains(k.Spec.WorkloadUpdateStrategy.WorkloadUpdateMethods, kubevirtv1.WorkloadUpdateMethodLiveMigrate) {
			problems = append(problems, problem{RuleLiveMigration,
				fmt.Sprintf("Updates of KubeVirt migrate %s while they run, which no control plane is supported to be.", list(names(movable))),
				fmt.Sprintf("remove %s from spec.workloadUpdateStrategy.workloadUpdateMethods of KubeVirt %s/%s, or of the HyperConverged that owns it", kubevirtv1.WorkloadUpdateMethodLiveMigrate, k.Namespace, k.Name)})
		}
	}
	return problems
}
