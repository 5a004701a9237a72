package virt

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

const seededUptime = time.Hour

// FinishSeeding marks all stored objects as either reconciled or already queued.
func (v *Virt) FinishSeeding() { v.seedRevision = v.Store.Revision() }

// Seed stores an object in its steady state: imports are complete, and VMs that should run are running. Call Seed, then
// FinishSeeding, then Run. Seed an object after those that it needs. VMs may be seeded concurrently.
func (v *Virt) Seed(t *resource.Type, d *store.Draft) error {
	if err := guest.Check(d.Meta.Annotations); err != nil {
		return err
	}
	if !t.ClusterScoped {
		if err := v.seedNamespace(metav1.ObjectMeta{Name: d.Meta.Namespace}); err != nil {
			return err
		}
	}
	switch t {
	case resource.Namespaces:
		return v.seedNamespace(metav1.ObjectMeta{Name: d.Meta.Name, Labels: d.Meta.Labels, Annotations: d.Meta.Annotations})
	case resource.VirtualMachines:
		return v.seedVM(d)
	case resource.DataVolumes:
		return v.seedDataVolume(d)
	}
	if err := v.AdmitCreate(t, d); err != nil {
		return err
	}
	o, err := v.Store.Create(t, d, store.Options{})
	if err != nil || t != resource.PersistentVolumeClaims {
		return err
	}
	return v.provisionSeeded(store.Key{Namespace: o.Meta.Namespace, Name: o.Meta.Name})
}

// provisionSeeded treats a PVC as a new one, unless the fleet specifies its status.
func (v *Virt) provisionSeeded(key store.Key) error {
	pvc, _, err := load[corev1.PersistentVolumeClaim](v.Store, resource.PersistentVolumeClaims, key)
	if err != nil || pvc.Status.Phase != "" {
		return err
	}
	_, err = update(v.Store, resource.PersistentVolumeClaims, key, status, func(pvc *corev1.PersistentVolumeClaim) error {
		pvc.Status.Phase = corev1.ClaimPending
		return nil
	})
	if err != nil {
		return err
	}
	return v.reconcilePVC(key)
}

// seedNamespace leaves a namespace that exists as it is.
func (v *Virt) seedNamespace(metadata metav1.ObjectMeta) error {
	if _, err := v.Store.Get(resource.Namespaces, store.Key{Name: metadata.Name}); err == nil {
		return nil
	}
	ns := &corev1.Namespace{ObjectMeta: metadata, Status: corev1.NamespaceStatus{Phase: corev1.NamespaceActive}}
	ns.Finalizers = []string{namespaceFinalizer}
	if err := create(v.Store, resource.Namespaces, ns); err != nil && !apierrors.IsAlreadyExists(err) {
		return err
	}
	return nil
}

func (v *Virt) seedDataVolume(d *store.Draft) error {
	b, err := v.Store.Create(resource.DataVolumes, d, store.Options{DryRun: true})
	if err != nil {
		return err
	}
	dv := &cdiv1beta1.DataVolume{}
	if err := b.Into(dv); err != nil {
		return err
	}
	if dv.Status.Phase != "" { // the fleet specifies the status
		v.enqueue(resource.DataVolumes, keyOf(dv))
		return create(v.Store, resource.DataVolumes, dv)
	}
	return v.createImported(dv)
}

// createImported stores a Succeeded DataVolume and its PVC. The owning VM is created afterwards.
func (v *Virt) createImported(dv *cdiv1beta1.DataVolume) error {
	if dv.UID == "" {
		dv.UID = uuid.NewUUID()
	}
	v.setImported(dv)
	if err := createWith(v.Store, resource.DataVolumes, dv, store.Options{AllowMissingOwner: true}); err != nil {
		return err
	}
	pvc := v.newPVC(dv)
	pvc.UID = uuid.NewUUID()
	setBound(pvc)
	return create(v.Store, resource.PersistentVolumeClaims, pvc)
}

