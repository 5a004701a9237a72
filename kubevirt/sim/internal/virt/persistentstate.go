package virt

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	apiresource "k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/utils/ptr"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// persistentStateLabel names the VM whose EFI variables and TPM state a PVC holds.
const persistentStateLabel = "persistent-state-for"

// syncPersistentState creates that PVC for a starting VMI that needs it, and deletes it for one that does not.
func (v *Virt) syncPersistentState(vmi *vmiObject) error {
	vm := metav1.GetControllerOf(vmi)
	if vm == nil {
		return nil
	}
	// KubeVirt generates the suffix. One taken from the UID saves a search by label at every start.
	key := store.Key{Namespace: vmi.Namespace, Name: fmt.Sprintf("%s-%s-%.5s", persistentStateLabel, vmi.Name, vm.UID)}
	if !hasPersistentState(vmi) {
		_, _, err := v.Store.Delete(resource.PersistentVolumeClaims, key, metav1.DeleteOptions{})
		return ignoreNotFound(err)
	}
	pvc := &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name, UID: uuid.NewUUID(),
			Labels: map[string]string{persistentStateLabel: vmi.Name}, OwnerReferences: vmi.OwnerReferences},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: apiresource.MustParse("10Mi")}},
		},
	}
	setBound(pvc)
	if err := create(v.Store, resource.PersistentVolumeClaims, pvc); !apierrors.IsAlreadyExists(err) {
		return err
	}
	return nil
}

func hasPersistentState(vmi *vmiObject) bool {
	tpm, f := vmi.Spec.Domain.Devices.TPM, vmi.Spec.Domain.Firmware
	return tpm != nil && ptr.Deref(tpm.Enabled, true) && ptr.Deref(tpm.Persistent, false) ||
		f != nil && f.Bootloader != nil && f.Bootloader.EFI != nil && ptr.Deref(f.Bootloader.EFI.Persistent, false)
}
