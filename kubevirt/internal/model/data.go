package model

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Claim is what the cache knows about the origin of a PVC. The zero value is one that does not exist.
type Claim struct {
	Created time.Time
	// Restored is true if something has filled the PVC with existing data.
	Restored bool
}

// Precedes reports whether the VM was created around the claim, which then may hold anything.
func (c Claim) Precedes(vm *VM) bool {
	return !c.Created.IsZero() && c.Created.Unix() < vm.Created.Unix()
}

// Claims looks up a PVC. It is nil if the service may not read them.
type Claims func(Key) Claim

// MayHoldData reports whether an installer might overwrite something. It is false only with evidence: the controller's
// for a VM that it manages, and else that of the VM and its PVCs.
func (m *Machine) MayHoldData(claims Claims, now time.Time) bool {
	if m.IsManagedMember() {
		return m.UnusedDisks(now) == nil
	}
	if claims == nil || m.IsRestoring() || m.HasStarted() && !m.HasBootedNothing() {
		return true
	}
	template := &m.VM.Template
	return slices.ContainsFunc(template.Disks, func(d Disk) bool {
		return template.IsPersistentDisk(&d) && !m.wasCreatedBlank(&d, claims(m.Sibling(d.PVC)))
	})
}

// IsManagedMember reports whether the controller has created or reported on the VM, or on the one that it was copied from.
func (m *Machine) IsManagedMember() bool {
	return m.VM.Labels[markers.ManagedBy] == markers.Product || m.VM.OptionalFields().Member != nil
}

func (m *Machine) wasCreatedBlank(d *Disk, claim Claim) bool {
	if claim.Created.IsZero() {
		return d.content == contentBlank // KubeVirt is about to create it
	}
	return d.content != contentImage && !claim.Restored && !claim.Precedes(m.VM)
}

// HasBootedNothing reports whether the VM's only start since its disks were blank has ended in the firmware. A later VMI
// changes the observed generation, because the end of the override has changed the template.
func (m *Machine) HasBootedNothing() bool {
	installation := record.ParseInstallation(m.VM.Annotations.InstallerBoot)
	isLastVMI := installation.BlankAt == m.VM.ObservedGeneration && (m.VMI == nil || installation.Describes(m.VMI.UID))
	return installation.BlankAt > 0 && installation.BelongsTo(m.VM.UID) && isLastVMI
}

// IsEphemeral reports whether what the guest writes to the disk is lost with the VMI.
func (d *Disk) IsEphemeral() bool {
	return !d.CDROM && slices.Contains([]string{"emptyDisk", "containerDisk", "ephemeral"}, d.VolumeKind)
}

// IsPersistentDisk reports whether one of the spec's disks keeps what the guest writes to it.
func (h *Hardware) IsPersistentDisk(d *Disk) bool {
	hasStorage := d.PVC != "" || d.VolumeKind == "hostDisk"
	return hasStorage && !d.CDROM && !d.IsEphemeral() && !h.isMediaDrive(d.Name)
}

// DeletedClaim returns a PVC of the guest's disks that is being deleted, and that only the VMI keeps. It returns "" if none
// is known. The controller's report stands in if the service may not read PVCs.
func (m *Machine) DeletedClaim() string {
	if m.TerminatingClaim != nil {
		return *m.TerminatingClaim
	}
	if r := m.currentReport(); r != nil && m.IsActive() {
		return r.DeletedClaim
	}
	return ""
}

// LostDisk returns the controller's description of a disk that the member has lost, or "".
func (m *Machine) LostDisk() string {
	if r := m.currentReport(); r != nil {
		return r.LostDisk
	}
	return ""
}

// FindGuestClaim returns a copy of the name of the first matching PVC among the disks of the active VMI, or nil.
func (m *Machine) FindGuestClaim(match func(Key) bool) *string {
	if !m.IsActive() {
		return nil
	}
	h := &m.VMI.Hardware
	for i := range h.Disks {
		if d := &h.Disks[i]; d.PVC != "" && h.IsPersistentDisk(d) && match(m.Sibling(d.PVC)) {
			return new(d.PVC)
		}
	}
	return nil
}