func (v *Virt) seedVM(d *store.Draft) error {
	vm := &vmObject{ObjectMeta: d.Meta}
	if err := json.Unmarshal(d.Fields["spec"], &vm.Spec); err != nil {
		return fmt.Errorf("failed to seed %s/%s: %w", d.Meta.Namespace, d.Meta.Name, err)
	}
	return v.SeedVM(vm)
}

// SeedVM is Seed for a VM that needs no decoding.
func (v *Virt) SeedVM(vm *vmObject) error {
	if err := v.seedNamespace(metav1.ObjectMeta{Name: vm.Namespace}); err != nil {
		return err
	}
	if vm.Spec.Template != nil {
		v.setVMDefaults(&vm.Spec.Template.Spec)
		if err := guest.Check(vm.Spec.Template.ObjectMeta.Annotations); err != nil {
			return fmt.Errorf("template: %w", err)
		}
	}
	if err := deny(vmWebhook, v.checkVM(vm)...); err != nil {
		return err
	}
	vm.UID, vm.Generation = uuid.NewUUID(), 1
	initVMMetadata(vm)
	for i := range vm.Spec.DataVolumeTemplates {
		if err := v.createImported(newDataVolume(vm, &vm.Spec.DataVolumeTemplates[i])); err != nil && !apierrors.IsAlreadyExists(err) {
			return err
		}
	}
	vmi, pod, err := v.newRunningVMI(vm)
	if err != nil {
		return err
	}
	strategy, err := vm.RunStrategy()
	if err != nil {
		return err
	}
	v.setVMStatus(vm, vmi, strategy, nil)
	v.vmUsers.add(keyOf(vm), pvcNames(vm.Spec.Template.Spec.Volumes))
	// The disks were stored first, but on a cluster they are older than their VM only if it was recreated around them.
	if err := createWith(v.Store, resource.VirtualMachines, vm, store.Options{CreatedAt: v.seedStart}); err != nil {
		return err
	}
	if vmi == nil {
		if wantsVMI(vm, strategy) {
			v.enqueue(resource.VirtualMachines, keyOf(vm))
		}
		return nil
	}
	if err := create(v.Store, resource.VirtualMachineInstances, vmi); err != nil {
		return err
	}
	return errors.Join(v.syncPersistentState(vmi), create(v.Store, resource.Pods, pod))
}

// newRunningVMI builds a running VMI and its pod. It returns nil if the VM is stopped, or if it must go through a
// regular start because it would wait, fail, crash or run an installer.
func (v *Virt) newRunningVMI(vm *vmObject) (*vmiObject, *corev1.Pod, error) {
	strategy, err := vm.RunStrategy()
	if err != nil || !slices.Contains(strategies{always, rerun, once}, strategy) {
		return nil, nil, err
	}
	vmi, err := v.newVMI(vm)
	if err != nil {
		return nil, nil, err
	}
	m, _ := v.guestMachine(vmi) // validated by SeedVM
	b, _ := v.guestBehaviour(vmi)
	node, _ := v.pickNode(vmi)
	if state, _ := v.checkVolumes(vmi); state != volumesReady || node == "" || b.StartFail || b.Crash || bootsInstaller(m, b) {
		v.domains.remove(keyOf(vmi))
		return nil, nil, nil
	}
	pod := v.newLauncher(vmi)
	v.setPodRunning(pod, node)
	v.setScheduling(vmi, pod)
	v.setScheduled(vmi, node)
	v.setRunning(vmi)
	var s guestStatus
	v.domains.with(keyOf(vmi), vmi.UID, func(dom *domain) {
		dom.pod = pod.Name
		now := v.Clock.Now()
		dom.observePhase(kubevirtv1.Running, now)
		dom.guest = guest.Start(m, b, now.Add(-seededUptime))
		s.observe(dom.guest, vmi, now)
		dom.guest.AckEvents(len(s.events)) // do not log a boot that predates the simulation
	})
	ready := v.readiness(vmi, s)
	v.setPodReady(pod, ready)
	v.reportGuest(vmi, s, ready)
	return vmi, pod, nil
}

func bootsInstaller(m guest.Machine, b guest.Behaviour) bool {
	return m.Boot(b.PXETimeout).Device.Content.Kind == guest.Installer
}
