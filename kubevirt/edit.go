package kubevirt

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/recorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
)

// reportUndoneEdits sees every patch of a VM, so that no rule and no request overwrites another writer's change in silence.
func (b *Backend) reportUndoneEdits(m *model.Machine, patched *model.VM) {
	for _, edit := range m.UndoneEdits(patched) {
		message := render.UndoneEdit(edit)
		b.Logger.Warn("undid an edit of the VM", "system", m.EnhancedID(), "namespace", m.Namespace, "reason", message)
		b.recorder.Record(recorder.Event{
			Namespace: m.Namespace, Name: m.Name, UID: m.VM.UID, At: b.Now(), Reason: "RedfishEditUndone", Message: message, IsWarning: true,
		})
	}
}
