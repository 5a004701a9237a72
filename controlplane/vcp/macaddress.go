package vcp

import (
	"context"
	"slices"

	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// checkMACs looks for duplicates only among members in the same namespace, so that another tenant cannot block
// creation. Preflight checks all other VMs.
func (s machines) checkMACs(ctx context.Context, want *kubevirtv1.VirtualMachine) error {
	var all kubevirtv1.VirtualMachineList
	err := s.Client.List(ctx, &all, client.InNamespace(want.Namespace), hosting.SharingMACs(want), client.UnsafeDisableDeepCopy)
	users := map[string][]string{}
	for i := range all.Items {
		for _, mac := range vmpolicy.MACAddresses(&all.Items[i]) {
			users[mac] = append(users[mac], all.Items[i].Name)
		}
	}
	for _, mac := range vmpolicy.MACAddresses(want) {
		if len(users[mac]) > 0 && !slices.Contains(users[mac], want.Name) {
			return managed.Fail(v1alpha1.ReasonMACAddressTaken, slices.Min(users[mac])+" already uses MAC address "+mac)
		}
	}
	return err
}
