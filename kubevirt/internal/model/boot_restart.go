package model

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// WantsTerminate reports whether the override needs rebootPolicy Terminate. A guest's reboot then ends the VMI, and the
// next VMI has the boot order of that moment. Either KubeVirt or this service must start that VMI.
func (m *Machine) WantsTerminate(b *BootState, caps Capabilities) bool {
	switch {
	case !caps.RebootPolicy, !b.IsArmed():
		return false
	case m.RunsAlways():
		return b.Enabled == redfish.BootOnce || !b.TargetsDisk()
	default:
		return b.BootsInstallerOnce() && m.isRestartable()
	}
}

// BootsInstallerOnce reports whether the override is for one boot from a CD or the network.
func (b *BootState) BootsInstallerOnce() bool {
	return b.Enabled == redfish.BootOnce && !b.TargetsDisk()
}

// isRestartable reports whether the service starts the VM after a reboot, because its run strategy does not. KubeVirt
// cannot tell a reboot from a power-off, so the run-strategy annotation opts out guests that power themselves off.
func (m *Machine) isRestartable() bool {
	return !m.RunsAlways() && !slices.Contains([]RunStrategy{Manual, RerunOnFailure, Once}, m.VM.Annotations.RunStrategy)
}

// deletedVMI stands for the UID of a VMI that was deleted before its override was consumed.
const deletedVMI = "deleted"

// consumedOverride returns the boot state after the one boot of its override.
func (m *Machine) consumedOverride() *BootState {
	next, uid, booted := m.Boot.WithoutOverride(), deletedVMI, &m.VM.Template
	if m.VMI != nil {
		uid, booted = m.VMI.UID, &m.VMI.Hardware
	}
	if m.Boot.BootsInstallerOnce() && booted.RebootPolicy == RebootPolicyTerminate && !m.isRestartObsolete(uid) {
		next.Restart = uid
		next.RestartGeneration = m.VM.Generation
	}
	return next
}

// isRestartObsolete reports whether the end of the VMI with that UID must not be followed by a start.
func (m *Machine) isRestartObsolete(uid string) bool {
	superseded := m.hasHadLaterVMI(uid) || !m.IsActive() && m.WillStart()
	copied := m.VMI == nil && !m.VM.HasVMI && m.VM.ObservedGeneration == 0 // the VMI belonged to the original
	// Manual keeps a VMI that has ended by itself, so this tells even a replica that did not see the stop.
	removed := m.VM.RunStrategy == Manual && (m.VMI == nil || !m.VMI.Deleted.IsZero())
	stopped := m.Stopped || removed || m.VM.RunStrategy == Halted
	if superseded || copied || stopped {
		return true
	}
	return !m.isRestartable()
}

// hasHadLaterVMI reports whether another VMI has followed the installer's, even one that no replica has seen.
func (m *Machine) hasHadLaterVMI(installer string) bool {
	if m.VMI != nil {
		return m.VMI.UID != installer
	}
	generation := m.Boot.RestartGeneration
	return generation > 0 && m.VM.ObservedGeneration > generation
}

// IsRestartDue reports whether the VMI that carried a one-time override has ended without a stop request.
func (m *Machine) IsRestartDue() bool {
	uid := m.Override().Restart
	return uid != "" && !m.IsActive() && !m.isRestartObsolete(uid)
}

// IsRestartDecided reports whether the restart that is stored on the VM is due or obsolete.
func (m *Machine) IsRestartDecided() bool {
	hasStoredRestart := m.HasVM() && m.Boot != nil && m.Boot.Restart != ""
	if !hasStoredRestart || m.PendingStart.IsWaiting() {
		return false
	}
	return !m.IsActive() || m.isRestartObsolete(m.Boot.Restart)
}

// WithoutRestart returns a copy after which the end of the installer's VMI starts no other.
func (b *BootState) WithoutRestart() *BootState {
	next := *b
	next.Restart = ""
	next.RestartGeneration = 0
	return &next
}

// MustRemoveTerminate reports whether the rebootPolicy that this service set has become harmful. Under another run
// strategy it leaves the VM off after a reboot. With its feature gate disabled, KubeVirt rejects every update of the
// VM.
func (m *Machine) MustRemoveTerminate(caps Capabilities) bool {
	return m.OwnsTerminate() && !m.WantsTerminate(m.Override(), caps)
}

const (
	// rebootPolicyReboot is KubeVirt's default: the VMI survives a guest reboot.
	rebootPolicyReboot = "Reboot"
	// RebootPolicyTerminate ends the VMI when its guest reboots.
	RebootPolicyTerminate = "Terminate"
)

// RunsAlways reports whether the run strategy is Always, or will be after a start.
func (m *Machine) RunsAlways() bool { return m.UserStrategy() == Always }
