package vmpolicy

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// diskIndex is the only host on which a claim's volume can be used. Other claims are not in it, nor are those whose volumes are
// not known.
type diskIndex map[claimKey]string

type claimKey struct{ namespace, name string }

func indexDisks(inventory *Inventory) diskIndex {
	pinned := map[string]string{}
	hosts := hostsOf(inventory.Nodes)
	for i := range inventory.Volumes {
		if host := onlyHost(&inventory.Volumes[i], hosts); host != "" {
			pinned[inventory.Volumes[i].Name] = host
		}
	}
	index := diskIndex{}
	for i := range inventory.Claims {
		c := &inventory.Claims[i]
		if host := pinned[c.Spec.VolumeName]; host != "" {
			index[claimKey{c.Namespace, c.Name}] = host
		}
	}
	return index
}

// onlyHost is the one host of several that can use a volume; empty when others can as well.
func onlyHost(volume *corev1.PersistentVolume, hosts []*corev1.Node) string {
	affinity := volume.Spec.NodeAffinity
	if affinity == nil || affinity.Required == nil || len(hosts) < 2 {
		return ""
	}
	able := slices.DeleteFunc(slices.Clone(hosts), func(n *corev1.Node) bool { return !admits(affinity.Required, n) })
	if len(able) != 1 {
		return ""
	}
	return able[0].Name
}

// admits reports whether the selector selects the node.
func admits(selector *corev1.NodeSelector, node *corev1.Node) bool {
	return slices.ContainsFunc(selector.NodeSelectorTerms, func(t corev1.NodeSelectorTerm) bool {
		return len(t.MatchExpressions)+len(t.MatchFields) > 0 && // else it selects none
			all(t.MatchExpressions, node.Labels) && all(t.MatchFields, labels.Set{"metadata.name": node.Name})
	})
}

var operators = map[corev1.NodeSelectorOperator]selection.Operator{
	corev1.NodeSelectorOpIn: selection.In, corev1.NodeSelectorOpNotIn: selection.NotIn, corev1.NodeSelectorOpExists: selection.Exists,
	corev1.NodeSelectorOpDoesNotExist: selection.DoesNotExist, corev1.NodeSelectorOpGt: selection.GreaterThan, corev1.NodeSelectorOpLt: selection.LessThan,
}

func all(requirements []corev1.NodeSelectorRequirement, set labels.Set) bool {
	return !slices.ContainsFunc(requirements, func(r corev1.NodeSelectorRequirement) bool {
		requirement, err := labels.NewRequirement(r.Key, operators[r.Operator], r.Values)
		return err != nil || !requirement.Matches(set)
	})
}

// pins are the disks of a VM that one host alone can use, by that host.
func (a *audit) pins(m *member) map[string][]string {
	pins := map[string][]string{}
	for _, v := range m.template.Spec.Volumes {
		if host := a.disks[claimKey{m.vm.Namespace, claimOf(v)}]; host != "" {
			pins[host] = append(pins[host], v.Name)
		}
	}
	return pins
}

// claimOf is the name of a volume's claim; empty when it has none. That of a DataVolume has its name.
func claimOf(v kubevirtv1.Volume) string {
	switch {
	case v.DataVolume != nil:
		return v.DataVolume.Name
	case v.PersistentVolumeClaim != nil:
		return v.PersistentVolumeClaim.ClaimName
	default:
		return ""
	}
}

func (a *audit) pinnedDisks(m *member) (problems []problem) {
	pins := a.pins(m)
	for _, host := range slices.Sorted(maps.Keys(pins)) {
		problems = append(problems, problem{RulePinnedDisk,
			fmt.Sprintf("Disk %s can be used on %s alone: while that host is away the member stays off, whatever other hosts there are.", list(pins[host]), host),
			"use storage that several hosts reach; or, where the speed of a local disk is worth it, accept this rule"})
	}
	return problems
}

// sharedDiskHosts finds members that can never run on different hosts.
func (a *audit) sharedDiskHosts(p *controlPlane) (problems []problem) {
	byHost := map[string][]*member{}
	for _, m := range p.members {
		for host := range a.pins(m) {
			byHost[host] = append(byHost[host], m)
		}
	}
	for _, host := range slices.Sorted(maps.Keys(byHost)) {
		if sharing := byHost[host]; len(sharing) > 1 {
			problems = append(problems, problem{RuleSharedDiskHost,
				fmt.Sprintf("Disks of %s can be used on %s alone: the members cannot run on different hosts, and with that host all are lost.", list(names(sharing)), host),
				"make the disks of all but one of them anew on other hosts"})
		}
	}
	return problems
}
