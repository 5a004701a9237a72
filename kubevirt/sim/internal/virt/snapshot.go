package virt

import (
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	snapshotv1 "kubevirt.io/api/snapshot/v1beta1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

type (
	snapshotObject = snapshotv1.VirtualMachineSnapshot
	contentObject  = snapshotv1.VirtualMachineSnapshotContent
)

func isReady(s *snapshotObject) bool {
	return s != nil && s.Status != nil && ptr.Deref(s.Status.ReadyToUse, false)
}

func contentKey(s *snapshotObject) store.Key {
	return store.Key{Namespace: s.Namespace, Name: "vmsnapshot-content-" + string(s.UID)}
}

// reconcileSnapshot locks the VM once its volumes are populated, records it, and unlocks it. There are no
// VolumeSnapshots, because what a simulated disk holds is in its PVC's annotations.
func (v *Virt) reconcileSnapshot(it workItem) error {
	snapshot, _, err := load[snapshotObject](v.Store, it.typ, it.key)
	if err != nil {
		return err
	}
	if snapshot == nil || isReady(snapshot) {
		return v.endOperation(it)
	}
	v.operations.Store(it, snapshot.Spec.Source.Name)
	content, err := v.ensureContent(it, snapshot)
	if err != nil {
		return err
	}
	result := &snapshotv1.VirtualMachineSnapshotStatus{Phase: snapshotv1.InProgress, ReadyToUse: new(false)}
	if content != nil && snapshot.Annotations[holdAnnotation] != "true" {
		result = &snapshotv1.VirtualMachineSnapshotStatus{
			Phase: snapshotv1.Succeeded, ReadyToUse: new(true), CreationTime: new(v.now()),
			SourceUID: &content.Spec.Source.VirtualMachine.UID, VirtualMachineSnapshotContentName: &content.Name,
			Conditions: []snapshotv1.Condition{{Type: snapshotv1.ConditionReady, Status: corev1.ConditionTrue}},
		}
	}
	_, err = update(v.Store, it.typ, it.key, status, func(s *snapshotObject) error {
		if s.UID != snapshot.UID {
			return errNoChange
		}
		s.Status = result
		return nil
	})
	return err
}

// ensureContent returns the snapshot's content, or nil while it cannot be taken.
func (v *Virt) ensureContent(it workItem, snapshot *snapshotObject) (*contentObject, error) {
	key := contentKey(snapshot)
	content, _, err := load[contentObject](v.Store, resource.SnapshotContents, key)
	if err != nil || content != nil {
		return content, err
	}
	vm, err := v.vm(store.Key{Namespace: key.Namespace, Name: snapshot.Spec.Source.Name})
	if err != nil || vm == nil {
		return nil, err
	}
	if _, ok := v.backUpVolumes(snapshot, vm); !ok {
		return nil, nil
	}
	if vm, err = v.lockVM(keyOf(vm), it); err != nil || vm == nil {
		return nil, err
	}
	backups, ok := v.backUpVolumes(snapshot, vm) // the volumes may have changed before the lock
	if !ok {
		return nil, nil
	}
	source, err := v.snapshotSource(vm)
	if err != nil {
		return nil, err
	}
	content = &contentObject{
		ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name, OwnerReferences: controlledBy(snapshot, resource.Snapshots)},
		Spec: snapshotv1.VirtualMachineSnapshotContentSpec{
			VirtualMachineSnapshotName: &snapshot.Name, Source: snapshotv1.SourceSpec{VirtualMachine: source}, VolumeBackups: backups,
		},
	}
	return content, create(v.Store, resource.SnapshotContents, content)
}

func controlledBy(owner metav1.Object, t *resource.Type) []metav1.OwnerReference {
	return []metav1.OwnerReference{*metav1.NewControllerRef(owner, t.GVK())}
}

// snapshotSource returns what a snapshot records of a VM. If it has a VMI, that is the spec from which the VMI was
// started, with the current disks and volumes.
func (v *Virt) snapshotSource(vm *vmObject) (*snapshotv1.VirtualMachine, error) {
	source := &snapshotv1.VirtualMachine{ObjectMeta: vm.ObjectMeta, Spec: vm.Spec}
	vmi, err := v.vmi(keyOf(vm))
	if err != nil || vmi == nil {
		return source, err
	}
	if started := v.startedSpec(vmi); started != nil {
		source.Spec = *started.DeepCopy()
		source.Spec.DataVolumeTemplates = vm.Spec.DataVolumeTemplates
		source.Spec.Template.Spec.Volumes = vm.Spec.Template.Spec.Volumes
		source.Spec.Template.Spec.Domain.Devices.Disks = vm.Spec.Template.Spec.Domain.Devices.Disks
	}
	return source, nil
}

// backUpVolumes records the VM's PVCs. It returns false unless all are bound and populated.
func (v *Virt) backUpVolumes(snapshot *snapshotObject, vm *vmObject) ([]snapshotv1.VolumeBackup, bool) {
	var backups []snapshotv1.VolumeBackup
	for _, vol := range vm.Spec.Template.Spec.Volumes {
		if pvcName(&vol) == "" {
			continue
		}
		pvc := v.populatedPVC(store.Key{Namespace: vm.Namespace, Name: pvcName(&vol)})
		if pvc == nil {
			return nil, false
		}
		if isOwnedByDataVolume(pvc) { // the copy may have no DataVolume, and must still count as imported
			metav1.SetMetaDataAnnotation(&pvc.ObjectMeta, guest.KeyContentSHA256, pvc.Annotations[guest.KeyContentSHA256])
		}
		backups = append(backups, snapshotv1.VolumeBackup{
			VolumeName:            vol.Name,
			PersistentVolumeClaim: snapshotv1.PersistentVolumeClaim{ObjectMeta: pvc.ObjectMeta, Spec: pvc.Spec},
			VolumeSnapshotName:    new(fmt.Sprintf("vmsnapshot-%s-volume-%s", snapshot.UID, vol.Name)),
		})
	}
	return backups, true
}

// populatedPVC returns a PVC that is ready for a snapshot, or nil.
func (v *Virt) populatedPVC(key store.Key) *corev1.PersistentVolumeClaim {
	dv, _, dvErr := load[volumeProgress](v.Store, resource.DataVolumes, key) // first: the PVC is complete once it has succeeded
	pvc, _, pvcErr := load[corev1.PersistentVolumeClaim](v.Store, resource.PersistentVolumeClaims, key)
	if errors.Join(dvErr, pvcErr) != nil || pvc == nil || pvc.DeletionTimestamp != nil || pvc.Status.Phase != corev1.ClaimBound {
		return nil
	}
	if isOwnedByDataVolume(pvc) && (dv == nil || dv.Status.Phase != cdiv1beta1.Succeeded) {
		return nil
	}
	return pvc
}

func isOwnedByDataVolume(pvc *corev1.PersistentVolumeClaim) bool {
	owner := metav1.GetControllerOf(pvc)
	return owner != nil && owner.Kind == resource.DataVolumes.Kind
}

// readyContent returns the content of a snapshot, or nil unless the snapshot is ready.
func (v *Virt) readyContent(key store.Key) (*contentObject, error) {
	snapshot, _, err := load[snapshotObject](v.Store, resource.Snapshots, key)
	if err != nil || !isReady(snapshot) {
		return nil, err
	}
	content, _, err := load[contentObject](v.Store, resource.SnapshotContents, contentKey(snapshot))
	return content, err
}
