package media

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// placement confines an importer pod to nodes where the VM can run, because storage may be local to a node.
type placement struct {
	NodeSelector map[string]string
	Affinity     *corev1.Affinity
	Tolerations  []corev1.Toleration
	// pvcs are the VM's bound PVCs. The pod lists them for the scheduler and does not mount them.
	pvcs []string
}

// importerPlacement reads the VM's scheduling constraints. It returns nil if the device's medium has changed since m was read,
// because an importer would overwrite a PVC that may be attached by now.
func (r *Reconciler) importerPlacement(ctx context.Context, m *model.Machine, device redfish.MediaID) (*placement, error) {
	list, err := r.Virt.KubevirtV1().VirtualMachines(m.Namespace).List(ctx, metav1.ListOptions{FieldSelector: "metadata.name=" + m.Name})
	if err != nil {
		return nil, fmt.Errorf("failed to read the VM's scheduling constraints: %w", err)
	}
	name := model.MediaAnnotations[device]
	if m.IsStaged() {
		name = model.BootActionAnnotation
	}
	if len(list.Items) == 0 || list.Items[0].Annotations[name] != m.VM.Annotations.Value(name) {
		return nil, nil
	}
	spec := &templateOf(&list.Items[0]).Spec
	where := &placement{Tolerations: spec.Tolerations, Affinity: &corev1.Affinity{}}
	if m.IsActive() && m.VMI.Node != "" {
		where.requireNode(corev1.NodeSelectorOpIn, m.VMI.Node)
		return where, nil
	}
	where.NodeSelector, where.Affinity = labels.Merge(spec.NodeSelector, labels.Set{virtv1.NodeSchedulable: "true"}), cmp.Or(spec.Affinity, where.Affinity)
	where.pvcs = slices.DeleteFunc(m.VM.Template.UserPVCs(), func(name string) bool { return !r.Store.IsPVCBound(m.Sibling(name)) })
	where.requireNode(corev1.NodeSelectorOpNotIn, m.Medium(device).AvoidNode)
	return where, r.avoidSiblings(ctx, m, where)
}

func templateOf(vm *virtv1.VirtualMachine) *virtv1.VirtualMachineInstanceTemplateSpec {
	return cmp.Or(vm.Spec.Template, &virtv1.VirtualMachineInstanceTemplateSpec{})
}

// avoidSiblings extends the VM's required anti-affinity to stopped VMs, which have no pod for the scheduler to see: the
// importer avoids their importers and the nodes of their imported CDs.
func (r *Reconciler) avoidSiblings(ctx context.Context, m *model.Machine, where *placement) error {
	anti := where.Affinity.PodAntiAffinity
	if anti == nil || len(anti.RequiredDuringSchedulingIgnoredDuringExecution) == 0 {
		return nil
	}
	vms, err := r.Virt.KubevirtV1().VirtualMachines(m.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("failed to list the VMs of the namespace: %w", err)
	}
	terms := &anti.RequiredDuringSchedulingIgnoredDuringExecution
	for _, term := range *terms {
		importers := metav1.LabelSelectorRequirement{Key: markers.ImportFor, Operator: metav1.LabelSelectorOpIn}
		for _, sibling := range r.stoppedSiblings(m, vms.Items, term.LabelSelector) {
			importers.Values = append(importers.Values, sibling.VM.UID)
			if v := sibling.Volume(redfish.MediaCd); v != nil {
				where.requireNode(corev1.NodeSelectorOpNotIn, r.Store.NodeOf(v.Key))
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
func (r *Reconciler) stoppedSiblings(m *model.Machine, vms []virtv1.VirtualMachine, pods *metav1.LabelSelector) (siblings []*model.Machine) {
	selector, err := metav1.LabelSelectorAsSelector(pods)
	if err != nil {
		return nil // the API server rejects the pod and names the reason
	}
	for i := range vms {
		other := r.Store.Get(m.Sibling(vms[i].Name))
		if !other.HasVM() || other.Key == m.Key || other.IsActive() && other.VMI.Node != "" {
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
