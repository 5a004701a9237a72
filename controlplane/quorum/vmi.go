package quorum

import (
	"math"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

func (o *Objects) observeMember(m *Member, hasTarget bool) {
	if m.VMI == nil || m.VMI.IsFinal() {
		m.Phase, m.Problem = phaseWithoutVMI(m.VM)
		return
	}
	m.Instance, m.Host = m.VMI.UID, m.VMI.Status.NodeName
	launchers := o.findLaunchers(m)
	switch migration := m.VMI.Status.MigrationState; {
	case m.Host != "" && !o.Hosts.Ready(m.Host):
		m.Phase, m.Problem = v1alpha1.MemberLost, "its node "+m.Host+" is not ready"
	case isStopping(m):
		m.Phase = v1alpha1.MemberStopping
	case m.VMI.Status.Phase != kubevirtv1.Running:
		setPending(m)
	case launchers > 1 || migration != nil && !migration.Completed && !migration.Failed:
		m.Phase = v1alpha1.MemberMigrating
	default:
		m.Started, m.Installer = startTime(m.VMI), bootsInstaller(&m.VMI.Spec)
		observeNextStart(m, hasTarget)
		checkHealth(m, hasTarget)
	}
}

// observeNextStart inspects the VM's template. An ejected disc may remain in the VMI until the next start.
func observeNextStart(m *Member, hasTarget bool) {
	if m.VM == nil || m.VM.Spec.Template == nil {
		return
	}
	next := &m.VM.Spec.Template.Spec
	m.Disc = !hasTarget && hasDisc(&m.VMI.Spec) && hasDisc(next)
	if strategy, _ := m.VM.RunStrategy(); strategy != kubevirtv1.RunStrategyAlways {
		m.Hindrance = "with runStrategy " + string(strategy) + " it would stay off"
	} else if !m.Installer && bootsInstaller(next) {
		m.Hindrance = "its next start would boot from CD or network"
	}
}

func phaseWithoutVMI(vm *kubevirtv1.VirtualMachine) (phase v1alpha1.MemberPhase, problem string) {
	if vm == nil || vm.DeletionTimestamp != nil {
		return v1alpha1.MemberMissing, ""
	}
	if strategy, _ := vm.RunStrategy(); strategy != kubevirtv1.RunStrategyAlways && len(vm.Status.StateChangeRequests) == 0 {
		return v1alpha1.MemberOff, ""
	}
	for _, c := range vm.Status.Conditions {
		if c.Type == kubevirtv1.VirtualMachineFailure {
			problem = sanitize(c.Message)
		}
	}
	if vm.Status.StartFailure != nil {
		problem = "the VM fails to start"
	}
	return v1alpha1.MemberPending, problem
}

// findLaunchers sets m.Pod and returns the number of unfinished pods of the VMI.
func (o *Objects) findLaunchers(m *Member) (n int) {
	for i := range o.Launchers {
		if pod := &o.Launchers[i]; metav1.IsControlledBy(pod, m.VMI) && !Finished(pod) {
			n++
			if m.Pod == nil || pod.Spec.NodeName == m.Host {
				m.Pod = pod
			}
		}
	}
	return n
}

// Finished reports whether the pod is in a terminal phase.
func Finished(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

func isStopping(m *Member) bool {
	if m.VMI.DeletionTimestamp != nil || m.Pod != nil && m.Pod.DeletionTimestamp != nil {
		return true
	}
	if m.VM == nil {
		return false
	}
	strategy, _ := m.VM.RunStrategy()
	return m.VM.DeletionTimestamp != nil || strategy == kubevirtv1.RunStrategyHalted ||
		slices.ContainsFunc(m.VM.Status.StateChangeRequests, func(r kubevirtv1.VirtualMachineStateChangeRequest) bool {
			return r.Action == kubevirtv1.StopRequest && (r.UID == nil || *r.UID == m.Instance)
		})
}

func setPending(m *Member) {
	m.Phase, m.Since = v1alpha1.MemberPending, m.VMI.CreationTimestamp.Time
	if c := condition(m.VMI, kubevirtv1.VirtualMachineInstanceSynchronized); c.Status == corev1.ConditionFalse {
		m.Problem = sanitize(c.Message)
	}
	if c := condition(m.VMI, kubevirtv1.VirtualMachineInstanceConditionType(corev1.PodScheduled)); c.Reason == corev1.PodReasonUnschedulable {
		m.Unschedulable, m.Problem = true, "no node is available"
	}
}

// SchedulerMessage returns the scheduler's message for an unschedulable member.
func (m *Member) SchedulerMessage() string {
	return condition(m.VMI, kubevirtv1.VirtualMachineInstanceConditionType(corev1.PodScheduled)).Message
}

// checkHealth sets m.Ready if all checks pass, or m.Problem to the first failure.
func checkHealth(m *Member, hasTarget bool) {
	agent := condition(m.VMI, kubevirtv1.VirtualMachineInstanceAgentConnected)
	m.Agent = agent.Status == corev1.ConditionTrue
	probe := readiness(m.Pod)
	verdict := Verdict{Instance: m.Instance}
	if hasTarget {
		verdict = VerdictOf(m.VM)
	}
	switch {
	case condition(m.VMI, kubevirtv1.VirtualMachineInstancePaused).Status == corev1.ConditionTrue:
		m.Problem = "the VM is paused"
	case !m.Agent:
		m.Problem = "guest agent not connected"
	case probe.Status != corev1.ConditionTrue:
		m.Problem = "readiness probe is failing"
	case verdict.Instance != m.Instance:
		m.Problem = "waiting for the first target cluster health check"
	case verdict.Problem != "":
		m.Problem = sanitize(verdict.Problem)
	default: // virt-handler sets only LastProbeTime on the agent condition
		m.Ready = slices.MaxFunc([]time.Time{m.Started, agent.LastProbeTime.Time, probe.LastTransitionTime.Time, verdict.Since}, time.Time.Compare)
	}
}

func condition(vmi *kubevirtv1.VirtualMachineInstance, kind kubevirtv1.VirtualMachineInstanceConditionType) kubevirtv1.VirtualMachineInstanceCondition {
	for _, c := range vmi.Status.Conditions {
		if c.Type == kind {
			return c
		}
	}
	return kubevirtv1.VirtualMachineInstanceCondition{}
}

func readiness(pod *corev1.Pod) corev1.PodCondition {
	if pod != nil {
		for _, c := range pod.Status.Conditions {
			if c.Type == corev1.PodReady {
				return c
			}
		}
	}
	return corev1.PodCondition{}
}

func startTime(vmi *kubevirtv1.VirtualMachineInstance) time.Time {
	for _, t := range vmi.Status.PhaseTransitionTimestamps {
		if t.Phase == kubevirtv1.Running {
			return t.PhaseTransitionTimestamp.Time
		}
	}
	return vmi.CreationTimestamp.Time
}

// bootsInstaller reports whether the network or a loaded CD-ROM precedes every disk in the boot order. A permanent
// override to disk, as Ironic leaves behind, does not count.
func bootsInstaller(spec *kubevirtv1.VirtualMachineInstanceSpec) (installer bool) {
	first := uint(math.MaxUint)
	for _, d := range spec.Domain.Devices.Disks {
		if isBootable(spec, d) && *d.BootOrder < first {
			first, installer = *d.BootOrder, d.CDRom != nil
		}
	}
	return installer || slices.ContainsFunc(spec.Domain.Devices.Interfaces, func(i kubevirtv1.Interface) bool { return i.BootOrder != nil && *i.BootOrder < first })
}

func hasDisc(spec *kubevirtv1.VirtualMachineInstanceSpec) bool {
	return slices.ContainsFunc(spec.Domain.Devices.Disks, func(d kubevirtv1.Disk) bool { return d.CDRom != nil && isBootable(spec, d) })
}

func isBootable(spec *kubevirtv1.VirtualMachineInstanceSpec, d kubevirtv1.Disk) bool {
	return d.BootOrder != nil && slices.ContainsFunc(spec.Volumes, func(v kubevirtv1.Volume) bool { return v.Name == d.Name })
}
