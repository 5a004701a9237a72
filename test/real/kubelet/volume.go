//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

// files are the contents of a volume, by name.
type files map[string][]byte

// prepareVolumes sets p.volumes, once. It fails while an object that a volume needs is missing.
func (p *pod) prepareVolumes(ctx context.Context) error {
	if p.volumes != nil {
		return nil
	}
	if p.isHandler() {
		token, err := p.serviceAccountFiles(ctx)
		return errors.Join(err, token.write("/run/secrets/kubernetes.io/serviceaccount"))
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
	if v.PersistentVolumeClaim != nil {
		pvc, err := p.node.api.PersistentVolumeClaims(p.Namespace).Get(ctx, v.PersistentVolumeClaim.ClaimName, metav1.GetOptions{})
		if err == nil && pvc.Spec.VolumeName == "" {
			err = errors.New("the PVC is not bound")
		}
		return volumesDir + pvc.Spec.VolumeName, err
	}
	contents, err := p.volumeFiles(ctx, v)
	if err != nil {
		return "", err
	}
	dir := p.dir() + "/volumes/kubernetes.io~empty-dir/" + v.Name // where virt-handler looks
	return dir, contents.write(dir)
}

// volumeFiles takes every projected volume for the service account's, and other kinds for an emptyDir.
func (p *pod) volumeFiles(ctx context.Context, v corev1.Volume) (files, error) {
	switch {
	case v.Secret != nil:
		secret, err := p.node.api.Secrets(p.Namespace).Get(ctx, v.Secret.SecretName, metav1.GetOptions{})
		if err != nil {
			return nil, unlessOptional(err, v.Secret.Optional)
		}
		return selectItems(secret.Data, v.Secret.Items)
	case v.ConfigMap != nil:
		configMap, err := p.node.api.ConfigMaps(p.Namespace).Get(ctx, v.ConfigMap.Name, metav1.GetOptions{})
		if err != nil {
			return nil, unlessOptional(err, v.ConfigMap.Optional)
		}
		return selectItems(configMap.Data, v.ConfigMap.Items)
	case v.Projected != nil:
		return p.serviceAccountFiles(ctx)
	}
	return nil, nil
}

func unlessOptional(err error, optional *bool) error {
	if apierrors.IsNotFound(err) && ptr.Deref(optional, false) {
		return nil
	}
	return err
}

// selectItems waits for empty items too: CDI fills its Secrets after it has created them, and volumes are never refreshed here.
func selectItems[T string | []byte](data map[string]T, items []corev1.KeyToPath) (files, error) {
	selected := files{}
	if len(items) == 0 {
		for key, value := range data {
			selected[key] = []byte(value)
		}
	}
	for _, item := range items {
		if len(data[item.Key]) == 0 {
			return nil, fmt.Errorf("key %s is missing or empty", item.Key)
		}
		selected[item.Path] = []byte(data[item.Key])
	}
	return selected, nil
}

func (p *pod) serviceAccountFiles(ctx context.Context) (files, error) {
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{
		ExpirationSeconds: new(int64(365 * 24 * 3600)),
		BoundObjectRef:    &authenticationv1.BoundObjectReference{APIVersion: "v1", Kind: "Pod", Name: p.Name, UID: p.UID},
	}}
	token, err := p.node.api.ServiceAccounts(p.Namespace).CreateToken(ctx, p.Spec.ServiceAccountName, request, metav1.CreateOptions{})
	if err != nil {
		return nil, err
	}
	ca, err := os.ReadFile("/state/pki/ca.crt")
	return files{"token": []byte(token.Status.Token), "namespace": []byte(p.Namespace), "ca.crt": ca}, err
}

func (f files) write(dir string) error {
	errs := []error{os.MkdirAll(dir, 0o755), os.Chmod(dir, 0o777)}
	for name, data := range f {
		errs = append(errs, os.WriteFile(filepath.Join(dir, name), data, 0o644))
	}
	return errors.Join(errs...)
}
