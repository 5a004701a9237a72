package quorum

import (
	"cmp"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// Member is one VM of a control plane: its observed state and the phase derived from it.
type Member struct {
	Name string
	// VM, VMI and the launcher Pod are nil if absent. They are shared with the cache; do not modify them.
	VM  *kubevirtv1.VirtualMachine
	VMI *kubevirtv1.VirtualMachineInstance
	Pod *corev1.Pod

	// VMIUID is the UID of the active VMI, and Node its node.
	VMIUID types.UID
	Node   string
	// Started is when the guest started and Ready when it began to pass all checks. Each is zero until then.
	Started, Ready time.Time
	// HealthProblem is the failing check, or why the member is not running.
	HealthProblem problem.Problem
	// Agent is true while the guest agent is connected.
	Agent bool
	// Agentless is true if its health rests on the target cluster alone. It persists in the status.
	Agentless bool
	// Unschedulable is true while no node fits.
	Unschedulable bool
	// Installer is true if the guest runs from a CD or the network, according to the firmware's output or else the boot order.
	Installer bool
	// Disc is true if a blank disk would fall through to an installer and neither the firmware's output nor a target health
	// check rules that out.
	Disc bool
	// Evidence says what its disks may hold, and whether they are the ones that it ran on. [Observe] sets it.
	Evidence *member.Evidence
	// RestartProblem is why a running member is not known to come back from a restart with its data.
	RestartProblem problem.Problem
	// Failing is true if the target cluster reports a problem with this VMI, or it is not ready during a migration.
	// Unknown is true if the only problem is that the target cluster cannot be queried, or its answer is inconclusive.
	Failing, Unknown bool
	// Unjoined is true if it is off and known never to have joined etcd, as after a scale-up.
	Unjoined bool
	// Updating is why the target cluster may be about to take it down itself, or "".
	Updating string
	// Evicting is true from the admission of its eviction until that shows in its objects.
	Evicting bool
	// Override is the administrator's override on its node, if that applies to its control plane.
	Override *Override
	// WasHealthy is true if this VMI has ever been healthy.
	WasHealthy bool
	// HungSince is since when it has been unhealthy and has failed its guest checks, or zero. It persists in the status.
	HungSince time.Time
	// TransitSince is when the time limit for a pending, stopping or migrating member started, if the status must keep that.
	TransitSince time.Time
	// Installed and InstallingSince persist in the VirtualizedControlPlane's status.
	Installed       bool
	InstallingSince time.Time

	// Phase is empty for a normally running guest until UpdatePhase sets it.
	Phase v1alpha1.MemberPhase
	// Since is when the phase began and Until when it expires. Each is zero if unknown.
	Since, Until time.Time

	// inTransit is true if the member is on its way back, although its phase alone does not say so.
	inTransit bool
	// awaitsRollout is true if the controller is to restart this VMI as soon as it may.
	awaitsRollout bool
	// isStranger is true for a VM that has the label of a managed control plane, but not the name of one of its members.
	isStranger bool
	// isNodeDraining is [hostnode.IsDraining] for its node.
	isNodeDraining bool
	// machineConfig is what OpenShift's machine-config operator does with its Node in the target cluster.
	machineConfig MachineConfigState
	// hasUnschedulablePod is true if no node fits one of its launcher pods. For a running member, that is a migration's target.
	hasUnschedulablePod bool
	// storedVerdict is zero without a target. It may be out of date, or about an earlier VMI.
	storedVerdict Verdict
	// targetCheck is what the target cluster says about this VMI.
	targetCheck targetCheck
	// volumeAffinity is nil unless one of its disks has a node affinity, as far as that could be read.
	volumeAffinity *volumeAffinity
}

// fail records that a running member has failed a check, whatever the checks before it have found.
func (m *Member) fail(p problem.Problem) {
	m.Ready = time.Time{}
	m.Unknown = false
	m.HealthProblem = p
}

// Timing holds the durations of [v1alpha1.Health].
type Timing struct{ Stabilization, Start, Install time.Duration }

// UpdatePhase sets the phase of a running member and updates Installed and InstallingSince.
func (m *Member) UpdatePhase(t Timing, now time.Time) {
	if m.Phase == v1alpha1.MemberOff || m.Phase == v1alpha1.MemberMissing {
		m.InstallingSince = time.Time{} // the next attempt gets the full timeout
	}
	if m.Phase == "" {
		m.setRunningPhase(t, now)
	}
}

func (m *Member) setRunningPhase(t Timing, now time.Time) {
	ready := !m.Ready.IsZero()
	stable := m.Ready.Add(t.Stabilization)
	switch {
	case m.Installer:
		m.Installed = false
		m.HealthProblem = problem.New(problem.InstallerRunning, "booted from CD or network", "")
		m.setInstallPhase(t, now)
	case m.mayRunDisc(t):
		m.HealthProblem = cmp.Or(m.HealthProblem, m.bootDoubt())
		m.setInstallPhase(t, now)
	case ready && !now.Before(stable):
		m.Phase = v1alpha1.MemberHealthy
		m.Since = stable
		m.Installed = true
		m.InstallingSince = time.Time{}
	case ready:
		m.Phase = v1alpha1.MemberStarting
		m.Since = m.Ready
		m.HealthProblem = problem.New(problem.Stabilizing, "waiting for the "+t.Stabilization.String()+" stabilization period", "")
		if !m.Installed {
			m.setInstallPhase(t, now)
		}
		m.Until = sooner(m.Until, stable)
	case !m.Installed:
		m.setInstallPhase(t, now)
	case m.Unknown:
		m.Phase = v1alpha1.MemberUnknown
	case m.mayBeBooting(t, now):
		m.Phase = v1alpha1.MemberStarting
		m.Since = m.Started
		m.Until = m.Started.Add(t.Start)
	default:
		m.Phase = v1alpha1.MemberUnhealthy
	}
}

// mayBeBooting reports whether a running guest still has time to pass its checks for the first time.
func (m *Member) mayBeBooting(t Timing, now time.Time) bool {
	return !m.WasHealthy && now.Before(m.Started.Add(t.Start))
}

// mayRunDisc reports whether a live ISO with a guest agent may be posing as the installed system. An installer's reboot
// rules that out, but a restart after the timeout does not: that may be the eviction of a stalled member.
func (m *Member) mayRunDisc(t Timing) bool {
	if !m.Disc || m.Installed {
		return false
	}
	since := m.installerStart()
	rebooted := m.Started.After(since) && m.Started.Before(since.Add(t.Install))
	startedForInstaller := m.installerBoot().VMI != "" // as for a second attempt, which is no reboot either
	// The server tells a reboot from an eviction, a crash or a power cut.
	wasInterrupted := m.VM != nil && record.PhaseOf(m.VM.Annotations[markers.MediaCd]).IsInstalling()
	return !rebooted || startedForInstaller || wasInterrupted
}

// installerStart returns when the installation began. If the controller has seen no VMI before this one, the server's
// record may tell of an installer that has finished.
func (m *Member) installerStart() time.Time {
	since := cmp.Or(m.InstallingSince, m.Started)
	installation := member.InstallationOf(m.VM)
	if since.Before(m.Started) || !installation.HasFinished() || !installation.BelongsTo(string(m.VM.UID)) {
		return since
	}
	return cmp.Or(installation.Since, m.VM.CreationTimestamp.Time) // if in doubt, the earliest time
}

// installerBoot returns what the server has recorded about the active VMI, or the zero value.
func (m *Member) installerBoot() record.Installation {
	if installation := member.InstallationOf(m.VM); installation.Describes(string(m.VMIUID)) {
		return installation
	}
	return record.Installation{}
}

// setInstallPhase gives each new VMI time to start, even after the install timeout. A guest without an agent may be a
// working member, and the next one must not go down before it is back.
func (m *Member) setInstallPhase(t Timing, now time.Time) {
	m.InstallingSince = cmp.Or(m.InstallingSince, m.Started)
	end := later(m.InstallingSince.Add(t.Install), m.Started.Add(min(t.Start, t.Install)))
	if !now.Before(end) {
		m.Phase = v1alpha1.MemberStalled
		m.Since = end
		return
	}
	m.Phase = v1alpha1.MemberInstalling
	m.Since = m.InstallingSince
	m.Until = end
}

// FirmwareUUID returns what the member's Node in the target cluster reports as its system UUID, or "" if that is unknown.
func (m *Member) FirmwareUUID() string {
	if m.VM == nil || m.VM.Spec.Template == nil || m.VM.Spec.Template.Spec.Domain.Firmware == nil {
		return ""
	}
	return string(m.VM.Spec.Template.Spec.Domain.Firmware.UUID)
}

// Healthy reports whether the phase is Healthy.
func (m *Member) Healthy() bool { return m.Phase == v1alpha1.MemberHealthy }

// Stabilizing reports whether an installed member passes every check, but has not done so for long enough to be healthy.
func (m *Member) Stabilizing() bool { return m.Phase == v1alpha1.MemberStarting && !m.Ready.IsZero() }

// isBeingUpdated reports whether OpenShift is changing the files of a member that works. A shutdown in the middle of that
// leaves its Node degraded, which stops the update of all others.
func (m *Member) isBeingUpdated() bool {
	return m.machineConfig == MachineConfigWorking && (m.Healthy() || m.Stabilizing())
}

// MayVote reports whether its etcd may be running, regardless of health checks.
func (m *Member) MayVote() bool { return record.MemberPhase(m.Phase).MayVote() }

// isDown reports whether an installed member is known not to work and is not starting, or an installation has timed out.
func (m *Member) isDown() bool {
	if record.MemberPhase(m.Phase).IsUp() || m.Phase == v1alpha1.MemberLeaving {
		return false
	}
	return m.Installed || m.Phase == v1alpha1.MemberStalled
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// sooner treats the zero time as never.
func sooner(a, b time.Time) time.Time {
	if b.IsZero() || !a.IsZero() && a.Before(b) {
		return a
	}
	return b
}
