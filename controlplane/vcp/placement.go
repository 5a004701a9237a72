package vcp

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// spreadDisks makes a new VM prefer topology domains that no other member prefers or runs in.
//
// A WaitForFirstConsumer disk binds where the member's first pod is scheduled. Pod anti-affinity does not keep that apart
// from a member that has no pod at the moment, and two members with local disks on one node can never both run. A
// preference leaves the choice to the scheduler where those nodes are full. It is outside the revision.
func (s machines) spreadDisks(vm *kubevirtv1.VirtualMachine, classes []storagev1.StorageClass) {
	waitsForConsumer := func(disk *cdiv1.DataVolume) bool {
		class := vmpolicy.StorageClass(classes, ptr.Deref(disk.Spec.Storage.StorageClassName, ""))
		return class != nil && ptr.Deref(class.VolumeBindingMode, "") == storagev1.VolumeBindingWaitForFirstConsumer
	}
	spec := &vm.Spec.Template.Spec
	bindsLate := slices.ContainsFunc(vmpolicy.DataVolumes(s.Plane, vmpolicy.IndexOf(s.Plane, vm.Name)), waitsForConsumer)
	if !bindsLate || s.Plane.Spec.Replicas == 1 || len(nodePreferences(spec)) > 0 {
		return
	}
	sharers := s.Group.Count(func(m *quorum.Member) bool { return m.VM == nil })
	var share []string
	for domains := range slices.Chunk(s.freeDomains(spec), max(sharers, 1)) {
		share = append(share, domains[0])
	}
	if len(share) == 0 {
		return
	}
	inShare := corev1.NodeSelectorRequirement{Key: s.Plane.Spec.Placement.TopologyKey, Operator: corev1.NodeSelectorOpIn, Values: share}
	spec.Affinity = cmp.Or(spec.Affinity, &corev1.Affinity{})
	spec.Affinity.NodeAffinity = cmp.Or(spec.Affinity.NodeAffinity, &corev1.NodeAffinity{})
	spec.Affinity.NodeAffinity.PreferredDuringSchedulingIgnoredDuringExecution = []corev1.PreferredSchedulingTerm{
		{Weight: 100, Preference: corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{inShare}}},
	}
}

// freeDomains returns the sorted values of the topology key where a VMI with this spec can run, and no member does or
// prefers to.
func (s machines) freeDomains(spec *kubevirtv1.VirtualMachineInstanceSpec) []string {
	key := s.Plane.Spec.Placement.TopologyKey
	addedByKubeVirt := labels.Set{kubevirtv1.NodeSchedulable: "true", corev1.LabelArchStable: spec.Architecture}
	launcher := corev1.PodSpec{NodeSelector: labels.Merge(spec.NodeSelector, addedByKubeVirt), Affinity: spec.Affinity, Tolerations: spec.Tolerations}
	newMember := &quorum.Member{Pod: &corev1.Pod{Spec: launcher}}
	free := sets.New[string]()
	for name, node := range s.Nodes {
		if node.Labels[key] != "" && (quorum.Nodes{name: node}).Spare(s.Group, newMember) {
			free.Insert(node.Labels[key])
		}
	}
	for _, m := range s.Group.Members {
		if node := s.Nodes[m.Node]; node != nil {
			free.Delete(node.Labels[key])
			continue
		}
		free.Delete(preferredDomains(m.VM, key)...)
	}
	return sets.List(free)
}

func preferredDomains(vm *kubevirtv1.VirtualMachine, key string) (domains []string) {
	for _, term := range nodePreferences(member.TemplateOf(vm)) {
		for _, requirement := range term.Preference.MatchExpressions {
			if requirement.Key == key && requirement.Operator == corev1.NodeSelectorOpIn {
				domains = append(domains, requirement.Values...)
			}
		}
	}
	return domains
}

func nodePreferences(spec *kubevirtv1.VirtualMachineInstanceSpec) []corev1.PreferredSchedulingTerm {
	if spec == nil || spec.Affinity == nil || spec.Affinity.NodeAffinity == nil {
		return nil
	}
	return spec.Affinity.NodeAffinity.PreferredDuringSchedulingIgnoredDuringExecution
}
