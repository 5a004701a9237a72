package platform

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	registrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The paths in this file are those of Harvester v1.10.0.

const (
	runStrategyAnnotation = "harvesterhci.io/vmRunStrategy"
	garbageCollector      = "system:serviceaccount:kube-system:generic-garbage-collector"
)

func isHalted(vm *kubevirtv1.VirtualMachine) bool {
	strategy, _ := vm.RunStrategy()
	return strategy == kubevirtv1.RunStrategyHalted
}

// restoreRunStrategy follows pkg/webhook/resources/virtualmachine/mutator.go.
var restoreRunStrategy = newRule("virtualmachines", func(_ context.Context, _ *cluster, r *review[kubevirtv1.VirtualMachine]) error {
	if vm := &r.object; isHalted(&r.old) && !isHalted(vm) && vm.Spec.RunStrategy != nil {
		stored := kubevirtv1.VirtualMachineRunStrategy(vm.Annotations[runStrategyAnnotation])
		vm.Spec.RunStrategy = new(cmp.Or(stored, kubevirtv1.RunStrategyRerunOnFailure))
	}
	return nil
}, registrationv1.Update)

// manageNodeAffinity follows checkCpuManagerAffinityTermChanged and patchAffinity in the same file, for dedicated CPUs.
var manageNodeAffinity = newRule("virtualmachines", func(_ context.Context, _ *cluster, r *review[kubevirtv1.VirtualMachine]) error {
	if r.object.DeletionTimestamp != nil {
		return nil
	}
	_, before := splitNodeTerms(&r.old)
	terms, after := splitNodeTerms(&r.object)
	if before != after {
		return errors.New("only Harvester may change the requirements on " + kubevirtv1.CPUManager)
	}
	spec := &r.object.Spec.Template.Spec
	if spec.Domain.CPU != nil && spec.Domain.CPU.DedicatedCPUPlacement {
		if len(terms) == 0 {
			terms = []corev1.NodeSelectorTerm{{}}
		}
		requirement := corev1.NodeSelectorRequirement{Key: kubevirtv1.CPUManager, Operator: corev1.NodeSelectorOpIn, Values: []string{"true"}}
		for i := range terms {
			terms[i].MatchExpressions = append(terms[i].MatchExpressions, requirement)
		}
	}
	spec.Affinity = cmp.Or(spec.Affinity, &corev1.Affinity{})
	nodes := cmp.Or(spec.Affinity.NodeAffinity, &corev1.NodeAffinity{})
	spec.Affinity.NodeAffinity, nodes.RequiredDuringSchedulingIgnoredDuringExecution = nodes, nil
	if len(terms) > 0 {
		nodes.RequiredDuringSchedulingIgnoredDuringExecution = &corev1.NodeSelector{NodeSelectorTerms: terms}
	} else if len(nodes.PreferredDuringSchedulingIgnoredDuringExecution) == 0 {
		spec.Affinity.NodeAffinity = nil
	}
	return nil
}, registrationv1.Create, registrationv1.Update)

// splitNodeTerms returns the required node terms without the requirements on the CPU manager, and the number of those.
func splitNodeTerms(vm *kubevirtv1.VirtualMachine) (terms []corev1.NodeSelectorTerm, removed int) {
	template := cmp.Or(vm.Spec.Template, &kubevirtv1.VirtualMachineInstanceTemplateSpec{})
	nodes := cmp.Or(cmp.Or(template.Spec.Affinity, &corev1.Affinity{}).NodeAffinity, &corev1.NodeAffinity{})
	for _, term := range cmp.Or(nodes.RequiredDuringSchedulingIgnoredDuringExecution.DeepCopy(), &corev1.NodeSelector{}).NodeSelectorTerms {
		all := len(term.MatchExpressions)
		term.MatchExpressions = slices.DeleteFunc(term.MatchExpressions, func(r corev1.NodeSelectorRequirement) bool {
			return r.Key == kubevirtv1.CPUManager
		})
		removed += all - len(term.MatchExpressions)
		if len(term.MatchExpressions) > 0 {
			terms = append(terms, term)
		}
	}
	return terms, removed
}

