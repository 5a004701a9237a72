//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"syscall"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
)

const (
	driver     = "csi.lab.invalid"
	volumesDir = "/volumes/" // shared by all nodes
)

// provisioner creates and deletes the PersistentVolumes of the lab's storage classes.
type provisioner struct {
	api     typedcorev1.PersistentVolumeInterface
	pvcs    watched[*corev1.PersistentVolumeClaim]
	pvs     watched[*corev1.PersistentVolume]
	devices map[string]*loopDevice // by the name of the PersistentVolume
}

func newProvisioner(ctx context.Context, api typedcorev1.CoreV1Interface) *provisioner {
	return &provisioner{
		api:     api.PersistentVolumes(),
		pvcs:    watch(ctx, api, "persistentvolumeclaims", &corev1.PersistentVolumeClaim{}),
		pvs:     watch(ctx, api, "persistentvolumes", &corev1.PersistentVolume{}),
		devices: map[string]*loopDevice{},
	}
}

func (p *provisioner) sync(ctx context.Context) error {
	var errs []error
	for _, pvc := range p.pvcs.all() {
		// Like a CSI provisioner, it leaves a PVC with a data source to its populator.
		if pvc.Annotations["volume.kubernetes.io/storage-provisioner"] == driver && pvc.Spec.VolumeName == "" && pvc.Spec.DataSourceRef == nil {
			errs = append(errs, p.provision(ctx, pvc))
		}
	}
	for _, pv := range p.pvs.all() {
		if pv.Status.Phase == corev1.VolumeReleased && pv.DeletionTimestamp == nil {
			errs = append(errs, p.deleteVolume(pv.Name), p.api.Delete(ctx, pv.Name, metav1.DeleteOptions{}))
		}
	}
	return errors.Join(errs...)
}

func (p *provisioner) provision(ctx context.Context, pvc *corev1.PersistentVolumeClaim) error {
	name := "pvc-" + string(pvc.UID)
	if _, exists, err := p.pvs.GetByKey(name); exists {
		return err
	}
	if err := p.createVolume(ctx, name, pvc); err != nil {
		return err
	}
	pv := &corev1.PersistentVolume{
		ObjectMeta: metav1.ObjectMeta{Name: name, Annotations: map[string]string{"pv.kubernetes.io/provisioned-by": driver}},
		Spec: corev1.PersistentVolumeSpec{
			AccessModes: pvc.Spec.AccessModes, StorageClassName: *pvc.Spec.StorageClassName, Capacity: pvc.Spec.Resources.Requests,
			VolumeMode:                    pvc.Spec.VolumeMode,
			ClaimRef:                      &corev1.ObjectReference{Namespace: pvc.Namespace, Name: pvc.Name, UID: pvc.UID},
			PersistentVolumeReclaimPolicy: corev1.PersistentVolumeReclaimDelete,
			PersistentVolumeSource:        corev1.PersistentVolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: volumesDir + name}},
		},
	}
	if node := pvc.Annotations["volume.kubernetes.io/selected-node"]; node != "" {
		pv.Spec.NodeAffinity = &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
			MatchExpressions: []corev1.NodeSelectorRequirement{{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{node}}},
		}}}}
	}
	_, err := p.api.Create(ctx, pv, metav1.CreateOptions{})
	return err
}

// createVolume does nothing if the volume exists.
func (p *provisioner) createVolume(ctx context.Context, name string, pvc *corev1.PersistentVolumeClaim) (err error) {
	size := pvc.Spec.Resources.Requests.Storage().Value()
	if *pvc.Spec.VolumeMode == corev1.PersistentVolumeFilesystem {
		return run(ctx, "create-volume", volumesDir+name, fmt.Sprint(size))
	}
	if p.devices[name] == nil {
		p.devices[name], err = attachLoopDevice(volumesDir+name, size)
	}
	return err
}

func (p *provisioner) deleteVolume(name string) error {
	if device := p.devices[name]; device != nil {
		delete(p.devices, name)
		return device.release()
	}
	return syscall.Unmount(volumesDir+name, syscall.MNT_DETACH)
}
