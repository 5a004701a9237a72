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

// look reads a member's VM, instance and pods.
func (o *Objects) look(m *Member, askTarget bool) {
	if m.VMI == nil || m.VMI.IsFinal() {
		m.Phase, m.Problem = withoutInstance(m.VM)
		return
	}
	m.Instance, m.Host = m.VMI.UID, m.VMI.Status.NodeName
	launchers := o.launchers(m)
	switch migration := m.VMI.Status.MigrationState; {
	case m.Host != "" && !o.Hosts.Ready(m.Host):
		m.Phase, m.Problem = v1alpha1.MemberLost, "its host "+m.Host+" is not ready"
	case stopping(m):
		m.Phase = v1alpha1.MemberStopping
	case m.VMI.Status.Phase != kubevirtv1.Running:
		pending(m)
	case launchers > 1 || migration != nil && !migration.Completed && !migration.Failed:
		m.Phase = v1alpha1.MemberMigrating
	default:
		m.Started, m.Installer = started(m.VMI), bootsInstaller(&m.VMI.Spec)
		lookAhead(m, askTarget)
		check(m, askTarget)
	}
}

// lookAhead reads what the VM says of the next start. A disc that is ejected may stay in the instance until then.
func lookAhead(m *Member, askTarget bool) {
	if m.VM == nil || m.VM.Spec.Template == nil {
		return
	}
	next := &m.VM.Spec.Template.Spec
	m.Disc = !askTarget && hasDisc(&m.VMI.Spec) && hasDisc(next)
	if strategy, _ := m.VM.RunStrategy(); strategy != kubevirtv1.RunStrategyAlways {
		m.Hindrance = "with the run strategy " + string(strategy) + " it would stay off"
	} else if !m.Installer && bootsInstaller(next) {
		m.Hindrance = "its next start would boot from CD or network"
	}
}

func withoutInstance(vm *kubevirtv1.VirtualMachine) (phase v1alpha1.MemberPhase, problem string) {
	if vm == nil || vm.DeletionTimestamp != nil {
		return v1alpha1.MemberMissing, ""
	}
	if strategy, _ := vm.RunStrategy(); strategy != kubevirtv1.RunStrategyAlways && len(vm.Status.StateChangeRequests) == 0 {
		return v1alpha1.MemberOff, ""
	}
	for _, c := range vm.Status.Conditions {
		if c.Type == kubevirtv1.VirtualMachineFailure {
			problem = printable(c.Message)
		}
	}
	if vm.Status.StartFailure != nil {
		problem = "its starts fail"
	}
	return v1alpha1.MemberPending, problem
}

// launchers finds the member's pod, and counts those of its instance that have not ended.
func (o *Objects) launchers(m *Member) (n int) {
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

// Finished reports whether all containers of the pod have ended for good.
func Finished(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

func stopping(m *Member) bool {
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

func pending(m *Member) {
	m.Phase, m.Since = v1alpha1.MemberPending, m.VMI.CreationTimestamp.Time
	if c := condition(m.VMI, kubevirtv1.VirtualMachineInstanceSynchronized); c.Status == corev1.ConditionFalse {
		m.Problem = printable(c.Message)
	}
	if c := condition(m.VMI, kubevirtv1.VirtualMachineInstanceConditionType(corev1.PodScheduled)); c.Reason == corev1.PodReasonUnschedulable {
		m.Unschedulable, m.Problem = true, "no host is free for it"
	}
}

// SchedulerSays is the scheduler's reason for a member that is unschedulable.
func (m *Member) SchedulerSays() string {
	return condition(m.VMI, kubevirtv1.VirtualMachineInstanceConditionType(corev1.PodScheduled)).Message
}

// check sets since when the member passes all checks, or the first one that it fails.
func check(m *Member, askTarget bool) {
	agent := condition(m.VMI, kubevirtv1.VirtualMachineInstanceAgentConnected)
	m.Agent = agent.Status == corev1.ConditionTrue
	probe := readiness(m.Pod)
	verdict := Verdict{Instance: m.Instance}
	if askTarget {
		verdict = VerdictOf(m.VM)
	}
	switch {
	case condition(m.VMI, kubevirtv1.VirtualMachineInstancePaused).Status == corev1.ConditionTrue:
		m.Problem = "it is paused"
	case !m.Agent:
		m.Problem = "guest agent not connected"
	case probe.Status != corev1.ConditionTrue:
		m.Problem = "its readiness probe does not pass"
	case verdict.Instance != m.Instance:
		m.Problem = "the target cluster has not been asked about it yet"
	case verdict.Problem != "":
		m.Problem = printable(verdict.Problem)
	default: // virt-handler gives the agent's condition a time of probe alone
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

func started(vmi *kubevirtv1.VirtualMachineInstance) time.Time {
	for _, t := range vmi.Status.PhaseTransitionTimestamps {
		if t.Phase == kubevirtv1.Running {
			return t.PhaseTransitionTimestamp.Time
		}
	}
	return vmi.CreationTimestamp.Time
}

// bootsInstaller reports whether firmware tries the network, or a CD-ROM drive with a disc, before any disk. An override
// to the disk, as Ironic leaves one for good, is no installation.
func bootsInstaller(spec *kubevirtv1.VirtualMachineInstanceSpec) (installer bool) {
	first := uint(math.MaxUint)
	for _, d := range spec.Domain.Devices.Disks {
		if bootable(spec, d) && *d.BootOrder < first {
			first, installer = *d.BootOrder, d.CDRom != nil
		}
	}
	return installer || slices.ContainsFunc(spec.Domain.Devices.Interfaces, func(i kubevirtv1.Interface) bool { return i.BootOrder != nil && *i.BootOrder < first })
}

func hasDisc(spec *kubevirtv1.VirtualMachineInstanceSpec) bool {
	return slices.ContainsFunc(spec.Domain.Devices.Disks, func(d kubevirtv1.Disk) bool { return d.CDRom != nil && bootable(spec, d) })
}

func bootable(spec *kubevirtv1.VirtualMachineInstanceSpec, d kubevirtv1.Disk) bool {
	return d.BootOrder != nil && slices.ContainsFunc(spec.Volumes, func(v kubevirtv1.Volume) bool { return v.Name == d.Name })
}
