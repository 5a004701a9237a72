package quorum

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// isInTransit reports whether the member is going down or coming back, and needs nobody's help for that. Even an override
// for all nodes waits for such a member, so no transit may last for ever.
func (m *Member) isInTransit() bool {
	if m.Evicting {
		return true
	}
	switch m.Phase {
	case v1alpha1.MemberStarting:
		// This phase has its own time limit.
		return true
	case v1alpha1.MemberStopping:
		return m.Cause() != problem.StopTimeout
	case v1alpha1.MemberMigrating:
		return m.Cause() != problem.MigrationTimeout
	default:
		return m.inTransit
	}
}

// IsExpectedBack reports whether a member that is not healthy needs nobody's help for now. It is for reports only.
func (m *Member) IsExpectedBack() bool { return m.isInTransit() || AwaitsFirstCheck(m.Cause()) }

// checkTransit gives each step of a restart or migration the start timeout. A member that takes longer keeps its phase, so
// the others still wait for it, but it gets a problem that says where to look.
func (o *Objects) checkTransit(g *Group, m *Member, timeout time.Duration) {
	now := g.observedAt
	switch m.Phase {
	case v1alpha1.MemberPending:
		o.checkPending(g, m, timeout)
	case v1alpha1.MemberStopping:
		if !m.waitsUntil(m.endOfGracePeriod(now).Add(timeout), now) {
			m.HealthProblem = problem.New(problem.StopTimeout, "it has not stopped within "+timeout.String()+" after its grace period", m.whereToLook())
		}
	case v1alpha1.MemberMigrating:
		// Like an import, the copy of a disk takes as long as its size demands.
		if m.Evidence.Copying() == nil && !m.waitsUntil(o.migrationStart(m, now).Add(timeout), now) {
			m.HealthProblem = problem.New(problem.MigrationTimeout, "its migration has not finished within "+timeout.String(), "see the Events of its VMI")
		}
	case v1alpha1.MemberInstalling:
		// This phase and the next cannot show that the guest has only just started.
		m.inTransit = m.waitsUntil(m.Started.Add(timeout), now)
	case v1alpha1.MemberUnknown:
		m.inTransit = !m.WasHealthy && m.waitsUntil(m.Started.Add(timeout), now)
	default:
	}
}

// waitsUntil reports whether the deadline is still to come, and has the member observed again when it does.
func (m *Member) waitsUntil(deadline, now time.Time) bool {
	if !now.Before(deadline) {
		return false
	}
	m.Until = sooner(m.Until, deadline)
	return true
}

func (o *Objects) checkPending(g *Group, m *Member, timeout time.Duration) {
	// A maintenance may take any time, as long as its node has not failed.
	if o.Nodes.Awaited(g, m) {
		m.inTransit = true
		m.Until = sooner(m.Until, o.Nodes.nextRebootDeadline(g, m))
		return
	}
	if p := cmp.Or(m.HealthProblem, m.awaitedUserData(), o.importProblem(m)); p.Exists() {
		m.HealthProblem = p
		m.inTransit = p.Cause == problem.DiskImporting
		return
	}
	m.inTransit = m.waitsUntil(o.pendingSince(m, g.observedAt).Add(timeout), g.observedAt)
	if !m.inTransit {
		m.HealthProblem = problem.New(problem.StartTimeout, "it has not started within "+timeout.String(), m.whereToLook())
	}
}

// awaitedUserData finds what KubeVirt does not report: a pod that waits to mount its Secret.
func (m *Member) awaitedUserData() problem.Problem {
	if detail := m.Evidence.Previous.UserDataProblem; detail != "" {
		return problem.New(problem.AwaitingUserData, detail, "create it again")
	}
	return problem.None
}

