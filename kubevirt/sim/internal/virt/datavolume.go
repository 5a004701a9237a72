package virt

import (
	"context"
	"fmt"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

const bindImmediate = "cdi.kubevirt.io/storage.bind.immediate.requested"

const reasonPVCNotFound = "FailedPvcNotFound"

// volumeUsers indexes VMs or pods by the PVCs and DataVolumes they use, so that volume changes can requeue them.
type volumeUsers struct {
	mu       sync.Mutex
	byVolume map[store.Key]map[store.Key]struct{}
}

func (u *volumeUsers) add(key store.Key, names []string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.byVolume == nil {
		u.byVolume = map[store.Key]map[store.Key]struct{}{}
	}
	for _, name := range names {
		volume := store.Key{Namespace: key.Namespace, Name: name}
		if u.byVolume[volume] == nil {
			u.byVolume[volume] = map[store.Key]struct{}{}
		}
		u.byVolume[volume][key] = struct{}{}
	}
}

// remove drops a user from the index and returns its volumes.
func (u *volumeUsers) remove(key store.Key) []store.Key {
	u.mu.Lock()
	defer u.mu.Unlock()
	var used []store.Key
	for volume, users := range u.byVolume {
		if _, uses := users[key]; !uses {
			continue
		}
		used = append(used, volume)
		if delete(users, key); len(users) == 0 {
			delete(u.byVolume, volume)
		}
	}
	return used
}

func (u *volumeUsers) usersOf(volume store.Key) []store.Key {
	u.mu.Lock()
	defer u.mu.Unlock()
	var keys []store.Key
	for k := range u.byVolume[volume] {
		keys = append(keys, k)
	}
	return keys
}

func (v *Virt) onVolumeChange(e store.Event) {
	v.enqueue(e.Object.Type, e.Object.Key())
	v.enqueue(resource.DataVolumes, e.Object.Key()) // a DataVolume and its PVC share a name
	for _, key := range v.vmUsers.usersOf(e.Object.Key()) {
		v.enqueue(resource.VirtualMachines, key)
		v.enqueue(resource.VirtualMachineInstances, key)
	}
	for _, key := range v.podUsers.usersOf(e.Object.Key()) {
		v.enqueue(resource.Pods, key)
	}
}

func pvcNames(volumes []kubevirtv1.Volume) []string {
	var names []string
	for i := range volumes {
		if name := pvcName(&volumes[i]); name != "" {
			names = append(names, name)
		}
	}
	return names
}

func dataVolumeNames(vm *vmObject) []string {
	var names []string
	for _, vol := range vm.Spec.Template.Spec.Volumes {
		if vol.DataVolume != nil {
			names = append(names, vol.DataVolume.Name)
		}
	}
	return names
}

// createDataVolumes creates the VM's templated DataVolumes. It reports whether each has succeeded or is waiting for its
// first consumer.
func (v *Virt) createDataVolumes(vm *vmObject) (bool, error) {
	ready := true
	for i := range vm.Spec.DataVolumeTemplates {
		t := &vm.Spec.DataVolumeTemplates[i]
		dv, _, err := load[cdiv1beta1.DataVolume](v.Store, resource.DataVolumes, store.Key{Namespace: vm.Namespace, Name: t.Name})
		if err != nil {
			return false, err
		}
		if dv == nil {
			dv = newDataVolume(vm, t)
			if err := create(v.Store, resource.DataVolumes, dv); err != nil && !apierrors.IsAlreadyExists(err) {
				return false, err
			}
			v.recordEvent(vm, "SuccessfulDataVolumeCreate", "Created DataVolume "+t.Name)
		}
		switch dv.Status.Phase {
		case cdiv1beta1.Succeeded, cdiv1beta1.WaitForFirstConsumer, cdiv1beta1.PendingPopulation:
		default:
			ready = false
		}
	}
	return ready, nil
}

func newDataVolume(vm *vmObject, t *kubevirtv1.DataVolumeTemplateSpec) *cdiv1beta1.DataVolume {
	creator := labels.Set{kubevirtv1.CreatedByLabel: string(vm.UID)}
	return &cdiv1beta1.DataVolume{
		ObjectMeta: metav1.ObjectMeta{Name: t.Name, Namespace: vm.Namespace, Labels: labels.Merge(t.Labels, creator), Annotations: t.Annotations,
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(vm, kubevirtv1.VirtualMachineGroupVersionKind)}},
		Spec: t.Spec,
	}
}

