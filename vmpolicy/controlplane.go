package vmpolicy

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// ClusterLabel names the target cluster on a VM and its template. VMs in a namespace that share a value form one
// control plane. Unlabelled VMs form one too, since each target cluster should have its own namespace. Next to labelled
// VMs they count as workers, unless a selector includes them.
const ClusterLabel = markers.Cluster

type controlPlane struct {
	namespace string
	// name is the ClusterLabel value, or else the namespace.
	name    string
	members []*member
	// neighbours has all VMs in the namespace, including the members.
	neighbours *namespaceIndex
}

type member struct {
	vm       *kubevirtv1.VirtualMachine
	template *kubevirtv1.VirtualMachineInstanceTemplateSpec
	// vmi is nil unless starting or running.
	vmi *kubevirtv1.VirtualMachineInstance
	// budgets are the PDBs that select its next pod, or would with the VM's own labels, in the order of the inventory.
	budgets []*budget
}

func controlPlanesOf(inventory *Inventory, options Options) []*controlPlane {
	type key struct{ namespace, cluster string }
	planes := map[key]*controlPlane{}
	all := membersOf(inventory)
	namespaces := indexNamespaces(all, inventory.PDBs)
	for _, m := range selectMembers(all, options.Selector) {
		if options.SkipWorkers && m.isWorker() {
			continue
		}
		k := key{m.vm.Namespace, m.cluster()}
		if planes[k] == nil {
			planes[k] = &controlPlane{namespace: k.namespace, name: cmp.Or(k.cluster, k.namespace), neighbours: namespaces[k.namespace]}
		}
		planes[k].members = append(planes[k].members, m)
	}
	return slices.SortedFunc(maps.Values(planes), func(a, b *controlPlane) int {
		return cmp.Or(cmp.Compare(a.namespace, b.namespace), cmp.Compare(a.name, b.name))
	})
}

func selectMembers(all []*member, selector labels.Selector) []*member {
	if selector != nil && !selector.Empty() {
		return slices.DeleteFunc(slices.Clone(all), func(m *member) bool { return !selector.Matches(labels.Set(m.vm.Labels)) })
	}
	labelled := map[string]bool{}
	for _, m := range all {
		labelled[m.vm.Namespace] = labelled[m.vm.Namespace] || m.cluster() != ""
	}
	return slices.DeleteFunc(slices.Clone(all), func(m *member) bool { return labelled[m.vm.Namespace] && m.cluster() == "" })
}

// isWorker reports whether the VM is declared a worker. The rules for members would harm it: it should live-migrate, and
// has no quorum to guard.
func (m *member) isWorker() bool { return m.cluster() == "" && m.vm.Labels["role"] == "worker" }

// cluster returns the ClusterLabel value, or "".
func (m *member) cluster() string {
	return cmp.Or(m.vm.Labels[ClusterLabel], m.template.ObjectMeta.Labels[ClusterLabel])
}

// membersOf returns all VMs, sorted by namespace and name.
func membersOf(inventory *Inventory) []*member {
	type key struct{ namespace, name string }
	live := map[key]*kubevirtv1.VirtualMachineInstance{}
	for i := range inventory.VMIs {
		if vmi := &inventory.VMIs[i]; !vmi.IsFinal() && vmi.DeletionTimestamp == nil {
			live[key{vmi.Namespace, vmi.Name}] = vmi
		}
	}
	all := make([]*member, 0, len(inventory.VMs))
	for i := range inventory.VMs {
		vm := &inventory.VMs[i]
		m := &member{vm: vm, template: vm.Spec.Template, vmi: live[key{vm.Namespace, vm.Name}]}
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

func names(members []*member) []string {
	all := make([]string, len(members))
	for i, m := range members {
		all[i] = m.vm.Name
	}
	return all
}

func (p *controlPlane) others(m *member) []*member {
	return slices.DeleteFunc(slices.Clone(p.members), func(o *member) bool { return o == m })
}

// MaxMembers is the maximum control plane size.
const MaxMembers = 5

// tooManyMembers replaces all other findings, which would only follow from the wrong grouping.
func (p *controlPlane) tooManyMembers() problem {
	return problem{RuleMembers, fmt.Sprintf("%d VMs are grouped as one control plane, but the maximum is %d; the other rules were skipped.", len(p.members), MaxMembers),
		"select the members with --selector, or label the VMs of each control plane and their templates " + ClusterLabel + "=NAME"}
}

// checkOddCount reports an even size: four etcd members tolerate one failure, just as three do.
func (p *controlPlane) checkOddCount() []problem {
	n := len(p.members)
	if n%2 == 1 {
		return nil
	}
	return []problem{{RuleMembers, fmt.Sprintf("It has %d members (%s), which tolerate no more failures than %d.", n, joinNames(names(p.members)), n-1),
		"use 1, 3 or 5 members; if some VMs are not members, exclude them with --selector"}}
}
