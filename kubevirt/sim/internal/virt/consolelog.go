package virt

import (
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest/console"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// consoleLogSidecars returns the container that logs a VMI's serial console, unless the VMI or else the KubeVirt object
// turns that off (pkg/virt-controller/services/serialconsolelog.go).
func (v *Virt) consoleLogSidecars(vmi *vmiObject) []corev1.Container {
	byDefault := !slices.ContainsFunc(v.Store.List(resource.KubeVirts).Objects, func(o *store.Object) bool {
		var kv kubevirtv1.KubeVirt
		if o.Into(&kv) != nil {
			return false
		}
		options := kv.Spec.Configuration.VirtualMachineOptions
		return options != nil && options.DisableSerialConsoleLog != nil
	})
	devices := &vmi.Spec.Domain.Devices
	if !ptr.Deref(devices.AutoattachSerialConsole, true) || !ptr.Deref(devices.LogSerialConsole, byDefault) {
		return nil
	}
	return []corev1.Container{{Name: console.LogContainer, Image: "virt-launcher", RestartPolicy: new(corev1.ContainerRestartPolicyAlways)}}
}

// ConsoleLog returns the log of a launcher pod's container, or the API server's error. Other containers have no log here.
func (v *Virt) ConsoleLog(key store.Key, container string) (*console.Log, error) {
	pod, _, err := load[corev1.Pod](v.Store, resource.Pods, key)
	switch {
	case err != nil:
		return nil, err
	case pod == nil:
		return nil, apierrors.NewNotFound(resource.Pods.GroupResource(), key.Name)
	case !slices.ContainsFunc(pod.Spec.InitContainers, func(c corev1.Container) bool { return c.Name == container }):
		return nil, apierrors.NewBadRequest(fmt.Sprintf("container %s is not valid for pod %s", container, key.Name))
	case v.isNodeDown(pod.Spec.NodeName):
		return nil, apierrors.NewInternalError(errors.New("the kubelet does not respond"))
	}
	v.domains.mu.Lock()
	defer v.domains.mu.Unlock()
	dom := v.domains.byUID[types.UID(pod.Labels[kubevirtv1.CreatedByLabel])]
	if dom == nil {
		return nil, apierrors.NewBadRequest(fmt.Sprintf("container %q in pod %q is not available", container, key.Name))
	}
	return &dom.log, nil
}
