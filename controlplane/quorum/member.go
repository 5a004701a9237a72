package quorum

import (
	"cmp"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Member is one VM of a control plane: what was seen of it, and what [Member.Judge] makes of that.
type Member struct {
	Name string
	// VM, VMI and Pod (the launcher) are nil where there is none. They belong to a cache and are only read.
	VM  *kubevirtv1.VirtualMachine
	VMI *kubevirtv1.VirtualMachineInstance
	Pod *corev1.Pod

	// Instance is the UID of the instance that starts, runs or stops, and Host its node.
	Instance types.UID
	Host     string
	// Started is since when the guest runs, Ready since when it passes all checks; zero while it does not.
	Started, Ready time.Time
	// Problem is the check that it fails, or why it does not run.
	Problem string
	// Agent is true while the guest agent is connected.
	Agent bool
	// Unschedulable is true while no host takes it.
	Unschedulable bool
	// Installer is true of an instance that tries a CD or the network before its disk.
	Installer bool
	// Disc is true of one that would come to a disc behind a blank disk, while no target tells what it runs.
	Disc bool
	// Hindrance is why a restart would not bring it back as it is; empty when it would.
	Hindrance string
	// WasHealthy is true of an instance that has been.
	WasHealthy bool
	// Installed and InstallingSince are remembered in the status of a VirtualizedControlPlane.
	Installed       bool
	InstallingSince time.Time

	// Phase is what it does. That of a guest which just runs is left empty for Judge.
	Phase v1alpha1.MemberPhase
	// Since is when that began, Until when time alone ends it; each is zero when it is not known.
	Since, Until time.Time
}

// Timing holds the durations of [v1alpha1.Health].
type Timing struct{ Stabilization, Start, Install time.Duration }

// Judge gives a member that runs its phase, and brings up to date what is remembered of its installation.
func (m *Member) Judge(t Timing, now time.Time) {
	if m.Phase == v1alpha1.MemberOff || m.Phase == v1alpha1.MemberMissing {
		m.InstallingSince = time.Time{} // the next try has its whole time
	}
	if m.Phase != "" {
		return
	}
	stable := m.Ready.Add(t.Stabilization)
	switch ready := !m.Ready.IsZero(); {
	case m.Installer:
		m.Installed, m.Problem = false, "it has booted from CD or network"
		m.judgeInstallation(t, now)
	case m.mayRunDisc(t, now):
		m.Problem = cmp.Or(m.Problem, "it may run from the disc in its drive; eject that when it is installed")
		m.judgeInstallation(t, now)
	case ready && !now.Before(stable):
		m.Phase, m.Since, m.Installed, m.InstallingSince = v1alpha1.MemberHealthy, stable, true, time.Time{}
	case ready:
		m.Phase, m.Since, m.Problem = v1alpha1.MemberStarting, m.Ready, "it is ready, and has to stay so for "+t.Stabilization.String()
		if !m.Installed {
			m.judgeInstallation(t, now)
		}
		m.Until = sooner(m.Until, stable)
	case !m.Installed:
		m.judgeInstallation(t, now)
	case !m.WasHealthy && now.Before(m.Started.Add(t.Start)):
		m.Phase, m.Since, m.Until = v1alpha1.MemberStarting, m.Started, m.Started.Add(t.Start)
	default:
		m.Phase = v1alpha1.MemberUnhealthy
	}
}

// mayRunDisc reports whether this is the first instance of an installation, in which a live system with an agent cannot be told
// from the installed one.
func (m *Member) mayRunDisc(t Timing, now time.Time) bool {
	return m.Disc && !m.Installed && cmp.Or(m.InstallingSince, m.Started).Equal(m.Started) && now.Before(m.Started.Add(t.Install))
}

// judgeInstallation gives each instance the time of a start, also after the timeout of the installation: a guest without an
// agent may well be a working member, and the next one is not to go down before it can be back.
func (m *Member) judgeInstallation(t Timing, now time.Time) {
	m.InstallingSince = cmp.Or(m.InstallingSince, m.Started)
	end := later(m.InstallingSince.Add(t.Install), m.Started.Add(min(t.Start, t.Install)))
	if now.Before(end) {
		m.Phase, m.Since, m.Until = v1alpha1.MemberInstalling, m.InstallingSince, end
	} else {
		m.Phase, m.Since = v1alpha1.MemberStalled, end
	}
}

// Healthy reports whether the member counts.
func (m *Member) Healthy() bool { return m.Phase == v1alpha1.MemberHealthy }

// MayVote reports whether its etcd may be running, whatever its checks say.
func (m *Member) MayVote() bool {
	switch m.Phase {
	case v1alpha1.MemberMissing, v1alpha1.MemberOff, v1alpha1.MemberPending, v1alpha1.MemberStopping, v1alpha1.MemberLeaving:
		return false
	default:
		return true
	}
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// sooner takes the zero time for never.
func sooner(a, b time.Time) time.Time {
	if b.IsZero() || !a.IsZero() && a.Before(b) {
		return a
	}
	return b
}
