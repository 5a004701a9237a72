package plan

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// installationPatch leaves the record to [Template] while the override is still to be ended.
func installationPatch(m *model.Machine) (patch Patch) {
	if !m.IsOverrideConsumed() {
		patch.storeInstallation(m)
		patch.storeCD(m) // the record, or this replica's memory, may be the only evidence of the end
	}
	return patch
}

// storeInstallation brings the stored [record.Installation] up to date, or removes it. It leaves an equal record as it
// is, including any fields that only a later release knows.
func (p *Patch) storeInstallation(m *model.Machine) {
	value := m.InstallerBoot().String()
	stored := record.ParseInstallation(m.VM.Annotations.InstallerBoot)
	switch {
	case m.IsInstallerBootOver():
		p.SetAnnotation(m, record.InstallationAnnotation, "")
	case value != stored.String():
		p.SetAnnotation(m, record.InstallationAnnotation, value)
	}
}

// storeCD records in the medium that its installation has begun or ended.
func (p *Patch) storeCD(m *model.Machine) {
	if m.IsCDOutdated() {
		p.SetAnnotation(m, markers.MediaCd, m.CurrentCD().String())
	}
}
