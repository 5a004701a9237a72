package doctor

import (
	"context"
	"maps"
	"slices"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// checkBareNames lists the VM names that cannot serve as a system ID for a user who sees several namespaces.
func (in *installation) checkBareNames(ctx context.Context) (r report) {
	chassis := in.config.AuthChassis()
	if len(chassis) == 0 || in.config.SystemIDConvention != config.Legacy {
		return nil
	}
	var vms kubevirtv1.VirtualMachineList
	if err := in.client.List(ctx, &vms); err != nil {
		return in.notChecked(err)
	}
	byName := map[string][]*kubevirtv1.VirtualMachine{}
	for i := range vms.Items {
		vm := &vms.Items[i]
		if slices.ContainsFunc(chassis, func(c auth.Chassis) bool { return c.Selects(vm.Namespace, vm.Name, vm.Labels) }) {
			byName[vm.Name] = append(byName[vm.Name], vm)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		r = append(r, checkBareName(byName[name])...)
	}
	return orPassed(r, "No two VMs of the chassis have or had the same name.")
}

// checkBareName takes the exposed VMs of one name.
func checkBareName(vms []*kubevirtv1.VirtualMachine) report {
	var ids []string
	for _, vm := range vms {
		ids = append(ids, bmc.SystemID(vm.Namespace, vm.Name))
	}
	slices.Sort(ids)
	vm := vms[0]
	switch {
	case len(vms) > 1:
		return report{warning.Because("The name %s belongs to several VMs: %s.", vm.Name, text.Join(ids, ", ", 6)).
			WithFix("give these IDs to the clients whose user sees several namespaces")}
	case record.ParseNamesakes(vm.Annotations[record.NamesakesAnnotation], string(vm.UID)).Older > 0:
		return report{warning.Because("The name %s has belonged to another VM, so it does not mean %s to a user who sees several namespaces.", vm.Name, ids[0]).
			WithFix("once no client means the other VM, run: kubectl annotate vm " + vm.Name + " -n " + vm.Namespace + " " + record.NamesakesAnnotation + "-")}
	default:
		return nil
	}
}
