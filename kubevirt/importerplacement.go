package kubevirt

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// placement confines an importer pod to nodes where the VM can run, because storage may be local to a node.
type placement struct {
	NodeSelector map[string]string
	Affinity     *corev1.Affinity
	Tolerations  []corev1.Toleration
	// claims are the VM's bound PVCs. The pod lists them for the scheduler and does not mount them.
	claims []string
}

// placement reads the VM's scheduling constraints. It returns nil if the device's medium has changed since m was read,
// because an importer would overwrite a PVC that may be attached by now.
func (b *Backend) placement(ctx context.Context, m *machine, device redfish.MediaID) (*placement, error) {
	list, err := b.actor.virt.KubevirtV1().VirtualMachines(m.namespace).List(ctx, metav1.ListOptions{FieldSelector: "metadata.name=" + m.name})
	if err != nil {
		return nil, fmt.Errorf("failed to read the VM's scheduling constraints: %w", err)
	}
	if name := mediaMarkers[device]; len(list.Items) == 0 || list.Items[0].Annotations[name] != m.vm.annotations.value(name) {
		return nil, nil
	}
	spec := &templateOf(&list.Items[0]).Spec
	where := &placement{Tolerations: spec.Tolerations, Affinity: &corev1.Affinity{}}
	if m.live() && m.vmi.node != "" {
		where.requireNode(corev1.NodeSelectorOpIn, m.vmi.node)
		return where, nil
	}
	where.NodeSelector, where.Affinity = labels.Merge(spec.NodeSelector, labels.Set{virtv1.NodeSchedulable: "true"}), cmp.Or(spec.Affinity, where.Affinity)
	where.claims = slices.DeleteFunc(m.vm.template.userClaims(), func(name string) bool { return !b.store.bound(key{m.namespace, name}) })
	where.requireNode(corev1.NodeSelectorOpNotIn, m.medium(device).AvoidNode)
	return where, b.avoidSiblings(ctx, m, where)
}

func templateOf(vm *virtv1.VirtualMachine) *virtv1.VirtualMachineInstanceTemplateSpec {
	return cmp.Or(vm.Spec.Template, &virtv1.VirtualMachineInstanceTemplateSpec{})
}

// avoidSiblings extends the VM's required anti-affinity to stopped VMs, which have no pod for the scheduler to see: the
// importer avoids their importers and the nodes of their imported CDs.
func (b *Backend) avoidSiblings(ctx context.Context, m *machine, where *placement) error {
	anti := where.Affinity.PodAntiAffinity
	if anti == nil || len(anti.RequiredDuringSchedulingIgnoredDuringExecution) == 0 {
		return nil
	}
	vms, err := b.actor.virt.KubevirtV1().VirtualMachines(m.namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("failed to list the VMs of the namespace: %w", err)
	}
	terms := &anti.RequiredDuringSchedulingIgnoredDuringExecution
	for _, term := range *terms {
		importers := metav1.LabelSelectorRequirement{Key: markers.ImportFor, Operator: metav1.LabelSelectorOpIn}
		for _, sibling := range b.stoppedSiblings(m, vms.Items, term.LabelSelector) {
			importers.Values = append(importers.Values, sibling.vm.uid)
			if v := sibling.volume(redfish.MediaCd); v != nil {
				where.requireNode(corev1.NodeSelectorOpNotIn, b.store.nodeOf(v.key))
			}
		}
		if len(importers.Values) > 0 {
			selector := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{importers}}
			*terms = append(*terms, corev1.PodAffinityTerm{TopologyKey: term.TopologyKey, LabelSelector: selector})
		}
	}
	return nil
}

// stoppedSiblings returns the other VMs that are on no node and whose pods would match the selector.
func (b *Backend) stoppedSiblings(m *machine, vms []virtv1.VirtualMachine, pods *metav1.LabelSelector) (siblings []*machine) {
	selector, err := metav1.LabelSelectorAsSelector(pods)
	if err != nil {
		return nil // the API server rejects the pod and names the reason
	}
	for i := range vms {
		other := b.store.get(key{m.namespace, vms[i].Name})
		if other == nil || other.vm == nil || other.key == m.key || other.live() && other.vmi.node != "" {
			continue
		}
		if selector.Matches(labels.Set(templateOf(&vms[i]).ObjectMeta.Labels)) {
			siblings = append(siblings, other)
		}
	}
	return siblings
}

// requireNode adds a requirement on the node's name to every term of the node affinity. It ignores an empty name.
func (p *placement) requireNode(op corev1.NodeSelectorOperator, name string) {
	if name == "" {
		return
	}
	p.Affinity.NodeAffinity = cmp.Or(p.Affinity.NodeAffinity, &corev1.NodeAffinity{})
	required := cmp.Or(p.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution, &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{}}})
	for i := range required.NodeSelectorTerms {
		term := &required.NodeSelectorTerms[i]
		term.MatchFields = append(term.MatchFields, corev1.NodeSelectorRequirement{Key: "metadata.name", Operator: op, Values: []string{name}})
	}
	p.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution = required
}
