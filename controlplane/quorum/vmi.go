package quorum

import (
	"regexp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// observeMember leaves the phase empty if the guest runs normally.
func (o *Objects) observeMember(m *Member) {
	if m.VMI == nil || m.VMI.IsFinal() {
		m.Phase, m.Problem = phaseWithoutVMI(m.VM)
		return
	}
	m.Instance, m.Host = m.VMI.UID, m.VMI.Status.NodeName
	launchers := o.findLaunchers(m)
	switch migration := m.VMI.Status.MigrationState; {
	case m.Host != "" && !o.Hosts.Ready(m.Host):
		m.Phase, m.Problem = v1alpha1.MemberLost, "its node "+m.Host+" is not ready; "+o.Hosts.FreeMembers(m.Host)
	case isStopping(m):
		m.Phase = v1alpha1.MemberStopping
	case m.VMI.Status.Phase != kubevirtv1.Running:
		o.setPending(m)
	case launchers > 1 || migration != nil && !migration.Completed && !migration.Failed:
		m.Phase = v1alpha1.MemberMigrating
	default:
		m.Started = startTime(m.VMI)
	}
}

func phaseWithoutVMI(vm *kubevirtv1.VirtualMachine) (phase v1alpha1.MemberPhase, problem string) {
	if vm == nil || vm.DeletionTimestamp != nil {
		return v1alpha1.MemberMissing, ""
	}
	strategy, _ := vm.RunStrategy()
	isStart := func(r kubevirtv1.VirtualMachineStateChangeRequest) bool { return r.Action == kubevirtv1.StartRequest }
	kubeVirtStarts := strategy == kubevirtv1.RunStrategyAlways || slices.ContainsFunc(vm.Status.StateChangeRequests, isStart)
	if intentOf(vm, kubeVirtStarts).Power == record.Off {
		return v1alpha1.MemberOff, ""
	}
	for _, c := range vm.Status.Conditions {
		if c.Type == kubevirtv1.VirtualMachineFailure {
			problem = text.Excerpt(c.Message)
		}
	}
	if vm.Status.StartFailure != nil {
		problem = "the VM fails to start"
	}
	needsRecovery := func(c kubevirtv1.VirtualMachineCondition) bool {
		return c.Type == kubevirtv1.VirtualMachineManualRecoveryRequired && c.Status == corev1.ConditionTrue
	}
	if slices.ContainsFunc(vm.Status.Conditions, needsRecovery) {
		problem = "its storage migration was interrupted; put the original claims back into the VM"
	}
	return v1alpha1.MemberPending, problem
}

// isPoweringOff reports whether the member shuts down and will then stay off.
func (m *Member) isPoweringOff() bool {
	if m.Phase != v1alpha1.MemberStopping {
		return false
	}
	next, _ := phaseWithoutVMI(m.VM)
	return next == v1alpha1.MemberOff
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

// volumeAffinityConflict matches the scheduler's present and former words for nodes that cannot reach a pod's volumes.
var volumeAffinityConflict = regexp.MustCompile(`PersistentVolume's node affinity|volume node affinity conflict`)

// claimNotFound matches KubeVirt's words for a VMI that gets no pod until its claim exists.
var claimNotFound = regexp.MustCompile(`PVC \S+ does not exist`)

func (o *Objects) setPending(m *Member) {
	m.Phase, m.Since = v1alpha1.MemberPending, m.VMI.CreationTimestamp.Time
	if c := condition(m.VMI, kubevirtv1.VirtualMachineInstanceSynchronized); c.Status == corev1.ConditionFalse {
		m.Problem = text.Excerpt(c.Message)
	}
	if c := condition(m.VMI, kubevirtv1.VirtualMachineInstanceConditionType(corev1.PodScheduled)); c.Reason == corev1.PodReasonUnschedulable {
		m.Unschedulable, m.Problem = true, problemNoNode
		m.isPinned = volumeAffinityConflict.MatchString(c.Message)
		if o.isPinnedByISO(m) {
			m.Problem += "; " + pinnedISO
		}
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
