package plan

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

func hasUnrecordedNamesake(m *model.Machine) bool {
	if m.OlderNamesakes == 0 || !m.VM.Deleted.IsZero() {
		return false
	}
	recorded := m.RecordedNamesakes()
	return recorded.Version <= record.NamesakesVersion && m.OlderNamesakes > recorded.Older
}

// namesakeStep records that older VMs have the VM's name, so that it does not get their bare ID when they are deleted.
func namesakeStep(m *model.Machine, _ Input) Step {
	if !hasUnrecordedNamesake(m) {
		return Step{}
	}
	var patch Patch
	patch.SetAnnotation(m, record.NamesakesAnnotation, record.Encode(record.Namesakes{Version: record.NamesakesVersion, VM: m.VM.UID, Older: m.OlderNamesakes}))
	return Step{Calls: patchCalls(patch)}
}
