package model

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// An installation begins with a one-time boot of the virtual CD, and lasts until its installer is seen to have finished.
// It can outlast any number of VMIs, so [Medium.Installing] records it. Meanwhile the image stays behind the disk, and
// boots again after an eviction, a crash or a power cut. Afterwards the image of KubeVirt.BootImage is spent: it stays
// inserted, but leaves the boot order.

// IsSpent reports whether the firmware may try the image only if a client selects it. m may be nil.
func (m *Medium) IsSpent() bool { return m != nil && m.Once && !m.Installing }

// CurrentCD returns the medium of the virtual CD with the present state of its installation, whether or not that is stored
// yet. It returns the stored medium, which may be nil, if that is up to date.
func (m *Machine) CurrentCD() *Medium {
	cd := m.Medium(redfish.MediaCd)
	if !cd.Is(MediaReady) || cd.IsAdopted() || cd.IsNewerFormat() {
		return cd
	}
	hasBegun := cd.Installing || m.beginsInstallation(cd)
	isInstalling := hasBegun && !m.hasInstallerFinished()
	if isInstalling == cd.Installing {
		return cd
	}
	next := *cd
	next.Installing = isInstalling
	return &next
}

// IsCDOutdated reports whether an installation has begun or ended since the medium was stored.
func (m *Machine) IsCDOutdated() bool { return m.CurrentCD() != m.Medium(redfish.MediaCd) }

// beginsInstallation leaves out the installations whose end would change nothing. That of a member always matters,
// because the controller must not take its live ISO for the installed system.
func (m *Machine) beginsInstallation(cd *Medium) bool {
	isTracked := cd.Once || m.memberReport() != nil
	return isTracked && m.IsCDOverrideConsumed()
}

// IsCDOverrideConsumed is [Machine.IsOverrideConsumed] for an override that selects the virtual CD.
func (m *Machine) IsCDOverrideConsumed() bool {
	return m.IsOverrideConsumed() && m.Boot.BootsVirtualCD()
}

// hasInstallerFinished reports whether the last installer has rebooted or powered off by itself, or its VMI runs the disk.
func (m *Machine) hasInstallerFinished() bool {
	if m.awaitsImageGuest() { // all evidence is about earlier guests
		return false
	}
	installation := record.ParseInstallation(m.VM.Annotations.InstallerBoot)
	if uid := m.unrecordedInstaller(installation); uid != "" {
		installation = record.Installation{VMI: uid}
	}
	logShowsEnd := installation.Disk || installation.Rebooted
	return logShowsEnd || installation.Describes(m.exitedUID) || installation.Describes(m.healthyMemberVMI())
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

// continuesInstallation reports whether the guest may have fallen through to the image of an unfinished installation.
func (m *Machine) continuesInstallation() bool {
	cd := m.CurrentCD()
	isInstalling := cd != nil && cd.Installing && !m.awaitsImageGuest()
	if !isInstalling || !m.HasRunningGuest() {
		return false
	}
	return slices.Index(m.VMI.Hardware.BootSequence(), VirtualCD) > 0
}

// CanFallThroughToOneTimeImage reports whether the active VMI has an image behind its disk that must boot only once. It must be
// the first CD, because the log does not say which drive is which.
func (m *Machine) CanFallThroughToOneTimeImage() bool {
	cd, b := m.Medium(redfish.MediaCd), m.Override()
	isOneTimeImage := cd.IsInserted() && cd.Once
	isSelected := b.BootsVirtualCD() || b.CDPosition != nil
	if !isOneTimeImage || isSelected || !m.IsActive() {
		return false
	}
	sequence := m.VMI.Hardware.firmwareSequence()
	i := slices.IndexFunc(sequence, func(d bootorder.Device) bool { return d.Kind == bootorder.CD && d.CanBoot() })
	return i > 0 && sequence[i].Name == VirtualCD.ID
}

// CanFallThroughToSpentImage is true for a VMI that was created before the image left the boot order. It keeps its order
// for life, so the service follows its log, and replaces it if the firmware starts the image.
func (m *Machine) CanFallThroughToSpentImage() bool {
	return m.HasVM() && m.CanFallThroughToOneTimeImage() && m.CurrentCD().IsSpent()
}
