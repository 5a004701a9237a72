//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// prepareVolumes sets p.volumes, once. It fails while an object that a volume needs is missing.
func (p *pod) prepareVolumes(ctx context.Context) error {
	if p.volumes != nil {
		return nil
	}
	if p.isHandler() {
		token, err := p.resolver().ServiceAccountFiles(ctx)
		return errors.Join(err, token.Write("/run/secrets/kubernetes.io/serviceaccount"))
	}
	volumes := map[string]string{}
	for _, v := range p.Spec.Volumes {
		dir, err := p.prepareVolume(ctx, v)
		if err != nil {
			return fmt.Errorf("volume %s: %w", v.Name, err)
		}
		volumes[v.Name] = dir
	}
	p.volumes = volumes
	return nil
}

func (p *pod) prepareVolume(ctx context.Context, v corev1.Volume) (string, error) {
	if v.Ephemeral != nil { // kube-controller-manager creates its PVC
		v.PersistentVolumeClaim = &corev1.PersistentVolumeClaimVolumeSource{ClaimName: p.Name + "-" + v.Name}
	}
	if v.PersistentVolumeClaim != nil {
		pvc, err := p.node.api.PersistentVolumeClaims(p.Namespace).Get(ctx, v.PersistentVolumeClaim.ClaimName, metav1.GetOptions{})
		if err == nil && pvc.Spec.VolumeName == "" {
			err = errors.New("the PVC is not bound")
		}
		return volumesDir + pvc.Spec.VolumeName, err
	}
	contents, err := p.resolver().VolumeFiles(ctx, &v)
	if err != nil {
		return "", err
	}
	dir := p.dir() + "/volumes/kubernetes.io~empty-dir/" + v.Name // where virt-handler looks
	return dir, contents.Write(dir)
}
