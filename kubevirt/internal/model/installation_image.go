package model

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// This file has the rule for when an image may start. The firmware falls through a disk that fails to boot, and an
// unattended installer then overwrites it. So unless a client selects the virtual CD, it is in the boot order only while no
// disk may hold data, or while the installation from its image is unfinished. docs/design/installer-reboot.md explains it.

// BootPermit is the part of a [Medium] that says whether its image may start without being selected. 0.6.0 obeys Once
// and Installing. It drops the other fields, which can only end an installation sooner.
type BootPermit struct {
	// Once is true if the image is in the boot order only while Installing is true. It is false if a client has enabled the
	// drive, if the VM has nothing to overwrite, and for an image that 0.6.0 or the legacy implementation has inserted.
	Once bool `json:"once,omitempty"`
	// Installing is true until the installation has ended. The controller reads it with [record.IsInstalling].
	Installing bool `json:"installing,omitempty"`
	// Unused is true until a VMI can boot the image. Installing is then true only if the disks are blank.
	Unused bool `json:"unused,omitempty"`
	// Enabled is true if a client has enabled the drive's boot option. That lasts until the next eject.
	Enabled bool `json:"enabled,omitempty"`
	// FromInsertMedia is false for the image of KubeVirt.BootImage. Any other may be a discovery ISO, in which a worker waits.
	FromInsertMedia bool `json:"insertMedia,omitempty"`
	// Claims are the PVCs that the installation may overwrite. It is nil for an image of an earlier release.
	Claims []string `json:"claims,omitzero"`
}

func (p BootPermit) equal(other BootPermit) bool {
	flags := func(p BootPermit) [5]bool {
		return [...]bool{p.Once, p.Installing, p.Unused, p.Enabled, p.Claims == nil}
	}
	return flags(p) == flags(other) && slices.Equal(p.Claims, other.Claims)
}

// isForBlankDisks reports whether the image is in the boot order only because the disks were blank when it was inserted.
func (p BootPermit) isForBlankDisks() bool { return p.Installing && p.Unused }

// ended returns the permit of an image that has left the boot order, unless a client has enabled it.
func (p BootPermit) ended() BootPermit {
	p.Once = !p.Enabled
	p.Installing = false
	return p
}

// PermitForInsertion returns the permit of an image that a client inserts into the virtual CD now.
func (m *Machine) PermitForInsertion(claims Claims, now time.Time) BootPermit {
	p := BootPermit{FromInsertMedia: true, Unused: true, Claims: m.VM.Template.writableClaims()}
	p.Enabled = m.Medium(redfish.MediaCd).isEnabledTray()
	p.Once = !p.Enabled && m.hasStorage()
	p.Installing = p.Once && m.hasUntouchedDisks() && !m.DataReason(claims, now).MayHoldData()
	return p
}

// PermitForBootImage returns the permit of an image that KubeVirt.BootImage is about to boot. The image stays in the boot
// order only if it is the VM's one system, and has nothing to overwrite.
func (m *Machine) PermitForBootImage() BootPermit {
	canBootOther := len(m.NextBootWithImage(&noOverride).Devices) > 1
	once := canBootOther || m.hasStorage()
	return BootPermit{Once: once, Installing: once, Claims: m.VM.Template.writableClaims()}
}

// hasStorage reports whether the VM has any disk that keeps data. A host device may be a drive.
func (m *Machine) hasStorage() bool {
	return m.VM.Template.hasPersistentDisk() || m.WillHaveHostDevices()
}

func (h *Hardware) hasPersistentDisk() bool {
	return slices.ContainsFunc(h.Disks, func(d Disk) bool { return h.IsPersistentDisk(&d) })
}

// hasUntouchedDisks reports whether the VM's own objects show nothing that could have put data on its disks.
func (m *Machine) hasUntouchedDisks() bool {
	hasOtherData := m.inheritsDisks() || m.IsRestoring() || m.WillHaveHostDevices()
	return !m.HasStarted() && !hasOtherData
}

// writableClaims returns the PVCs of the disks that keep what a guest writes. It is never nil.
func (h *Hardware) writableClaims() []string {
	names := []string{}
	for i := range h.Disks {
		if d := &h.Disks[i]; d.PVC != "" && h.IsPersistentDisk(d) {
			names = append(names, d.PVC)
		}
	}
	return names
}

// hasClaimBeyond reports whether a guest can write to a PVC that is not among these.
func (h *Hardware) hasClaimBeyond(names []string) bool {
	return slices.ContainsFunc(h.Disks, func(d Disk) bool {
		return d.PVC != "" && h.IsPersistentDisk(&d) && !slices.Contains(names, d.PVC)
	})
}

// isCDDisabled reports whether the virtual CD, with this medium or none, is in the boot order only if a client selects it.
func (m *Machine) isCDDisabled(cd *Medium) bool {
	if cd.IsInserted() {
		return cd.Once && !cd.Installing
	}
	// A VMI keeps its boot order, so an empty tray in it would start whatever is inserted later.
	return !cd.isEnabledTray() && m.hasStorage()
}

// isEnabledTray reports whether a client has enabled the drive for its next image. m may be nil.
func (m *Medium) isEnabledTray() bool { return m != nil && m.Enabled && !m.IsInserted() }

// isUnfinished reports whether the medium, which may be nil, is in the boot order only until its installation ends.
func (m *Machine) isUnfinished(cd *Medium) bool {
	return cd != nil && cd.Installing || m.isFromRelease(cd)
}

// isFromRelease reports whether 0.6.0 or the legacy implementation has inserted the image, which left it in the boot
// order for good. Nothing tells how far its installation is, so only a boot from disk ends it.
func (m *Machine) isFromRelease(cd *Medium) bool {
	isInBootOrder := cd.Is(MediaReady) && !cd.Once
	return isInBootOrder && !cd.Enabled && m.hasStorage()
}

