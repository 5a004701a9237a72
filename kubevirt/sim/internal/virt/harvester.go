package virt

import (
	"cmp"
	"encoding/json"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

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
