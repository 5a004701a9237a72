package quorum

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const seeEvents = "see the Events of its VM"

// observeMember leaves the phase empty if the guest runs normally.
func (o *Objects) observeMember(m *Member) {
	if m.VMI == nil || m.VMI.IsFinal() {
		m.Phase = phaseWithoutVMI(m.VM)
		if m.Phase == v1alpha1.MemberPending {
			m.HealthProblem = vmProblem(m.VM)
		}
		return
	}
	m.VMIUID = m.VMI.UID
	m.Node = m.VMI.Status.NodeName
	m.isNodeDraining = o.Nodes.Draining(m.Node)
	launchers := o.findLaunchers(m)
	migration := m.VMI.Status.MigrationState
	hasActiveMigration := migration != nil && !migration.Completed && !migration.Failed
	switch {
	case m.Node != "" && !o.Nodes.Ready(m.Node):
		m.Phase = v1alpha1.MemberLost
		m.HealthProblem = problem.New(problem.NodeLost, "its node "+m.Node+" is not ready", o.Nodes.FreeMembers(m.Node))
	case isStopping(m):
		m.Phase = v1alpha1.MemberStopping
	case m.VMI.Status.Phase != kubevirtv1.Running:
		m.setPending()
	case launchers > 1 || hasActiveMigration:
		m.Phase = v1alpha1.MemberMigrating
	default:
		m.Started = startTime(m.VMI)
	}
}

func phaseWithoutVMI(vm *kubevirtv1.VirtualMachine) v1alpha1.MemberPhase {
	if vm == nil || vm.DeletionTimestamp != nil {
		return v1alpha1.MemberMissing
	}
	if intentOf(vm, kubeVirtStarts(vm)).Power == record.Off {
		return v1alpha1.MemberOff
	}
	return v1alpha1.MemberPending
}

// kubeVirtStarts is false for a VM that is meant to be off, and for one whose start the server holds back.
func kubeVirtStarts(vm *kubevirtv1.VirtualMachine) bool {
	strategy, _ := vm.RunStrategy()
	isStart := func(r kubevirtv1.VirtualMachineStateChangeRequest) bool { return r.Action == kubevirtv1.StartRequest }
	return strategy == kubevirtv1.RunStrategyAlways || slices.ContainsFunc(vm.Status.StateChangeRequests, isStart)
}

// vmProblem returns why KubeVirt gives the VM no VMI.
func vmProblem(vm *kubevirtv1.VirtualMachine) problem.Problem {
	if vmCondition(vm, kubevirtv1.VirtualMachineManualRecoveryRequired).Status == corev1.ConditionTrue {
		return problem.New(problem.StorageMigrationInterrupted, "its storage migration was interrupted", "put the original claims back into the VM")
	}
	if vm.Status.StartFailure != nil {
		return problem.New(problem.CrashLoop, "the VM fails to start", seeEvents)
	}
	if failure := vmCondition(vm, kubevirtv1.VirtualMachineFailure); failure.Message != "" {
		return problem.New(problem.VMFailure, text.Excerpt(failure.Message), seeEvents)
	}
	return problem.None
}

// isPoweringOff reports whether the member shuts down and will then stay off.
func (m *Member) isPoweringOff() bool {
	return m.Phase == v1alpha1.MemberStopping && phaseWithoutVMI(m.VM) == v1alpha1.MemberOff
}

// intentOf returns what the VM is meant to do, by the server's rule.
func intentOf(vm *kubevirtv1.VirtualMachine, kubeVirtRuns bool) record.Intent {
	strategy, _ := vm.RunStrategy()
	facts := record.ReadPowerFacts(string(vm.UID), record.RunStrategy(strategy), vm.Annotations)
	facts.KubeVirtRuns = kubeVirtRuns
	return facts.Intent()
}

// findLaunchers sets m.Pod and returns the number of unfinished pods of the VMI that have a node. A migration
// target that cannot be scheduled never starts.
func (o *Objects) findLaunchers(m *Member) (n int) {
	for i := range o.Launchers {
		if pod := &o.Launchers[i]; metav1.IsControlledBy(pod, m.VMI) && !Finished(pod) {
			if pod.Spec.NodeName != "" {
				n++
			}
			if podCondition(pod, corev1.PodScheduled).Reason == corev1.PodReasonUnschedulable {
				m.hasUnschedulablePod = true
			}
			if m.Pod == nil || pod.Spec.NodeName == m.Node {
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
	isPodTerminating := m.Pod != nil && m.Pod.DeletionTimestamp != nil
	if m.VMI.DeletionTimestamp != nil || isPodTerminating {
		return true
	}
	if m.VM == nil {
		return false
	}
	// The request counts before KubeVirt acts on it, so that no other member is evicted in between.
	strategy, _ := m.VM.RunStrategy()
	hasStopRequest := slices.ContainsFunc(m.VM.Status.StateChangeRequests, func(r kubevirtv1.VirtualMachineStateChangeRequest) bool {
		return r.Action == kubevirtv1.StopRequest && (r.UID == nil || *r.UID == m.VMIUID)
	})
	return m.VM.DeletionTimestamp != nil || strategy == kubevirtv1.RunStrategyHalted || hasStopRequest
}

func (m *Member) setPending() {
	m.Phase = v1alpha1.MemberPending
	m.Since = m.VMI.CreationTimestamp.Time
	scheduled := condition(m.VMI, kubevirtv1.VirtualMachineInstanceConditionType(corev1.PodScheduled))
	m.Unschedulable = scheduled.Reason == corev1.PodReasonUnschedulable

	synchronized := condition(m.VMI, kubevirtv1.VirtualMachineInstanceSynchronized)
	if synchronized.Status == corev1.ConditionFalse && synchronized.Message != "" {
		m.HealthProblem = problem.New(problem.VMIFailure, text.Excerpt(synchronized.Message), "see the Events of its VMI")
	}
}

// SchedulerMessage returns the scheduler's message for an unschedulable member.
func (m *Member) SchedulerMessage() string {
	return condition(m.VMI, kubevirtv1.VirtualMachineInstanceConditionType(corev1.PodScheduled)).Message
}

func condition(vmi *kubevirtv1.VirtualMachineInstance, kind kubevirtv1.VirtualMachineInstanceConditionType) kubevirtv1.VirtualMachineInstanceCondition {
	for _, c := range vmi.Status.Conditions {
		if c.Type == kind {
			return c
		}
	}
	return kubevirtv1.VirtualMachineInstanceCondition{}
}

func vmCondition(vm *kubevirtv1.VirtualMachine, kind kubevirtv1.VirtualMachineConditionType) kubevirtv1.VirtualMachineCondition {
	for _, c := range vm.Status.Conditions {
		if c.Type == kind {
			return c
		}
	}
	return kubevirtv1.VirtualMachineCondition{}
}

func readiness(pod *corev1.Pod) corev1.PodCondition { return podCondition(pod, corev1.PodReady) }

func podCondition(pod *corev1.Pod, kind corev1.PodConditionType) corev1.PodCondition {
	if pod != nil {
		for _, c := range pod.Status.Conditions {
			if c.Type == kind {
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