// currentCD is [Installation.CD] alone, for the boot order, which is needed far more often than the rest.
func (m *Machine) currentCD() *Medium {
	cd := m.Medium(redfish.MediaCd)
	if !cd.IsInserted() || cd.IsNewerFormat() {
		return cd
	}
	permit := m.afterEnd(cd, m.afterBegin(cd))
	if permit.equal(cd.BootPermit) {
		return cd
	}
	next := *cd
	next.BootPermit = permit
	return &next
}

// afterBegin returns the medium's permit, with an installation if a VMI has begun one.
func (m *Machine) afterBegin(cd *Medium) BootPermit {
	p := cd.BootPermit
	if !cd.Is(MediaReady) {
		return p
	}
	// An installation is left out if its end would change nothing. That of a member always matters, because the controller
	// must not take its live ISO for the installed system.
	isTracked := p.Once || m.memberReport() != nil
	switch {
	case isTracked && m.hasBootedSelectedImage():
		p.Installing = true
		p.Unused = false
		if m.VMI != nil { // the template may have other disks by now
			p.Claims = m.VMI.Hardware.writableClaims()
		}
	case p.isForBlankDisks() && m.canVMIBoot(cd):
		p.Unused = false
	}
	return p
}

// canVMIBoot reports whether there is a VMI that has this very image in its boot order.
func (m *Machine) canVMIBoot(cd *Medium) bool {
	if m.VMI == nil {
		return false
	}
	h := &m.VMI.Hardware
	return h.UsesVolume(m.AttachedVolumeName(redfish.MediaCd, cd)) && imagePosition(h, cd) >= 0
}

// afterEnd returns the permit p, without its installation if that has ended.
func (m *Machine) afterEnd(cd *Medium, p BootPermit) BootPermit {
	if !p.Installing && !m.isFromRelease(cd) {
		return p
	}
	if m.hasLostPermit(cd, p) {
		return p.ended()
	}
	last := m.lastInstaller()
	hasBootedDisk := last.Disk || last.Describes(m.healthyMemberVMI())
	hasEndedItself := last.Rebooted || last.Describes(m.exitedUID)
	// If the log has not shown the image's boot, it would not show that of the disk either.
	mayReturn := m.survivesReboot(p) && last.HasStartedInstaller()
	switch {
	case hasBootedDisk:
		return p.ended()
	case hasEndedItself && !mayReturn:
		p.Installing = false
	}
	return p
}

// hasLostPermit reports whether the reason for which the image has stayed in the boot order no longer holds.
func (m *Machine) hasLostPermit(cd *Medium, p BootPermit) bool {
	hasOtherDisk := p.Claims != nil && m.VM.Template.hasClaimBeyond(p.Claims)
	hasLeftBootOrder := m.isFromRelease(cd) && imagePosition(&m.VM.Template, cd) < 0
	awaitsVMIWatch := m.VM.HasVMI && m.VMI == nil // that VMI may have the image
	isNoLongerBlank := p.isForBlankDisks() && !m.hasUntouchedDisks() && !awaitsVMIWatch
	return hasOtherDisk || hasLeftBootOrder || isNoLongerBlank
}

// survivesReboot reports whether the installation goes on after its guest has rebooted or powered off by itself, as a
// worker does in a discovery ISO. A disk that has lost its boot entries may never boot, and so never end the installation.
func (m *Machine) survivesReboot(p BootPermit) bool {
	return p.FromInsertMedia && !m.FirmwareSource().LosesBootEntries()
}

// lastInstaller returns the record of the last VMI that could boot the image, or the zero value if none has run yet.
func (m *Machine) lastInstaller() record.Installation {
	if m.awaitsImageGuest() { // all evidence is about earlier guests
		return record.Installation{}
	}
	stored := record.ParseInstallation(m.VM.Annotations.InstallerBoot)
	if uid := m.unrecordedInstaller(stored); uid != "" {
		return record.Installation{VMI: uid}
	}
	if m.runsContinuousImage() && !stored.Describes(m.VMI.UID) {
		return record.Installation{VMI: m.VMI.UID}
	}
	return stored
}

// hasBootedSelectedImage reports whether a guest has started with an override that selects the virtual CD.
func (m *Machine) hasBootedSelectedImage() bool {
	return m.IsCDOverrideConsumed() || m.runsContinuousImage()
}

func (m *Machine) runsContinuousImage() bool {
	isSelected := m.Boot.BootsVirtualCD() && m.Boot.Enabled == redfish.BootContinuous
	return isSelected && m.HasRunningGuest() && m.Boot.IsAppliedTo(&m.VMI.Hardware)
}

// awaitsImageGuest reports whether KubeVirt.BootImage has inserted its image, and no guest has started with it yet.
func (m *Machine) awaitsImageGuest() bool {
	return m.BootAction().IsApplied() && !m.IsCDOverrideConsumed()
}

// healthyMemberVMI returns the UID of the VMI that the controller has found to run the installed system, or "".
func (m *Machine) healthyMemberVMI() string {
	if report := m.memberReport(); report != nil && report.Phase == record.MemberHealthy {
		return report.VMI
	}
	return ""
}

// cdDrive names the drive that holds the medium of the virtual CD.
func cdDrive(cd *Medium) string {
	if cd.IsAdopted() {
		return markers.LegacyDisk
	}
	return VirtualCD.ID
}

// imagePosition returns the index of the medium's drive in the spec's boot order, or -1.
func imagePosition(h *Hardware, cd *Medium) int {
	return slices.Index(h.BootSequence(), redfish.BootDevice{ID: cdDrive(cd), Source: redfish.BootCd})
}
