package plan

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// needsLoginOwner reports whether the VM's [record.LoginOwner] is missing or outdated. No request has asked for that
// record, so VMs that are not exposed are left alone.
func needsLoginOwner(m *model.Machine) bool {
	login := m.Login()
	isOurs := len(m.Chassis) > 0 && m.VM.Deleted.IsZero()
	return isOurs && login.NextOwner() != login.Owner
}

// loginOwnerStep records for which VM a BMC Secret was named, so that a later clone does not accept its login.
func loginOwnerStep(m *model.Machine, _ Input) Step {
	if !needsLoginOwner(m) {
		return Step{}
	}
	var patch Patch
	patch.SetAnnotation(m, record.LoginOwnerAnnotation, m.Login().NextOwner())
	return Step{Calls: patchCalls(patch)}
}
