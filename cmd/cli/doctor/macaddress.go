package doctor

import (
	"context"
	"maps"
	"slices"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// checkMACs finds a pool of workers that was copied to another namespace. It only warns, because the VMs may be on
// separate networks. It leaves the addresses alone that no VM of a chassis has.
func (in *installation) checkMACs(ctx context.Context) (r report) {
	chassis := in.config.AuthChassis()
	if len(chassis) == 0 {
		return nil
	}
	var vms kubevirtv1.VirtualMachineList
	if err := in.client.List(ctx, &vms); err != nil {
		return in.notChecked(err)
	}
	isExposed := map[string]bool{}
	for i := range vms.Items {
		vm := &vms.Items[i]
		isExposed[vm.Namespace+"/"+vm.Name] = slices.ContainsFunc(chassis, func(c auth.Chassis) bool { return c.Selects(vm.Namespace, vm.Name, vm.Labels) })
	}
	shared := vmpolicy.SharedMACs(vms.Items)
	for _, mac := range slices.Sorted(maps.Keys(shared)) {
		users := slices.Sorted(slices.Values(shared[mac]))
		if slices.ContainsFunc(users, func(vm string) bool { return isExposed[vm] }) {
			r = append(r, warning.Because("MAC address %s belongs to several interfaces: %s.", mac, text.Join(users, ", ", 6)).
				WithFix("unless they are on separate networks, give each its own macAddress"))
		}
	}
	return orPassed(r, "No VM of a chassis shares a MAC address.")
}
