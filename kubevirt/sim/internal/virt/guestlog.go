package virt

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// applyGuestEvents records installations on their PVCs and appends all events to the guest log.
func (v *Virt) applyGuestEvents(vmi *vmiObject, events []guest.Event) error {
	for _, e := range events {
		v.Log.Info("simulated guest", "namespace", vmi.Namespace, "name", vmi.Name, "did", strings.ReplaceAll(e.Text, `"`, "'"))
		if err := v.markInstalled(vmi, e); err != nil {
			return err
		}
	}
	return v.appendGuestLog(vmi, events...)
}

// markInstalled records on a disk's PVC that it contains an OS. Other volume types do not outlive the VMI.
func (v *Virt) markInstalled(vmi *vmiObject, e guest.Event) error {
	vol := volumeNamed(vmi.Spec.Volumes, e.Disk)
	if vol == nil || pvcName(vol) == "" {
		return nil
	}
	_, err := update(v.Store, resource.PersistentVolumeClaims, store.Key{Namespace: vmi.Namespace, Name: pvcName(vol)}, meta, func(pvc *corev1.PersistentVolumeClaim) error {
		metav1.SetMetaDataAnnotation(&pvc.ObjectMeta, guest.KeyContent, string(guest.OS))
		metav1.SetMetaDataAnnotation(&pvc.ObjectMeta, guest.KeyInstalledFrom, e.From)
		return nil
	})
	return err
}

// appendGuestLog writes events to the guest log ConfigMap, unless the namespace is terminating.
func (v *Virt) appendGuestLog(vmi *vmiObject, events ...guest.Event) error {
	ns, err := v.Store.Get(resource.Namespaces, store.Key{Name: vmi.Namespace})
	if err != nil || ns.Meta.DeletionTimestamp != nil || len(events) == 0 {
		return ignoreNotFound(err)
	}
	add := func(log *corev1.ConfigMap) {
		text := log.Data[guest.LogField]
		for _, e := range events {
			text = guest.AppendLog(text, e.At, string(vmi.UID), e.Text)
		}
		log.Data = map[string]string{guest.LogField: text}
	}
	key := store.Key{Namespace: vmi.Namespace, Name: guest.Log(vmi.Name)}
	written, err := update(v.Store, resource.ConfigMaps, key, data, func(log *corev1.ConfigMap) error {
		add(log)
		return nil
	})
	if err != nil || written != nil {
		return err
	}
	log := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}}
	add(log)
	if err := create(v.Store, resource.ConfigMaps, log); !apierrors.IsAlreadyExists(err) {
		return err
	}
	return v.appendGuestLog(vmi, events...) // created concurrently
}
