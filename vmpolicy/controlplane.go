package vmpolicy

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// ClusterLabel names, on a VM and on its template, the target cluster that it belongs to. The VMs of a namespace that
// have the same value are one control plane. Those without the label are one too, as each target cluster is to have a
// namespace of its own; but beside VMs with it they are taken for workers, unless they were selected.
const ClusterLabel = markers.Cluster

// controlPlane is the members of one target cluster.
type controlPlane struct {
	namespace string
	// name is the value of ClusterLabel, or the namespace's.
	name    string
	members []*member
	// strangers are the other VMs of the namespace.
	strangers []*member
}

// member is a VM with what runs it.
type member struct {
	vm       *kubevirtv1.VirtualMachine
	template *kubevirtv1.VirtualMachineInstanceTemplateSpec
	// instance is the one that starts or runs; nil without.
	instance *kubevirtv1.VirtualMachineInstance
}

func controlPlanesOf(inventory *Inventory, selector labels.Selector) []*controlPlane {
	type key struct{ namespace, cluster string }
	planes := map[key]*controlPlane{}
	all := membersOf(inventory)
	for _, m := range selected(all, selector) {
		k := key{m.vm.Namespace, m.cluster()}
		if planes[k] == nil {
			planes[k] = &controlPlane{namespace: k.namespace, name: cmp.Or(k.cluster, k.namespace)}
		}
		planes[k].members = append(planes[k].members, m)
	}
	sorted := slices.SortedFunc(maps.Values(planes), func(a, b *controlPlane) int {
		return cmp.Or(cmp.Compare(a.namespace, b.namespace), cmp.Compare(a.name, b.name))
	})
	for _, p := range sorted {
		for _, m := range all {
			if m.vm.Namespace == p.namespace && !slices.Contains(p.members, m) {
				p.strangers = append(p.strangers, m)
			}
		}
	}
	return sorted
}

// selected are those that are members of control planes.
func selected(all []*member, selector labels.Selector) []*member {
	if selector != nil && !selector.Empty() {
		return slices.DeleteFunc(slices.Clone(all), func(m *member) bool { return !selector.Matches(labels.Set(m.vm.Labels)) })
	}
	labelled := map[string]bool{}
	for _, m := range all {
		labelled[m.vm.Namespace] = labelled[m.vm.Namespace] || m.cluster() != ""
	}
	return slices.DeleteFunc(slices.Clone(all), func(m *member) bool { return labelled[m.vm.Namespace] && m.cluster() == "" })
}

// cluster is the target cluster's name; empty when no label says it.
func (m *member) cluster() string {
	return cmp.Or(m.vm.Labels[ClusterLabel], m.template.ObjectMeta.Labels[ClusterLabel])
}

// membersOf are all VMs, sorted by name.
func membersOf(inventory *Inventory) []*member {
	type key struct{ namespace, name string }
	live := map[key]*kubevirtv1.VirtualMachineInstance{}
	for i := range inventory.Instances {
		if vmi := &inventory.Instances[i]; !vmi.IsFinal() && vmi.DeletionTimestamp == nil {
			live[key{vmi.Namespace, vmi.Name}] = vmi
		}
	}
	all := make([]*member, 0, len(inventory.Machines))
	for i := range inventory.Machines {
		vm := &inventory.Machines[i]
		m := &member{vm: vm, template: vm.Spec.Template, instance: live[key{vm.Namespace, vm.Name}]}
		if m.template == nil {
			m.template = &kubevirtv1.VirtualMachineInstanceTemplateSpec{}
		}
		all = append(all, m)
	}
	slices.SortFunc(all, func(a, b *member) int {
		return cmp.Or(cmp.Compare(a.vm.Namespace, b.vm.Namespace), cmp.Compare(a.vm.Name, b.vm.Name))
	})
	return all
}

// names of members.
func names(members []*member) []string {
	all := make([]string, len(members))
	for i, m := range members {
		all[i] = m.vm.Name
	}
	return all
}

// others are the members but for one.
func (p *controlPlane) others(m *member) []*member {
	return slices.DeleteFunc(slices.Clone(p.members), func(o *member) bool { return o == m })
}

// MostMembers is the size of the largest control plane.
const MostMembers = 5

// tooMany is said of VMs that cannot all belong to one control plane; all else would follow from that mistake.
func (p *controlPlane) tooMany() problem {
	return problem{RuleMembers, fmt.Sprintf("%d VMs are taken for one control plane, which has %d members at the most; nothing else was looked at.", len(p.members), MostMembers),
		"name the members with --selector, or label the VMs of each control plane and their templates " + ClusterLabel + "=NAME"}
}

// evenCount finds a member that is of no use: etcd with four members survives the loss of one, as with three.
func (p *controlPlane) evenCount() []problem {
	n := len(p.members)
	if n%2 == 1 {
		return nil
	}
	return []problem{{RuleMembers, fmt.Sprintf("It has %d members (%s), and can lose no more of them than with %d.", n, list(names(p.members)), n-1),
		"have 1, 3 or 5 members; where others are no members, name those with --selector"}}
}