type volumesState int

const (
	volumesReady volumesState = iota
	volumesWait
	volumesMissing
	volumesFailed
)

// checkVolumes checks the volumes that block scheduling, which excludes hotpluggable ones.
func (v *Virt) checkVolumes(vmi *vmiObject) (volumesState, string) {
	for i := range vmi.Spec.Volumes {
		vol := &vmi.Spec.Volumes[i]
		if pvcName(vol) == "" || isHotpluggable(vol) {
			continue
		}
		if state, message := v.volumeState(vmi, vol); state != volumesReady {
			return state, message
		}
	}
	return volumesReady, ""
}

// volumeState checks one volume. If it is waiting for a first consumer, the VMI becomes that consumer.
func (v *Virt) volumeState(vmi *vmiObject, vol *kubevirtv1.Volume) (volumesState, string) {
	key := store.Key{Namespace: vmi.Namespace, Name: pvcName(vol)}
	dv, _, err := load[cdiv1beta1.DataVolume](v.Store, resource.DataVolumes, key)
	switch {
	case err != nil:
		return volumesWait, ""
	case dv == nil:
		if pvc, err := v.Store.Get(resource.PersistentVolumeClaims, key); err != nil || isPVCTerminating(pvc) {
			return volumesMissing, fmt.Sprintf("PVC %s/%s does not exist, waiting for it to appear", key.Namespace, key.Name)
		}
		v.selectNodeForVMI(vmi, key)
		return volumesReady, ""
	case dv.Status.Phase == cdiv1beta1.Failed:
		return volumesFailed, ""
	case dv.Status.Phase == cdiv1beta1.Succeeded:
		return volumesReady, ""
	case dv.Status.Phase == cdiv1beta1.WaitForFirstConsumer:
		v.selectNodeForVMI(vmi, key)
	}
	return volumesWait, ""
}

// isPVCTerminating reports whether a PVC that has no DataVolume is being deleted or is about to be garbage collected.
// New pods cannot use such a PVC.
func isPVCTerminating(pvc *store.Object) bool {
	return pvc.Meta.DeletionTimestamp != nil ||
		slices.ContainsFunc(pvc.Meta.OwnerReferences, func(o metav1.OwnerReference) bool { return o.Kind == resource.DataVolumes.Kind })
}

func (v *Virt) selectNodeForVMI(vmi *vmiObject, key store.Key) {
	node := vmi.Status.NodeName
	if node == "" {
		node, _ = v.pickNode(vmi)
	}
	if node == "" {
		return // the VMI is unschedulable
	}
	if err := v.selectNode(key, node); err != nil {
		v.Log.Error("failed to select node for PVC", "namespace", key.Namespace, "name", key.Name, "err", err)
	}
}

func isHotpluggable(vol *kubevirtv1.Volume) bool {
	return (vol.DataVolume != nil && vol.DataVolume.Hotpluggable) || (vol.PersistentVolumeClaim != nil && vol.PersistentVolumeClaim.Hotpluggable)
}

// anyNode returns the node for a pod without scheduling constraints, or "".
func (v *Virt) anyNode() string {
	node, _ := v.pickNode(&vmiObject{})
	return node
}

// updateDataVolume applies f and writes any status change, unless the DataVolume was replaced.
func (v *Virt) updateDataVolume(dv *cdiv1beta1.DataVolume, f func(*cdiv1beta1.DataVolume)) error {
	_, err := update(v.Store, resource.DataVolumes, keyOf(dv), status, func(cur *cdiv1beta1.DataVolume) error {
		before := cur.DeepCopy()
		f(cur)
		if cur.UID != dv.UID || equality.Semantic.DeepEqual(before, cur) {
			return errNoChange
		}
		return nil
	})
	return ignoreNotFound(err)
}

