package preflight

import (
	"fmt"
	"slices"
	"strings"

	kubevirtv1 "kubevirt.io/api/core/v1"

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

func (f *Facts) checkUnadopted() Report {
	names := vmpolicy.Unadopted(f.plane, f.vms)
	if len(names) == 0 {
		return Report{Passed.Because("No unmanaged control plane has this name.")}
	}
	return Report{Failed.Because("An unmanaged control plane has this name, so the controller creates nothing. Its VMs: %s.", joinTruncated(names)).
		WithFix(fmt.Sprintf("use another name, or run: kubevirt-redfish adopt -n %s %s %s", f.plane.Namespace, f.plane.Name, strings.Join(names, " ")))}
}

// mayHoldData also counts a VM that has ever started, which is when KubeVirt sets its observed generation: a recreated
// control plane has lost its status.
func (f *Facts) mayHoldData(vm *kubevirtv1.VirtualMachine) bool {
	return vm.Status.ObservedGeneration > 0 ||
		slices.ContainsFunc(f.plane.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.Name == vm.Name && m.Installed })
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