// importProblem applies while CDI has yet to finish one of the member's disks.
func (o *Objects) importProblem(m *Member) problem.Problem {
	hasUnpopulatedDisk := slices.ContainsFunc(m.Evidence.Disks, func(d member.Disk) bool { return d.Unpopulated })
	// KubeVirt's own word covers the disks that the controller has not created.
	isProvisioning := m.VM != nil && m.VM.Status.PrintableStatus == kubevirtv1.VirtualMachineStatusProvisioning
	if !hasUnpopulatedDisk && !isProvisioning {
		return problem.None
	}
	if o.Plane != nil && o.Plane.Status.LastRollout().ImportFailed {
		return problem.New(problem.DiskImportFailed, "its disks are not ready, and an import has failed", "see the Provisioned condition")
	}
	return problem.New(problem.DiskImporting, "CDI is populating its disks", "")
}

// pendingSince returns when the member's wait for its disks and its node has ended.
func (o *Objects) pendingSince(m *Member, now time.Time) time.Time {
	if scheduled := podCondition(m.Pod, corev1.PodScheduled); scheduled.Status == corev1.ConditionTrue {
		return scheduled.LastTransitionTime.Time
	}
	if o.keepsTime() && (m.VMIUID == "" || m.isUnchanged()) {
		return m.runClock(now)
	}
	if m.VMIUID == "" {
		return later(m.VM.CreationTimestamp.Time, vmCondition(m.VM, kubevirtv1.VirtualMachineReady).LastTransitionTime.Time)
	}
	m.TransitSince = m.VMI.CreationTimestamp.Time
	if m.Pod != nil {
		m.TransitSince = later(m.TransitSince, m.Pod.CreationTimestamp.Time)
	}
	return m.TransitSince
}

func (m *Member) endOfGracePeriod(now time.Time) time.Time {
	// A pod's deletion timestamp is the end of its grace period, and a VMI's is the start.
	if m.Pod != nil && m.Pod.DeletionTimestamp != nil {
		return m.Pod.DeletionTimestamp.Time
	}
	grace := time.Duration(ptr.Deref(m.VMI.Spec.TerminationGracePeriodSeconds, kubevirtv1.DefaultGracePeriodSeconds)) * time.Second
	if m.VMI.DeletionTimestamp != nil {
		return m.VMI.DeletionTimestamp.Add(grace)
	}
	// KubeVirt has yet to act on the request.
	return m.runClock(now).Add(grace)
}

func (o *Objects) migrationStart(m *Member, now time.Time) (start time.Time) {
	if state := m.VMI.Status.MigrationState; state != nil && state.StartTimestamp != nil {
		start = state.StartTimestamp.Time
	}
	// Until the target pod is ready, the VMI still describes its last migration.
	for i := range o.Launchers {
		if pod := &o.Launchers[i]; pod != m.Pod && metav1.IsControlledBy(pod, m.VMI) {
			start = later(start, pod.CreationTimestamp.Time)
		}
	}
	if start.IsZero() {
		return m.runClock(now)
	}
	return start
}

// keepsTime reports whether the controller stores TransitSince in a status.
func (o *Objects) keepsTime() bool { return o.Plane != nil && !o.OutOfScope }

// isUnchanged reports whether the last status has the member's present VMI and phase.
func (m *Member) isUnchanged() bool {
	return m.Evidence.Previous.Instance == m.VMIUID && m.Evidence.Previous.Phase == m.Phase
}

// runClock sets and returns TransitSince, for a step whose start no object records. An observation that does not call it
// clears the time in the status, so that it starts again.
func (m *Member) runClock(now time.Time) time.Time {
	m.TransitSince = now
	if stored := m.Evidence.Previous.TransitSince; stored != nil && m.isUnchanged() {
		m.TransitSince = stored.Time
	}
	return m.TransitSince
}

// whereToLook names the last object that exists of a member that is stuck.
func (m *Member) whereToLook() string {
	switch {
	case m.Pod != nil:
		return "see the Events of pod " + m.Pod.Name
	case m.VMIUID != "":
		return "see the Events of its VMI"
	case !kubeVirtStarts(m.VM):
		return "the BMC server holds its start back, so see `kubevirt-redfish power status vm/" + m.Name + " -n " + m.VM.Namespace + "`"
	default:
		return seeEvents
	}
}
