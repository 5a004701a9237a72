package virt

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// harvesterRunStrategy is the annotation in which Harvester keeps the last run strategy other than Halted.
const harvesterRunStrategy = "harvesterhci.io/vmRunStrategy"

// applyHarvester mutates an updated VM whose spec.runStrategy was old. Harvester's webhook replaces the strategy of
// a VM that leaves Halted. Its controller writes the annotation in a separate update; here it is part of this one.
func (v *Virt) applyHarvester(vm *vmObject, old *kubevirtv1.VirtualMachineRunStrategy) {
	if !v.Harvester || old == nil || vm.Spec.RunStrategy == nil {
		return
	}
	if *old == halted && *vm.Spec.RunStrategy != halted {
		vm.Spec.RunStrategy = new(cmp.Or(kubevirtv1.VirtualMachineRunStrategy(vm.Annotations[harvesterRunStrategy]), rerun))
	}
	last := *vm.Spec.RunStrategy
	if last == halted && vm.Annotations[harvesterRunStrategy] == "" { // this is the VM's first update
		last = *old
	}
	if last != halted {
		metav1.SetMetaDataAnnotation(&vm.ObjectMeta, harvesterRunStrategy, string(last))
	}
}

// admitHarvester is applyHarvester for an update or a patch from a client.
func (v *Virt) admitHarvester(d *store.Draft, old *store.Object) error {
	if !v.Harvester {
		return nil
	}
	before, vm := &vmObject{}, &vmObject{ObjectMeta: metav1.ObjectMeta{Annotations: d.Meta.Annotations}}
	var fields map[string]json.RawMessage // keeps the rest of the spec as the client wrote it
	if err := errors.Join(old.Into(before), json.Unmarshal(d.Fields["spec"], &vm.Spec), json.Unmarshal(d.Fields["spec"], &fields)); err != nil {
		return apierrors.NewBadRequest(err.Error())
	}
	if vm.Spec.RunStrategy == nil {
		return nil
	}
	v.applyHarvester(vm, before.Spec.RunStrategy)
	d.Meta.Annotations = vm.Annotations
	var strategyErr, specErr error
	fields["runStrategy"], strategyErr = json.Marshal(vm.Spec.RunStrategy)
	d.Fields["spec"], specErr = json.Marshal(fields)
	return errors.Join(strategyErr, specErr)
}

// AdmitDelete validates a client's deletion. Harvester lets only the garbage collector delete a PVC that a VM owns, and
// finds that VM by its name (pkg/webhook/resources/persistentvolumeclaim/validator.go in 1.8).
func (v *Virt) AdmitDelete(t *resource.Type, key store.Key) error {
	if !v.Harvester || t != resource.PersistentVolumeClaims {
		return nil
	}
	pvc, _, err := load[metav1.PartialObjectMetadata](v.Store, t, key)
	if pvc == nil {
		return err
	}
	var owners []string
	for _, owner := range pvc.OwnerReferences {
		vm, _, err := load[vmObject](v.Store, resource.VirtualMachines, store.Key{Namespace: key.Namespace, Name: owner.Name})
		if err != nil {
			return err
		}
		if owner.Kind == "VirtualMachine" && vm != nil && vm.DeletionTimestamp == nil {
			owners = append(owners, owner.Name)
		}
	}
	if len(owners) == 0 {
		return nil
	}
	message := fmt.Sprintf("can not delete the volume %s which is currently owned by these VMs: %s", key.Name, strings.Join(owners, ","))
	return deny("validator.harvesterhci.io", cause{metav1.CauseTypeFieldValueInvalid, "", message})
}
