package preflight

import (
	"fmt"
	"slices"
	"strings"
	"time"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// existingVM returns the VM of a member, or nil.
func (f *Facts) existingVM(name string) *kubevirtv1.VirtualMachine {
	if i := slices.IndexFunc(f.vms, func(vm kubevirtv1.VirtualMachine) bool { return vm.Name == name }); i >= 0 {
		return &f.vms[i]
	}
	return nil
}

func (f *Facts) checkMembers() Report {
	names := vmpolicy.Unadopted(f.plane, f.vms)
	if len(names) == 0 {
		r := append(f.reportUnread(kindBudgets), f.checkNames()...)
		return r.orPassed("No VM, disk or PodDisruptionBudget is in the way of the members.")
	}
	return Report{Failed.Because("An unmanaged control plane has this name, so the controller creates nothing. Its VMs: %s.", joinTruncated(names)).
		WithFix(fmt.Sprintf("use another name, or run: kubevirt-redfish adopt -n %s %s %s", f.plane.Namespace, f.plane.Name, strings.Join(names, " ")))}
}

// mayHoldData is also true if the claims could not be read.
func (f *Facts) mayHoldData(vm *kubevirtv1.VirtualMachine) bool {
	o := &member.Objects{Name: vm.Name, Plane: f.plane, VM: vm}
	if f.unread[kindPVCs] == "" {
		o = f.namespace.withClaims(o)
	}
	return member.Assess(o, time.Time{}).Data != v1alpha1.DataBlank // no disk becomes blank with time
}

// checkIdentity names the changes that can cut an installed member off from its cluster or its data.
func (f *Facts) checkIdentity() (r Report) {
	for _, want := range f.members {
		have := f.existingVM(want.Name)
		if have == nil || vmpolicy.Revision(have) == vmpolicy.Revision(want) || !f.mayHoldData(have) {
			continue
		}
		if changes := vmpolicy.IdentityChanges(want, have); len(changes) > 0 {
			r = append(r, Failed.Because("This spec changes %s, which may be installed: %s.", want.Name, joinTruncated(changes)).
				WithFix("undo the change or, if you mean it, apply it and confirm it as the Progressing condition describes"))
		}
	}
	return r.orPassed("No installed member changes its identity or disks.")
}
