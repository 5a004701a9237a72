package snippets

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/members"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// listWorkers returns the matching VMs by name. It omits those of any control plane, which often share the label that
// exposes a VM and must not be installed as workers.
func (p *ControlPlane) listWorkers(ctx context.Context, c client.Reader, selector labels.Selector) ([]kubevirtv1.VirtualMachine, error) {
	if selector == nil {
		return nil, nil
	}
	var list kubevirtv1.VirtualMachineList
	if err := c.List(ctx, &list, client.InNamespace(p.Namespace), client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return nil, fmt.Errorf("namespace %s: %w", p.Namespace, err)
	}
	memberNames := members.Names(p.VirtualizedControlPlane)
	vms := slices.DeleteFunc(list.Items, func(vm kubevirtv1.VirtualMachine) bool {
		return vm.Labels[markers.Cluster] != "" || slices.Contains(memberNames, vm.Name)
	})
	if len(vms) == 0 {
		return nil, fmt.Errorf("no worker VM in namespace %s matches %s; VMs with the label %s are control plane members", p.Namespace, selector, markers.Cluster)
	}
	slices.SortFunc(vms, func(a, b kubevirtv1.VirtualMachine) int { return cmp.Compare(a.Name, b.Name) })
	return vms, nil
}

// borrowAddresses gives workers that were selected alone the static addresses of a control plane in their namespace. It
// prefers one that lists a worker. Without any, or if they cannot be listed, the workers use DHCP.
func (p *ControlPlane) borrowAddresses(ctx context.Context, c client.Reader, workers []kubevirtv1.VirtualMachine) {
	var planes v1alpha1.VirtualizedControlPlaneList
	if c.List(ctx, &planes, client.InNamespace(p.Namespace)) != nil { // the controller and its CRD are optional
		return
	}
	isWorker := func(h v1alpha1.HostAddresses) bool {
		return slices.ContainsFunc(workers, func(vm kubevirtv1.VirtualMachine) bool { return vm.Name == h.Name })
	}
	for i := range planes.Items {
		cluster := planes.Items[i].Spec.Cluster
		if cluster.StaticAddresses == nil {
			continue
		}
		if p.Spec.Cluster.StaticAddresses == nil || slices.ContainsFunc(cluster.StaticAddresses.Hosts, isWorker) {
			p.Spec.Cluster = v1alpha1.Cluster{
				MachineNetworks: cluster.MachineNetworks, WorkerNetworks: cluster.WorkerNetworks, StaticAddresses: cluster.StaticAddresses,
			}
		}
	}
}

// addWorkers leaves the BMC address and credentials empty if they are unknown, because not every snippet needs them.
func (p *ControlPlane) addWorkers(s Selection, vms []kubevirtv1.VirtualMachine) {
	service := cmp.Or(s.BMC, p.service())
	for i := range vms {
		vm := &vms[i]
		if !s.Includes(vm.Name) {
			continue
		}
		m := &machine{Member: &members.Member{VM: vm}, Login: s.Login}
		m.Name = vm.Name
		named := record.LoginOf(vm.Namespace, vm.Name, vm.Annotations)
		if m.loginErr = named.Check(); m.loginErr == nil {
			m.BMCSecretName = named.Secret
		}
		if service != "" {
			m.Address = bmc.AddressOf(service, vm.Namespace, vm.Name)
			m.BMCAddress = m.Address.String()
		}
		p.Workers = append(p.Workers, m)
	}
}

// service returns the members' BMC server, or "".
func (p *ControlPlane) service() bmc.Service {
	for _, status := range p.Status.Members {
		if address, err := bmc.ParseAddress(status.BMCAddress); err == nil {
			return address.Service
		}
	}
	return ""
}
