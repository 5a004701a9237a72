package model

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// This file finds the phase that an image begins in, and the observations that move it on.

// PermitForInsertion returns the permit of an image that a client inserts into the virtual CD now.
func (m *Machine) PermitForInsertion(claims Claims, now time.Time) record.BootPermit {
	p := record.BootPermit{Phase: record.ImageUnselected, FromInsertMedia: true, Claims: m.VM.Template.writableClaims()}
	switch {
	case m.Medium(redfish.MediaCd).isEnabledTray():
		p.Enabled = true
	case !m.hasStorage():
		p.Phase = record.ImageHarmless
	case m.hasUntouchedDisks() && !m.DataReason(claims, now).MayHoldData():
		p.Phase = record.InstallationAwaited
	}
	return p
}

// PermitForBootImage returns the permit of an image that KubeVirt.BootImage is about to boot. The image stays in the boot
// order only if it is the VM's one system, and has nothing to overwrite.
func (m *Machine) PermitForBootImage() record.BootPermit {
	p := record.BootPermit{Phase: record.ImageUntracked, Claims: m.VM.Template.writableClaims()}
	canBootOther := len(m.NextBootWithImage(&noOverride).Devices) > 1
	if canBootOther || m.hasStorage() {
		p.Phase = record.InstallationRunning
	}
	return p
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
	switch phase := cd.orderPhase(); {
	case !cd.IsInserted(): // a VMI keeps its boot order, so an empty tray in it would start whatever is inserted later
		return !cd.isEnabledTray() && m.hasStorage()
	case phase == record.InstallationUnwatched:
		// UEFI finds a volume that has to stay for now. Only its bootOrder tells the controller that a VMI may have booted it.
		return !m.awaitsDetachment(cd)
	default:
		return phase.IsLeftOut()
	}
}

// isEnabledTray reports whether a client has enabled the drive for its next image. m may be nil.
func (m *Medium) isEnabledTray() bool { return m != nil && m.Enabled && !m.IsInserted() }

// orderPhase returns the phase as far as it decides about the boot order. That of an empty or an enabled drive does not. m may be nil.
func (m *Medium) orderPhase() record.InstallationPhase {
	if !m.IsInserted() || m.Enabled {
		return record.ImageUntracked
	}
	return m.Phase
}

// isUnfinished reports whether the medium, which may be nil, has an installation that has yet to end.
func (m *Machine) isUnfinished(cd *Medium) bool {
	return cd != nil && cd.Phase.IsInstalling() || m.isUntrackedBesideDisks(cd)
}

// isUntrackedBesideDisks reports whether the image could overwrite a disk, and is in the boot order all the same, as 0.6.0 and
// the legacy implementation have left it. It counts as unfinished until a boot from disk is seen.
func (m *Machine) isUntrackedBesideDisks(cd *Medium) bool {
	if !cd.Is(MediaReady) || cd.Enabled {
		return false
	}
	return !cd.Phase.IsRestricted() && m.hasStorage()
}

// currentCD is [Installation.CD] alone, for the boot order, which is needed far more often than the rest.
func (m *Machine) currentCD() *Medium {
	cd := m.Medium(redfish.MediaCd)
	if !cd.IsInserted() || cd.IsNewerFormat() {
		return cd
	}
	p, begin := cd.BootPermit, m.observeBegin(cd)
	p.Phase = nextPhase(p.Phase, begin)
	if begin == selectedBoot && m.VMI != nil { // the template may have other disks by now
		p.Claims = m.VMI.Hardware.writableClaims()
	}
	if p.Phase.IsInstalling() || m.isUntrackedBesideDisks(cd) {
		p.Phase = nextPhase(p.Phase, m.observeEnd(cd, p))
	}
	hasSameClaims := slices.Equal(p.Claims, cd.Claims) && (p.Claims == nil) == (cd.Claims == nil)
	if p.Phase == cd.Phase && hasSameClaims {
		return cd
	}
	next := *cd
	next.BootPermit = p
	return &next
}

