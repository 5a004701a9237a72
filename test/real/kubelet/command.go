//go:build linux

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path"
	"slices"
	"strings"
	"syscall"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

const (
	productImage = "kubevirt-redfish"
	defaultUser  = int64(65532)
)

// command runs the container. All images share one root file system, and the last element of an image's name is its entry point.
// The product's image also has /app, as in the Containerfile.
func (c *container) command(ctx context.Context) *exec.Cmd {
	p := c.pod
	if p.isHandler() {
		return exec.CommandContext(ctx, "run-virt-handler", p.node.name(), p.ip, p.node.handlerPort)
	}
	security := ptr.Deref(c.spec.SecurityContext, corev1.SecurityContext{})
	user := *cmp.Or(security.RunAsUser, p.Spec.SecurityContext.RunAsUser, new(defaultUser))
	hostname := fmt.Sprintf("%.63s", cmp.Or(p.Spec.Hostname, p.Name))
	args := []string{c.dir(), "/run/netns/" + string(p.UID), strings.TrimRight(hostname, "-."), fmt.Sprint(user), mountMode(ptr.Deref(security.ReadOnlyRootFilesystem, false))}

	entryPoint, _, _ := strings.Cut(path.Base(c.spec.Image), ":")
	if entryPoint == productImage {
		entryPoint, args = "/app/"+productImage, append(args, "/state/product", "/app", "rw")
	}
	program := c.spec.Command
	if len(program) == 0 {
		program = []string{entryPoint}
	}
	cmd := exec.CommandContext(ctx, "run-container", slices.Concat(args, c.mounts(), []string{"--"}, program, c.spec.Args)...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNS | syscall.CLONE_NEWPID | syscall.CLONE_NEWUTS | syscall.CLONE_NEWIPC}
	return cmd
}

// mounts lists source, target and mode of each volume mount, parents first.
func (c *container) mounts() []string {
	var mounts [][]string
	for _, m := range c.spec.VolumeMounts {
		target := strings.Replace(path.Join("/", m.MountPath), "/var/run", "/run", 1) // an absolute link, which would lead out of the container
		mounts = append(mounts, []string{path.Join(c.pod.volumes[m.Name], m.SubPath), target, mountMode(m.ReadOnly)})
	}
	slices.SortFunc(mounts, func(a, b []string) int { return cmp.Compare(a[1], b[1]) })
	return slices.Concat(mounts...)
}

func mountMode(readOnly bool) string {
	if readOnly {
		return "ro"
	}
	return "rw"
}

func (c *container) environment(ctx context.Context) ([]string, error) {
	p := c.pod
	env := []string{"PATH=/usr/sbin:/usr/bin", "HOSTNAME=" + cmp.Or(p.Spec.Hostname, p.Name), "KUBERNETES_SERVICE_HOST=10.96.0.1", "KUBERNETES_SERVICE_PORT=443"}
	for _, from := range c.spec.EnvFrom {
		if from.ConfigMapRef == nil {
			return nil, errors.New("the lab supports envFrom only with ConfigMaps")
		}
		configMap, err := p.node.api.ConfigMaps(p.Namespace).Get(ctx, from.ConfigMapRef.Name, metav1.GetOptions{})
		if err := unlessOptional(err, from.ConfigMapRef.Optional); err != nil {
			return nil, err
		}
		for name, value := range configMap.Data {
			env = append(env, from.Prefix+name+"="+value)
		}
	}
	for _, e := range c.spec.Env {
		switch from := e.ValueFrom; {
		case from == nil:
		case from.FieldRef != nil:
			e.Value = p.field(from.FieldRef.FieldPath)
		case from.SecretKeyRef != nil:
			secret, err := p.node.api.Secrets(p.Namespace).Get(ctx, from.SecretKeyRef.Name, metav1.GetOptions{})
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
func (p *pod) field(fieldPath string) string {
	name, key, _ := strings.Cut(strings.TrimSuffix(fieldPath, "']"), "['")
	return map[string]string{
		"metadata.name": p.Name, "metadata.namespace": p.Namespace, "metadata.uid": string(p.UID),
		"metadata.labels": p.Labels[key], "metadata.annotations": p.Annotations[key],
		"spec.nodeName": p.Spec.NodeName, "spec.serviceAccountName": p.Spec.ServiceAccountName,
		"status.podIP": p.ip, "status.hostIP": p.node.ip(),
	}[name]
}
