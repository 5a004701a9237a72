// Package podspec resolves a pod's environment variables, volume contents and probes, as the kubelet does. Both labs
// use it to run the product's containers.
package podspec

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/utils/ptr"
)

// Resolver reads the objects that a pod refers to.
type Resolver struct {
	API           typedcorev1.CoreV1Interface
	Pod           *corev1.Pod
	PodIP, HostIP string
}

// Environment returns the variables of a container as NAME=VALUE.
func (r Resolver) Environment(ctx context.Context, c *corev1.Container) ([]string, error) {
	var env []string
	for _, from := range c.EnvFrom {
		if from.ConfigMapRef == nil {
			return nil, errors.New("the lab supports envFrom only with ConfigMaps")
		}
		configMap, err := r.API.ConfigMaps(r.Pod.Namespace).Get(ctx, from.ConfigMapRef.Name, metav1.GetOptions{})
		if err := unlessOptional(err, from.ConfigMapRef.Optional); err != nil {
			return nil, err
		}
		for name, value := range configMap.Data {
			env = append(env, from.Prefix+name+"="+value)
		}
	}
	for _, e := range c.Env {
		switch from := e.ValueFrom; {
		case from == nil:
		case from.FieldRef != nil:
			e.Value = r.field(from.FieldRef.FieldPath)
		case from.SecretKeyRef != nil:
			secret, err := r.API.Secrets(r.Pod.Namespace).Get(ctx, from.SecretKeyRef.Name, metav1.GetOptions{})
			if err := unlessOptional(err, from.SecretKeyRef.Optional); err != nil {
				return nil, err
			}
			e.Value = string(secret.Data[from.SecretKeyRef.Key])
		default:
			return nil, fmt.Errorf("variable %s: the lab does not support its source", e.Name)
		}
		env = append(env, e.Name+"="+e.Value)
	}
	return env, nil
}

// field is a value of the downward API.
func (r Resolver) field(fieldPath string) string {
	p := r.Pod
	name, key, _ := strings.Cut(strings.TrimSuffix(fieldPath, "']"), "['")
	return map[string]string{
		"metadata.name": p.Name, "metadata.namespace": p.Namespace, "metadata.uid": string(p.UID),
		"metadata.labels": p.Labels[key], "metadata.annotations": p.Annotations[key],
		"spec.nodeName": p.Spec.NodeName, "spec.serviceAccountName": p.Spec.ServiceAccountName,
		"status.podIP": r.PodIP, "status.hostIP": r.HostIP,
	}[name]
}

// Files are the contents of a volume, by name.
type Files map[string][]byte

// Write creates dir with the files. Any user can read them and add others.
func (f Files) Write(dir string) error {
	errs := []error{os.MkdirAll(dir, 0o755), os.Chmod(dir, 0o777)}
	for name, data := range f {
		errs = append(errs, os.WriteFile(filepath.Join(dir, name), data, 0o644))
	}
	return errors.Join(errs...)
}

// VolumeFiles takes every projected volume for the service account's, and kinds other than Secret and ConfigMap for an
// emptyDir. It fails while an object that the volume needs is missing.
func (r Resolver) VolumeFiles(ctx context.Context, v *corev1.Volume) (Files, error) {
	switch {
	case v.Secret != nil:
		secret, err := r.API.Secrets(r.Pod.Namespace).Get(ctx, v.Secret.SecretName, metav1.GetOptions{})
		if err != nil {
			return nil, unlessOptional(err, v.Secret.Optional)
		}
		return selectItems(secret.Data, v.Secret.Items)
	case v.ConfigMap != nil:
		configMap, err := r.API.ConfigMaps(r.Pod.Namespace).Get(ctx, v.ConfigMap.Name, metav1.GetOptions{})
		if err != nil {
			return nil, unlessOptional(err, v.ConfigMap.Optional)
		}
		return selectItems(configMap.Data, v.ConfigMap.Items)
	case v.Projected != nil:
		return r.ServiceAccountFiles(ctx)
	}
	return nil, nil
}

func unlessOptional(err error, optional *bool) error {
	if apierrors.IsNotFound(err) && ptr.Deref(optional, false) {
		return nil
	}
	return err
}

// selectItems fails on empty items too: CDI fills its Secrets after it has created them, and the labs never refresh a volume.
func selectItems[T string | []byte](data map[string]T, items []corev1.KeyToPath) (Files, error) {
	selected := Files{}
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

// ServiceAccountFiles returns the namespace, the cluster's CA and a token that is valid as long as the pod exists.
func (r Resolver) ServiceAccountFiles(ctx context.Context) (Files, error) {
	p := r.Pod
	ca, err := r.API.ConfigMaps(p.Namespace).Get(ctx, "kube-root-ca.crt", metav1.GetOptions{})
	if err != nil {
		return nil, err
	}
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{
		ExpirationSeconds: new(int64(365 * 24 * 3600)),
		BoundObjectRef:    &authenticationv1.BoundObjectReference{APIVersion: "v1", Kind: "Pod", Name: p.Name, UID: p.UID},
	}}
	token, err := r.API.ServiceAccounts(p.Namespace).CreateToken(ctx, p.Spec.ServiceAccountName, request, metav1.CreateOptions{})
	if err != nil {
		return nil, err
	}
	return Files{"token": []byte(token.Status.Token), "namespace": []byte(p.Namespace), "ca.crt": []byte(ca.Data["ca.crt"])}, nil
}
