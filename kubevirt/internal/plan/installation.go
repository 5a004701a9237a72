package plan

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// WithInstallation adds to the patch what brings the stored [record.Installation] up to date, or removes it. A cached
// VMI can lag behind the record, so send only a patch that was planned on a live read.
func WithInstallation(m *model.Machine, patch Patch) Patch {
	if !m.IsOverrideConsumed() { // otherwise Template is about to write the record
		patch.storeInstallation(m)
	}
	return patch
}

// storeInstallation leaves an equal record as it is, including any fields that only a later release knows.
func (p *Patch) storeInstallation(m *model.Machine) {
	value := model.InstallerBootValue(m.InstallerBoot())
	stored := record.ParseInstallation(m.VM.Annotations.InstallerBoot)
	switch {
	case m.IsInstallerBootOver():
		p.SetAnnotation(m, record.InstallationAnnotation, "")
	case value != model.InstallerBootValue(stored):
		p.SetAnnotation(m, record.InstallationAnnotation, value)
	}
}
