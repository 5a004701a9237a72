package maintenance

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	stored "github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// isCopy reports whether m was restored from a backup, or applied from an export. Both drop the status, which is all that
// shows that the original had ended. Velero's label covers backups of releases that did not record the UID.
func isCopy(m *v1alpha1.HostMaintenance) bool {
	if original := m.Annotations[markers.MaintenanceUID]; original != "" && original != string(m.UID) {
		return true
	}
	hasBegun := len(m.Status.Hosts) > 0 // an earlier release has restored and started it, and it may own a cordon
	return m.Labels[stored.VeleroRestoreLabel] != "" && m.Annotations[markers.MaintenanceUID] == "" && !hasBegun
}

// endCopy touches no node. A backup may be older than the end of the original, so that applies to any copy.
func (s *state) endCopy() decision {
	if s.Status.Phase.Ended() {
		return s.retire()
	}
	return s.record(v1alpha1.MaintenanceAborted, "this is a restored or exported copy of a HostMaintenance, so it touches no node; "+
		"create a new one to drain its nodes, and uncordon any that the original has left cordoned")
}
