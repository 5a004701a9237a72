//go:build linux

package main

import (
	"cmp"
	"context"
	"fmt"
	"os/exec"
	"path"
	"slices"
	"strings"
	"syscall"

	corev1 "k8s.io/api/core/v1"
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

// mounts lists source, target and mode of each volume mount and device, parents first.
func (c *container) mounts() []string {
	var mounts [][]string
	for _, m := range c.spec.VolumeMounts {
		target := strings.Replace(path.Join("/", m.MountPath), "/var/run", "/run", 1) // one name for both, so that they sort together
		mounts = append(mounts, []string{path.Join(c.pod.volumes[m.Name], m.SubPath), target, mountMode(m.ReadOnly)})
	}
	for _, d := range c.spec.VolumeDevices {
		mounts = append(mounts, []string{c.pod.volumes[d.Name], d.DevicePath, "device"})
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
	declared, err := p.resolver().Environment(ctx, &c.spec)
	return append(env, declared...), err
}
