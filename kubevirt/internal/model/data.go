package model

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// Claims looks up a PVC. It is nil if the service may not read them.
type Claims func(Key) record.ClaimOrigin

// DataReason says why an installer might overwrite something. It is zero only with evidence: the controller's for a VM that
// it manages, and else that of the VM and its PVCs.
func (m *Machine) DataReason(claims Claims, now time.Time) record.DataReason {
	if m.IsManagedMember() {
		if m.UnusedDisks(now) != nil {
			return record.DataReason{}
		}
		return record.MemberDataReason(m.HasStarted())
	}
	if claims == nil {
		return record.DataReason{Cause: record.DataClaimsDenied}
	}
	vm := record.PlainVM{UID: m.VM.UID, HasStarted: m.HasStarted(), HasBootedNothing: m.HasBootedNothing(), IsRestoring: m.IsRestoring()}
	template := &m.VM.Template
	for i := range template.Disks {
		if d := &template.Disks[i]; template.IsPersistentDisk(d) {
			vm.Disks = append(vm.Disks, m.originOf(d, claims))
		}
	}
	return vm.DataReason()
}

func (m *Machine) originOf(d *Disk, claims Claims) record.Disk {
	return record.Disk{Name: d.Name, HasBlankTemplate: d.content == contentBlank, Claim: claims(m.Sibling(d.PVC))}
}

// IsManagedMember reports whether the controller has created or reported on the VM, or on the one that it was copied from.
func (m *Machine) IsManagedMember() bool {
	return m.VM.Labels[markers.ManagedBy] == markers.Product || m.VM.OptionalFields().Member != nil
}

// HasBootedNothing reports whether the VM's only start since its disks were blank has ended in the firmware.
func (m *Machine) HasBootedNothing() bool {
	var vmi string
	if m.VMI != nil {
		vmi = m.VMI.UID
	}
	return record.ParseInstallation(m.VM.Annotations.InstallerBoot).HasBootedNothing(m.VM.UID, vmi, m.VM.ObservedGeneration)
}

// IsEphemeral reports whether what the guest writes to the disk is lost with the VMI.
func (d *Disk) IsEphemeral() bool {
	return !d.CDROM && slices.Contains([]string{"emptyDisk", "containerDisk", "ephemeral"}, d.VolumeKind)
}

// IsPersistentDisk reports whether one of the spec's disks keeps what the guest writes to it.
func (h *Hardware) IsPersistentDisk(d *Disk) bool {
	hasStorage := d.PVC != "" || d.VolumeKind == "hostDisk"
	keepsWrites := hasStorage && !d.CDROM && !d.IsEphemeral()
	return keepsWrites && !h.isMediaDrive(d.Name)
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

// PersistentPVCs returns the distinct PVCs of the persistent disks of the VM and of its active VMI.
func (m *Machine) PersistentPVCs() (names []string) {
	names = m.VM.Template.writableClaims()
	if m.IsActive() {
		names = append(names, m.VMI.Hardware.writableClaims()...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// WithoutUnusedDisks returns the machine as if the controller did not vouch for its disks.
func (m *Machine) WithoutUnusedDisks() *Machine {
	if m.memberReport() == nil {
		return m
	}
	report := *m.memberReport()
	report.Unused = nil
	optional := *m.VM.Optional
	optional.Member = &report
	vm := *m.VM
	vm.Optional = &optional
	next := *m
	next.VM = &vm
	return &next
}