// CDFor is [Installation.CD] with what only the cluster's capabilities tell. A template is planned for the next VMI, so it
// loses the image while the last VMI of the installation still runs, and no replica has to see that one end.
func (m *Machine) CDFor(caps Capabilities) *Medium {
	cd := m.currentCD()
	if !cd.Is(MediaReady) || cd.IsNewerFormat() || !m.hasRunUnwatched(cd, caps) {
		return cd
	}
	next := *cd
	if next.Phase = nextPhase(cd.Phase, logRuledOut); next.Phase == cd.Phase {
		return cd
	}
	return &next
}

// hasRunUnwatched is the observation logRuledOut. A failure to read the log does not count, because it may pass.
func (m *Machine) hasRunUnwatched(cd *Medium, caps Capabilities) bool {
	if caps.IsGuess || m.runsContinuousImage() {
		return false
	}
	if m.VMI == nil { // one that has come and gone since the last patch was made from this template
		return m.IsCDOverrideConsumed() && !m.CanLogBoots(caps) && m.VM.Template.RebootPolicy != RebootPolicyTerminate
	}
	if !m.canVMIBoot(cd) || !m.VMI.HasRun() {
		return false
	}
	h := &m.VMI.Hardware
	logsBoots := h.isConsoleReadable(caps) && h.AnnouncesBoots() || m.hasLoggedInstaller()
	return !logsBoots && h.RebootPolicy != RebootPolicyTerminate
}

// hasLoggedInstaller reports whether any replica has read in the log of the VMI that it has booted an installer.
func (m *Machine) hasLoggedInstaller() bool {
	last := m.lastInstaller()
	return m.VMI != nil && last.Describes(m.VMI.UID) && last.HasStartedInstaller()
}

// observeBegin returns how a VMI has begun an installation, if one has.
func (m *Machine) observeBegin(cd *Medium) observation {
	if !cd.Is(MediaReady) {
		return nothingObserved
	}
	// An installation is left out if its end would change nothing. That of a member always matters, because the controller
	// must not take its live ISO for the installed system.
	matters := cd.orderPhase().IsRestricted() || m.memberReport() != nil
	switch {
	case matters && m.hasBootedSelectedImage():
		return selectedBoot
	case cd.Phase == record.InstallationAwaited && m.canVMIBoot(cd):
		return imageReachable
	case cd.Phase == record.InstallationUnwatched && m.canVMIBoot(cd) && m.hasLoggedInstaller():
		return installerLogged
	default:
		return nothingObserved
	}
}

// canVMIBoot reports whether there is a VMI that has this very image in its boot order.
func (m *Machine) canVMIBoot(cd *Medium) bool {
	if m.VMI == nil {
		return false
	}
	h := &m.VMI.Hardware
	return h.UsesVolume(m.AttachedVolumeName(redfish.MediaCd, cd)) && imagePosition(h, cd) >= 0
}

// observeEnd returns what has ended an unfinished installation, if anything has. p is the medium's permit after its begin.
func (m *Machine) observeEnd(cd *Medium, p record.BootPermit) observation {
	hasOtherDisk := p.Claims != nil && m.VM.Template.hasClaimBeyond(p.Claims)
	awaitsVMIWatch := m.VM.HasVMI && m.VMI == nil // that VMI may have the image
	isNoLongerBlank := p.Phase == record.InstallationAwaited && !m.hasUntouchedDisks() && !awaitsVMIWatch
	if hasOtherDisk || isNoLongerBlank {
		return disksChanged
	}
	if m.isUntrackedBesideDisks(cd) && imagePosition(&m.VM.Template, cd) < 0 {
		return leftBootOrder
	}
	last := m.lastInstaller()
	if last.Disk || last.Describes(m.healthyMemberVMI()) {
		return diskBooted
	}
	hasEndedItself := last.Rebooted || last.Describes(m.exitedUID)
	// If the log has not shown the image's boot, it would not show that of the disk either.
	mayReturn := m.survivesReboot(p) && last.HasStartedInstaller()
	if hasEndedItself && !mayReturn {
		return guestExited
	}
	return nothingObserved
}

// survivesReboot reports whether the installation goes on after its guest has rebooted or powered off by itself, as a
// worker does in a discovery ISO. A disk that has lost its boot entries may never boot, and so never end the installation.
func (m *Machine) survivesReboot(p record.BootPermit) bool {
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
