package vcp

import (
	"context"
	"fmt"
	"maps"
	"reflect"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// restart has the estimates of a member's pods before and after its next start.
type restart struct {
	present, next *capacity.Pod
	// isStopped is true if the member has no VMI. present is then the pod that it would get without a change.
	isStopped bool
}

// newRestart takes the VM with the template that the member gets.
func newRestart(m *quorum.Member, vm *kubevirtv1.VirtualMachine, config *kubevirtv1.KubeVirtConfiguration) restart {
	r := restart{present: presentLauncher(m, config, nil).Pod(), next: capacity.LauncherOfVM(vm, config).Pod(), isStopped: isStopped(m)}
	r.next.Claims = capacity.NextClaims(m.VM, m.VMI)
	return r
}

// isStopped reports whether an installed member has a VM, but no active VMI.
func isStopped(m *quorum.Member) bool {
	return m.Installed && m.VMIUID == "" && member.TemplateOf(m.VM) != nil
}

func presentSpec(m *quorum.Member) *kubevirtv1.VirtualMachineInstanceSpec {
	if m.VMIUID != "" {
		return &m.VMI.Spec
	}
	return &m.VM.Spec.Template.Spec
}

func presentLauncher(m *quorum.Member, config *kubevirtv1.KubeVirtConfiguration, quotas []corev1.ResourceQuota) capacity.Launcher {
	launcher := capacity.LauncherOfVM(m.VM, config).WithSpec(presentSpec(m))
	launcher.Quotas = quotas
	return launcher
}

// restartOf reads the NetworkAttachmentDefinitions only if the networks change.
func (s *scope) restartOf(ctx context.Context, m *quorum.Member, config *kubevirtv1.KubeVirtConfiguration) (restart, error) {
	r := newRestart(m, s.desired[m.Name], config)
	before, after := presentSpec(m).Networks, s.desired[m.Name].Spec.Template.Spec.Networks
	if reflect.DeepEqual(before, after) {
		return r, nil
	}
	if err := s.addNetworkDevices(ctx, r.present, before); err != nil {
		return r, err
	}
	return r, s.addNetworkDevices(ctx, r.next, after)
}

func (s *scope) addNetworkDevices(ctx context.Context, pod *capacity.Pod, networks []kubevirtv1.Network) error {
	for _, network := range networks {
		if network.Multus == nil {
			continue
		}
		a, err := hosting.ReadAttachment(ctx, s.Live, s.Namespace, network.Multus.NetworkName)
		isUnknown := apierrors.IsNotFound(err) || apierrors.IsForbidden(err) || meta.IsNoMatchError(err)
		if err != nil && !isUnknown {
			return fmt.Errorf("failed to get NetworkAttachmentDefinition %s: %w", a.Key, err)
		}
		if a.Device != "" {
			pod.Requests[a.Device]++
		}
	}
	return nil
}

// podIn adds to the estimate what the member's real pod requests beyond its own, as for sidecars and devices.
func (r restart) podIn(cluster *capacity.Cluster) *capacity.Pod {
	pod, actual := *r.next, cluster.PodOf(r.next.Member)
	if actual == nil {
		return &pod
	}
	beyond := actual.Requests.Plus(-1, r.present.Requests)
	maps.DeleteFunc(beyond, func(_ corev1.ResourceName, amount int64) bool { return amount <= 0 })
	pod.Requests = pod.Requests.Plus(1, beyond)
	return &pod
}