// storeRunStrategies follows pkg/controller/master/virtualmachine/vm_controller.go.
func storeRunStrategies(ctx context.Context, c *cluster) error {
	var vms kubevirtv1.VirtualMachineList
	err := c.List(ctx, &vms, client.InNamespace(c.namespace))
	for i := range vms.Items {
		vm := &vms.Items[i]
		if strategy, _ := vm.RunStrategy(); !isHalted(vm) && vm.Annotations[runStrategyAnnotation] != string(strategy) {
			metav1.SetMetaDataAnnotation(&vm.ObjectMeta, runStrategyAnnotation, string(strategy))
			err = errors.Join(err, c.Update(ctx, vm))
		}
	}
	return err
}

// requireSATAForEmptyDrives follows SupportInsertCdRomVolume in pkg/util/virtualmachine/virtualmachine.go.
var requireSATAForEmptyDrives = newRule("virtualmachines", func(_ context.Context, _ *cluster, r *review[kubevirtv1.VirtualMachine]) error {
	spec := &r.object.Spec.Template.Spec
	for _, d := range spec.Domain.Devices.Disks {
		isEmpty := !slices.ContainsFunc(spec.Volumes, func(v kubevirtv1.Volume) bool { return v.Name == d.Name })
		if d.CDRom != nil && isEmpty && d.CDRom.Bus != kubevirtv1.DiskBusSATA {
			return errors.New("an empty CD-ROM drive needs the SATA bus")
		}
	}
	return nil
}, registrationv1.Create)

// requireKnownNetworks follows getClusterNetworkForNad in pkg/webhook/resources/virtualmachine/validator.go, which looks
// for a name without a namespace in "default".
var requireKnownNetworks = newRule("virtualmachines", func(ctx context.Context, c *cluster, r *review[kubevirtv1.VirtualMachine]) error {
	for _, n := range r.object.Spec.Template.Spec.Networks {
		if n.Multus == nil || r.object.DeletionTimestamp != nil {
			continue
		}
		namespace, name, isQualified := strings.Cut(n.Multus.NetworkName, "/")
		if !isQualified {
			namespace, name = metav1.NamespaceDefault, n.Multus.NetworkName
		}
		definition := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "k8s.cni.cncf.io/v1", Kind: "NetworkAttachmentDefinition"}}
		if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, definition); err != nil {
			return err
		}
	}
	return nil
}, registrationv1.Create, registrationv1.Update)

// protectClaimsOfVMs follows pkg/webhook/resources/persistentvolumeclaim/validator.go. The messages end as Harvester's do,
// because the product recognizes them.
var protectClaimsOfVMs = newRule("persistentvolumeclaims", func(ctx context.Context, c *cluster, r *review[corev1.PersistentVolumeClaim]) error {
	if r.UserInfo.Username == garbageCollector {
		return nil
	}
	var vms kubevirtv1.VirtualMachineList
	err := c.List(ctx, &vms, client.InNamespace(c.namespace))
	for _, vm := range vms.Items {
		usesClaim := func(v kubevirtv1.Volume) bool {
			return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == r.old.Name
		}
		namesVM := func(o metav1.OwnerReference) bool { return o.Kind == "VirtualMachine" && o.Name == vm.Name }
		switch {
		case vm.DeletionTimestamp != nil:
		case slices.ContainsFunc(vm.Spec.Template.Spec.Volumes, usesClaim):
			return conflictError{fmt.Errorf("%s is attached to VM: %s/%s", r.old.Name, vm.Namespace, vm.Name)}
		case slices.ContainsFunc(r.old.OwnerReferences, namesVM):
			return fmt.Errorf("%s is owned by these VMs: %s", r.old.Name, vm.Name)
		}
	}
	return err
}, registrationv1.Delete)
