package vcp

import (
	"context"
	"fmt"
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
	// addsNetworkDevice is true if a new network consumes a resource of the node.
	addsNetworkDevice bool
}

// newRestart takes the VM with the template that the member gets.
func newRestart(m *quorum.Member, vm *kubevirtv1.VirtualMachine, kubeVirt *kubevirtv1.KubeVirt) restart {
	r := restart{present: presentLauncher(m, kubeVirt, nil).Pod(), next: capacity.LauncherOfVM(vm, kubeVirt).Pod(), isStopped: isStopped(m)}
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

func presentLauncher(m *quorum.Member, kubeVirt *kubevirtv1.KubeVirt, quotas []corev1.ResourceQuota) capacity.Launcher {
	launcher := capacity.LauncherOfVM(m.VM, kubeVirt)
	launcher.Quotas = quotas
	if m.VMIUID != "" {
		return launcher.OfVMI(m.VMI)
	}
	return launcher
}

// restartOf reads the NetworkAttachmentDefinitions only if the networks change.
func (s planner) restartOf(ctx context.Context, m *quorum.Member, kubeVirt *kubevirtv1.KubeVirt) (restart, error) {
	r := newRestart(m, s.desired[m.Name], kubeVirt)
	before, after := presentSpec(m).Networks, s.desired[m.Name].Spec.Template.Spec.Networks
	if reflect.DeepEqual(before, after) {
		return r, nil
	}
	old, err := s.networkDevices(ctx, before)
	if err != nil {
		return r, err
	}
	next, err := s.networkDevices(ctx, after)
	r.present.Requests, r.next.Requests = r.present.Requests.Plus(1, old), r.next.Requests.Plus(1, next)
	r.addsNetworkDevice = next.Shortfalls(old) != nil
	return r, err
}

func (s planner) networkDevices(ctx context.Context, networks []kubevirtv1.Network) (capacity.Amounts, error) {
	devices := capacity.Amounts{}
	for _, network := range networks {
		if network.Multus == nil {
			continue
		}
		a, err := hosting.ReadAttachment(ctx, s.Live, s.Namespace, network.Multus.NetworkName)
		isUnknown := apierrors.IsNotFound(err) || apierrors.IsForbidden(err) || meta.IsNoMatchError(err)
		if err != nil && !isUnknown {
			return nil, fmt.Errorf("failed to get NetworkAttachmentDefinition %s: %w", a.Key, err)
		}
		if a.Device != "" {
			devices[a.Device]++
		}
	}
	return devices, nil
}

func (r restart) podIn(cluster *capacity.Cluster) *capacity.Pod {
	return cluster.Correct(r.next, r.present)
}