// reconcileDataVolume creates the PVC, waits for it to bind and starts the importer.
func (v *Virt) reconcileDataVolume(ctx context.Context, key store.Key) error {
	dv, _, err := load[cdiv1beta1.DataVolume](v.Store, resource.DataVolumes, key)
	if err != nil {
		return err
	}
	if dv == nil || dv.DeletionTimestamp != nil {
		v.imports.stop(key)
		return nil
	}
	if restored, err := v.adoptRestoredPVC(dv); restored || err != nil {
		return err
	}
	if dv.Status.Phase == cdiv1beta1.Succeeded || dv.Status.Phase == cdiv1beta1.Failed {
		v.imports.stop(key)
		return nil
	}
	pvc, err := v.ensurePVC(dv)
	if err != nil || pvc == nil {
		return err
	}
	if pvc.Status.Phase != corev1.ClaimBound {
		return v.waitForBinding(dv, pvc)
	}
	if dv.Annotations[guest.KeyImportHold] == "true" {
		return v.updateDataVolume(dv, func(dv *cdiv1beta1.DataVolume) { v.setImportScheduled(dv) })
	}
	v.imports.start(ctx, key, dv.UID, func(ctx context.Context) { v.populate(ctx, dv, pvc) })
	return nil
}

func (v *Virt) waitForBinding(dv *cdiv1beta1.DataVolume, pvc *corev1.PersistentVolumeClaim) error {
	phase := scheduledPhase(dv)
	// Without populators, CDI reports WaitForFirstConsumer until the PVC is bound, even if its node has been selected.
	if class := v.storageClass(pvc.Spec.StorageClassName); class != nil && waitsForConsumer(class) {
		if _, immediate := dv.Annotations[bindImmediate]; immediate {
			return v.selectNode(keyOf(pvc), v.anyNode()) // the importer is the first consumer
		}
		phase = cdiv1beta1.WaitForFirstConsumer
	}
	return v.updateDataVolume(dv, func(dv *cdiv1beta1.DataVolume) {
		dv.Status.ClaimName, dv.Status.Phase, dv.Status.Progress = dv.Name, phase, "N/A"
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeBound, corev1.ConditionFalse, "Pending", "PVC "+dv.Name+" Pending")
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeReady, corev1.ConditionFalse, "", "")
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionFalse, "", "")
	})
}

func scheduledPhase(dv *cdiv1beta1.DataVolume) cdiv1beta1.DataVolumePhase {
	switch src := dv.Spec.Source; {
	case src != nil && src.PVC != nil:
		return cdiv1beta1.CloneScheduled
	case src != nil && src.Upload != nil:
		return cdiv1beta1.UploadScheduled
	}
	return cdiv1beta1.ImportScheduled
}

func (v *Virt) setImportScheduled(dv *cdiv1beta1.DataVolume) {
	dv.Status.ClaimName, dv.Status.Phase, dv.Status.Progress = dv.Name, scheduledPhase(dv), "N/A"
	v.setVolumeCondition(dv, cdiv1beta1.DataVolumeBound, corev1.ConditionTrue, "Bound", "PVC "+dv.Name+" Bound")
	v.setVolumeCondition(dv, cdiv1beta1.DataVolumeReady, corev1.ConditionFalse, "", "")
	v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionFalse, "", "")
}

func (v *Virt) setImported(dv *cdiv1beta1.DataVolume) {
	dv.Status.ClaimName = dv.Name
	dv.Status.Phase, dv.Status.Progress = cdiv1beta1.Succeeded, "100.0%"
	v.setVolumeCondition(dv, cdiv1beta1.DataVolumeBound, corev1.ConditionTrue, "Bound", "PVC "+dv.Name+" Bound")
	v.setVolumeCondition(dv, cdiv1beta1.DataVolumeReady, corev1.ConditionTrue, "", "")
	v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionFalse, "Completed", "Import Complete")
}

// setVolumeCondition sets a condition, preserving its timestamps if it is unchanged.
func (v *Virt) setVolumeCondition(dv *cdiv1beta1.DataVolume, t cdiv1beta1.DataVolumeConditionType, s corev1.ConditionStatus, reason, message string) {
	now := v.now()
	c := cdiv1beta1.DataVolumeCondition{Type: t, Status: s, Reason: reason, Message: message, LastTransitionTime: now, LastHeartbeatTime: now}
	i := slices.IndexFunc(dv.Status.Conditions, func(o cdiv1beta1.DataVolumeCondition) bool { return o.Type == t })
	if i < 0 {
		dv.Status.Conditions = append(dv.Status.Conditions, c)
		return
	}
	old := dv.Status.Conditions[i]
	if old.Status == s {
		c.LastTransitionTime = old.LastTransitionTime
	}
	if old.Status == s && old.Reason == reason && old.Message == message {
		c.LastHeartbeatTime = old.LastHeartbeatTime
	}
	dv.Status.Conditions[i] = c
}
