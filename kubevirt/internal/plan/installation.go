package plan

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// installationPatch leaves the record to [Template] while the override is still to be ended.
func installationPatch(m *model.Machine) (patch Patch) {
	if !m.IsOverrideConsumed() {
		patch.storeInstallation(m)
		patch.storeCD(m, m.Installation().CD) // the record, or this replica's memory, may be the only evidence of the end
	}
	return patch
}

// storeInstallation brings the stored [record.Installation] up to date, or removes it. It leaves an equal record as it
// is, including any fields that only a later release knows.
func (p *Patch) storeInstallation(m *model.Machine) {
	installation := m.Installation()
	value := installation.Record.String()
	stored := record.ParseInstallation(m.VM.Annotations.InstallerBoot)
	switch {
	case isRecordObsolete(m, installation):
		p.SetAnnotation(m, record.InstallationAnnotation, "")
	case value != stored.String():
		p.SetAnnotation(m, record.InstallationAnnotation, value)
	}
}

// isRecordObsolete is true once the record's VMI has ended. The record of a member lasts longer, because the controller may
// have missed the VMI. So does the evidence that the disks are still blank.
func isRecordObsolete(m *model.Machine, installation model.Installation) bool {
	hasEnded := installation.Record.VMI != "" && installation.Target == model.NoInstaller
	isForController := m.HasMemberReport() && installation.Record.BelongsTo(m.VM.UID)
	return hasEnded && !isForController && !m.HasBootedNothing()
}

// storeCD records in the medium that its installation has begun or ended.
func (p *Patch) storeCD(m *model.Machine, cd *model.Medium) {
	if cd != m.Medium(redfish.MediaCd) {
		p.SetAnnotation(m, markers.MediaCd, cd.String())
	}
}
