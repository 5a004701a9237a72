package model

import (
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// ImageAccess compares the access mode that the volume of a new image would get with that of the VM's disks. Live migration
// needs ReadWriteMany for all of them.
type ImageAccess uint8

const (
	// ImageAccessLikeDisks also stands for a VM whose own PVCs are not all ReadWriteMany.
	ImageAccessLikeDisks ImageAccess = iota
	ImageAccessNarrower
	// ImageAccessUnknown means that a StorageProfile decides, and the service does not know how.
	ImageAccessUnknown
)

// migrationObstacle returns the condition in which KubeVirt says why the guest cannot migrate, or nil.
func (m *Machine) migrationObstacle() *Condition {
	if !m.IsActive() || m.IsStopping() {
		return nil
	}
	if c := m.VMI.Conditions.Find("LiveMigratable"); c.HasStatus("False") {
		return c
	}
	return nil
}

// MigrationBlockedBy returns KubeVirt's condition if that names the guest's volume in the device, or else nil. The medium
// may have been ejected since.
func (m *Machine) MigrationBlockedBy(device redfish.MediaID) *Condition {
	c := m.migrationObstacle()
	if c == nil {
		return nil
	}
	if pvc := m.VMI.GuestPVC(device); pvc != "" && strings.Contains(c.Message, pvc) {
		return c
	}
	return nil
}

// MayMigrateWithoutMedia is false for a member, which is restarted instead, and if something other than an image is known
// to prevent live migration.
func (m *Machine) MayMigrateWithoutMedia() bool {
	if m.IsManagedMember() || m.WillHaveHostDevices() {
		return false
	}
	isBlockedBy := func(device redfish.MediaID) bool { return m.MigrationBlockedBy(device) != nil }
	return m.migrationObstacle() == nil || slices.ContainsFunc(MediaDevices, isBlockedBy)
}
