package virt

import (
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

const defaultGrace = 30 // seconds; the default terminationGracePeriodSeconds

// reconcileVMI advances a VMI by one step of its lifecycle.
func (v *Virt) reconcileVMI(key store.Key) error {
	vmi, err := v.vmi(key)
	if err != nil {
		return err
	}
	if vmi == nil {
		v.domains.remove(key)
		return nil
	}
	var elapsed time.Duration
	v.domains.with(key, vmi.UID, func(dom *domain) { elapsed = dom.observePhase(vmi.Status.Phase, v.Clock.Now()) })
	switch vmi.Status.Phase {
	case kubevirtv1.VmPhaseUnset, kubevirtv1.Pending:
		return v.createLauncher(vmi)
	case kubevirtv1.Scheduling:
		return v.schedule(vmi, elapsed)
	case kubevirtv1.Scheduled:
		if err := v.advanceHotplugVolumes(vmi); err != nil {
			return err
		}
		return v.launch(vmi, elapsed)
	case kubevirtv1.Running:
		if err := v.syncRunning(vmi); err != nil {
			return err
		}
		return v.advanceHotplugVolumes(vmi) // after syncRunning, which updates the tray lock
	}
	return v.finalizeVMI(vmi)
}

func (v *Virt) updateVMI(vmi *vmiObject, f func(*vmiObject)) error {
	_, err := update(v.Store, resource.VirtualMachineInstances, keyOf(vmi), meta|status, func(cur *vmiObject) error {
		if cur.UID != vmi.UID {
			return errNoChange
		}
		before := cur.DeepCopy()
		f(cur)
		if equality.Semantic.DeepEqual(before, cur) {
			return errNoChange
		}
		return nil
	})
	return err
}

func (v *Virt) setPhase(vmi *vmiObject, p kubevirtv1.VirtualMachineInstancePhase) {
	vmi.Status.Phase = p
	vmi.Status.PhaseTransitionTimestamps = append(vmi.Status.PhaseTransitionTimestamps,
		kubevirtv1.VirtualMachineInstancePhaseTransitionTimestamp{Phase: p, PhaseTransitionTimestamp: v.now()})
}

func (v *Virt) createLauncher(vmi *vmiObject) error {
	if vmi.DeletionTimestamp != nil {
		return v.terminateVMI(vmi, kubevirtv1.Failed, nil)
	}
	state, message := v.checkVolumes(vmi)
	switch state {
	case volumesFailed:
		return v.terminateVMI(vmi, kubevirtv1.Failed, nil)
	case volumesWait:
		return nil // requeued when the volume changes
	case volumesMissing:
		return v.updateVMI(vmi, func(vmi *vmiObject) {
			v.setVMICondition(vmi, kubevirtv1.VirtualMachineInstanceSynchronized, corev1.ConditionFalse, reasonPVCNotFound, message)
		})
	}
	if err := v.syncPersistentState(vmi); err != nil {
		return err
	}
	pod := v.newLauncher(vmi)
	if err := create(v.Store, resource.Pods, pod); err != nil {
		return err
	}
	v.domains.with(keyOf(vmi), vmi.UID, func(dom *domain) { dom.pod = pod.Name })
	return v.updateVMI(vmi, func(vmi *vmiObject) {
		v.setScheduling(vmi, pod)
	})
}

func (v *Virt) setScheduling(vmi *vmiObject, pod *corev1.Pod) {
	removeVMICondition(vmi, kubevirtv1.VirtualMachineInstanceSynchronized)
	vmi.Status.ActivePods = map[typesUID]string{pod.UID: ""}
	v.setVMICondition(vmi, kubevirtv1.VirtualMachineInstanceReady, corev1.ConditionFalse, kubevirtv1.GuestNotRunningReason, "Guest VM is not reported as running")
	v.setPhase(vmi, kubevirtv1.Scheduling)
}

func (v *Virt) schedule(vmi *vmiObject, elapsed time.Duration) error {
	if vmi.DeletionTimestamp != nil {
		return v.terminateVMI(vmi, kubevirtv1.Failed, nil)
	}
	if v.requeueIfPending(vmi, v.Delays.Schedule-elapsed) {
		return nil
	}
	node, reason := v.pickNode(vmi)
	if node == "" {
		if err := v.updateLauncher(vmi, func(p *corev1.Pod) { v.setPodUnschedulable(p, reason) }); err != nil {
			return err
		}
		return v.updateVMI(vmi, func(vmi *vmiObject) {
			v.setVMICondition(vmi, kubevirtv1.VirtualMachineInstanceConditionType(corev1.PodScheduled), corev1.ConditionFalse, corev1.PodReasonUnschedulable, reason)
		})
	}
	if err := v.updateLauncher(vmi, func(p *corev1.Pod) { v.setPodRunning(p, node) }); err != nil {
		return err
	}
	return v.updateVMI(vmi, func(vmi *vmiObject) { v.setScheduled(vmi, node) })
}

func (v *Virt) setScheduled(vmi *vmiObject, node string) {
	removeVMICondition(vmi, kubevirtv1.VirtualMachineInstanceConditionType(corev1.PodScheduled))
	vmi.Status.NodeName = node
	for uid := range vmi.Status.ActivePods {
		vmi.Status.ActivePods[uid] = node
	}
	if vmi.Labels == nil {
		vmi.Labels = map[string]string{}
	}
	vmi.Labels[kubevirtv1.NodeNameLabel] = node
	v.setPhase(vmi, kubevirtv1.Scheduled)
}

func (v *Virt) launch(vmi *vmiObject, elapsed time.Duration) error {
	if vmi.DeletionTimestamp != nil {
		return v.terminateVMI(vmi, kubevirtv1.Failed, nil)
	}
	if v.requeueIfPending(vmi, v.Delays.Launch-elapsed) {
		return nil
	}
	if !allMounted(vmi) {
		if v.requeueIfPending(vmi, launcherTimeout-elapsed) {
			return nil
		}
		return v.terminateVMI(vmi, kubevirtv1.Failed, nil)
	}
	if b, _ := v.guestBehaviour(vmi); b.StartFail { // powerOn reports invalid annotations
		return v.terminateVMI(vmi, kubevirtv1.Failed, nil)
	}
	v.powerOn(vmi)
	v.recordEvent(vmi, "Started", "The machine has power")
	return v.updateVMI(vmi, v.setRunning)
}

func (v *Virt) powerOn(vmi *vmiObject) {
	m, contentErr := v.guestMachine(vmi)
	b, behaviourErr := v.guestBehaviour(vmi)
	v.domains.with(keyOf(vmi), vmi.UID, func(dom *domain) {
		now := v.Clock.Now()
		dom.guest = guest.Start(m, b, now)
		dom.guest.RecordError(now, errors.Join(contentErr, behaviourErr))
		dom.observePhase(kubevirtv1.Running, now)
		if vmi.Spec.StartStrategy != nil && *vmi.Spec.StartStrategy == kubevirtv1.StartStrategyPaused {
			dom.guest.Pause(now)
		}
	})
}

// requeueIfPending requeues the VMI after d and returns true, unless d has already elapsed.
func (v *Virt) requeueIfPending(vmi *vmiObject, d time.Duration) bool {
	if d <= 0 {
		return false
	}
	v.enqueueAfter(resource.VirtualMachineInstances, keyOf(vmi), d)
	return true
}

// terminateVMI moves a VMI and its pod to a final phase. results are the guest's status annotations, if any.
func (v *Virt) terminateVMI(vmi *vmiObject, phase kubevirtv1.VirtualMachineInstancePhase, results map[string]string) error {
	v.domains.with(keyOf(vmi), vmi.UID, func(dom *domain) { dom.terminal.Close() })
	var isPodDeleted bool
	err := v.updateLauncher(vmi, func(p *corev1.Pod) {
		isPodDeleted = p.DeletionTimestamp != nil
		v.setPodEnded(p, phase)
	})
	if err != nil {
		return err
	}
	v.recordEvent(vmi, "Stopped", "The machine has ended, phase "+string(phase))
	// When a guest exits by itself, virt-handler reports that before virt-controller sees the pod end.
	if phase == kubevirtv1.Succeeded && !isPodDeleted && vmi.DeletionTimestamp == nil {
		if err := v.updateVMI(vmi, func(vmi *vmiObject) { v.setFinal(vmi, phase, results) }); err != nil {
			return err
		}
	}
	return v.updateVMI(vmi, func(vmi *vmiObject) {
		v.setFinal(vmi, phase, results)
		v.setVMICondition(vmi, kubevirtv1.VirtualMachineInstanceReady, corev1.ConditionFalse, kubevirtv1.PodTerminatingReason, "virt-launcher pod is terminating")
	})
}

func (v *Virt) setFinal(vmi *vmiObject, phase kubevirtv1.VirtualMachineInstancePhase, results map[string]string) {
	if vmi.IsFinal() {
		return
	}
	delete(vmi.Annotations, guest.KeyDo)
	setGuestAnnotations(vmi, results)
	for _, c := range []kubevirtv1.VirtualMachineInstanceConditionType{kubevirtv1.VirtualMachineInstanceAgentConnected,
		kubevirtv1.VirtualMachineInstancePaused, kubevirtv1.VirtualMachineInstanceSynchronized, kubevirtv1.VirtualMachineInstanceConditionType(corev1.PodScheduled)} {
		removeVMICondition(vmi, c)
	}
	v.setVMICondition(vmi, kubevirtv1.VirtualMachineInstanceReady, corev1.ConditionFalse, kubevirtv1.GuestNotRunningReason, "Guest VM is not reported as running")
	v.setPhase(vmi, phase)
}

// finalizeVMI completes the deletion of a terminated VMI or its pod.
func (v *Virt) finalizeVMI(vmi *vmiObject) error {
	pod, err := v.launcher(vmi)
	if err != nil {
		return err
	}
	if pod != nil && (vmi.DeletionTimestamp != nil || pod.DeletionTimestamp != nil) {
		zero := int64(0)
		if _, _, err := v.Store.Delete(resource.Pods, keyOf(pod), metav1.DeleteOptions{GracePeriodSeconds: &zero}); ignoreNotFound(err) != nil {
			return err
		}
	}
	if vmi.DeletionTimestamp == nil {
		return nil
	}
	return v.removeFinalizer(vmi, kubevirtv1.VirtualMachineInstanceFinalizer)
}

func (v *Virt) setVMICondition(vmi *vmiObject, t kubevirtv1.VirtualMachineInstanceConditionType, s corev1.ConditionStatus, reason, message string) {
	c := kubevirtv1.VirtualMachineInstanceCondition{Type: t, Status: s, Reason: reason, Message: message, LastTransitionTime: v.now()}
	for i, old := range vmi.Status.Conditions {
		if old.Type == t {
			if old.Status == s {
				c.LastTransitionTime = old.LastTransitionTime
			}
			vmi.Status.Conditions[i] = c
			return
		}
	}
	vmi.Status.Conditions = append(vmi.Status.Conditions, c)
}

func removeVMICondition(vmi *vmiObject, t kubevirtv1.VirtualMachineInstanceConditionType) {
	vmi.Status.Conditions = slices.DeleteFunc(vmi.Status.Conditions, func(c kubevirtv1.VirtualMachineInstanceCondition) bool { return c.Type == t })
}
