package virt

import (
	"encoding/json"
	"fmt"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// revisionName returns the name of the ControllerRevision that holds the spec a VMI was started from.
func revisionName(vm *vmObject) string {
	return fmt.Sprintf("revision-start-vm-%s-%d", vm.UID, vm.Generation)
}

// createStartRevision stores the spec of a starting VM and deletes its previous revision.
func (v *Virt) createStartRevision(vm *vmObject) error {
	spec, err := json.Marshal(map[string]any{"spec": vm.Spec})
	if err != nil {
		return fmt.Errorf("failed to encode revision: %w", err)
	}
	name := revisionName(vm)
	if old, ok := v.revisions.Swap(keyOf(vm), name); ok && old != name {
		key := store.Key{Namespace: vm.Namespace, Name: old.(string)}
		if _, _, err := v.Store.Delete(resource.ControllerRevisions, key, metav1.DeleteOptions{}); ignoreNotFound(err) != nil {
			return err
		}
	}
	err = create(v.Store, resource.ControllerRevisions, &appsv1.ControllerRevision{
		ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: vm.Namespace,
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(vm, kubevirtv1.VirtualMachineGroupVersionKind)}},
		Data: runtime.RawExtension{Raw: spec}, Revision: vm.Generation,
	})
	if apierrors.IsAlreadyExists(err) {
		return nil
	}
	return err
}

// startedSpec returns the spec that a VMI was started from, which must not be changed, or nil if no VM started it.
func (v *Virt) startedSpec(vmi *vmiObject) *kubevirtv1.VirtualMachineSpec {
	var started *kubevirtv1.VirtualMachineSpec
	v.domains.with(keyOf(vmi), vmi.UID, func(dom *domain) { started = dom.started })
	if started == nil { // the VMI's reconciler drops the domain if it looks just before the VMI is created
		return v.specInRevision(vmi)
	}
	return started
}

// specInRevision returns the spec in a VMI's ControllerRevision, or nil if it has none that is readable.
func (v *Virt) specInRevision(vmi *vmiObject) *kubevirtv1.VirtualMachineSpec {
	key := store.Key{Namespace: vmi.Namespace, Name: vmi.Status.VirtualMachineRevisionName}
	revision, _, err := load[appsv1.ControllerRevision](v.Store, resource.ControllerRevisions, key)
	if err != nil || revision == nil {
		return nil
	}
	var vm kubevirtv1.VirtualMachine
	if err := json.Unmarshal(revision.Data.Raw, &vm); err != nil || vm.Spec.Template == nil {
		return nil
	}
	return &vm.Spec
}

// bumpGeneration updates the VMI's generation annotation if the VM changed but its template did not.
func (v *Virt) bumpGeneration(vm *vmObject, vmi *vmiObject) error {
	if vmi == nil || generationOf(vmi) == vm.Generation {
		return nil
	}
	started := v.startedSpec(vmi)
	if started == nil || !equality.Semantic.DeepEqual(started.Template, vm.Spec.Template) {
		return nil
	}
	_, err := update(v.Store, resource.VirtualMachineInstances, keyOf(vmi), meta, func(cur *vmiObject) error {
		if cur.UID != vmi.UID {
			return errNoChange
		}
		cur.Annotations[kubevirtv1.VirtualMachineGenerationAnnotation] = strconv.FormatInt(vm.Generation, 10)
		return nil
	})
	return ignoreNotFound(err)
}
