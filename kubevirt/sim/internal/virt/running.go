package virt

import (
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
)

// syncRunning advances a running VMI's guest and updates the status of the VMI and its pod.
func (v *Virt) syncRunning(vmi *vmiObject) error {
	if v.isNodeDown(vmi.Status.NodeName) {
		return v.reportNodeDown(vmi)
	}
	pod, err := v.launcher(vmi)
	if err != nil {
		return err
	}
	if pod == nil {
		return v.terminateVMI(vmi, kubevirtv1.Failed, nil) // force deletion of the pod killed the guest
	}
	observed := v.syncGuest(vmi, pod)
	if err := v.applyGuestEvents(vmi, observed.events); err != nil {
		return err
	}
	v.ackGuestEvents(vmi, len(observed.events))
	if observed.finalPhase != "" {
		return v.terminateVMI(vmi, observed.finalPhase, observed.results)
	}
	if !observed.requeueAt.IsZero() {
		v.enqueueAfter(resource.VirtualMachineInstances, keyOf(vmi), max(observed.requeueAt.Sub(v.Clock.Now()), time.Millisecond))
	}
	ready := v.readiness(vmi, observed)
	if err := v.updateLauncher(vmi, func(p *corev1.Pod) { v.setPodReady(p, ready) }); err != nil {
		return err
	}
	failure := v.syncError(vmi)
	return v.updateVMI(vmi, func(vmi *vmiObject) {
		v.reportGuest(vmi, observed, ready)
		if failure == "" {
			removeVMICondition(vmi, kubevirtv1.VirtualMachineInstanceSynchronized)
			return
		}
		v.setVMICondition(vmi, kubevirtv1.VirtualMachineInstanceSynchronized, corev1.ConditionFalse, "Synchronizing with the Domain failed.", failure)
	})
}

// syncError is what libvirt refuses to do to a running domain, as virt-handler reports it; empty for nothing.
func (v *Virt) syncError(vmi *vmiObject) string {
	const format = `server error. command %s failed: "LibvirtError(Code=%d, Domain=10, Message='%s')"`
	if vmi.DeletionTimestamp != nil && hasVMICondition(vmi, kubevirtv1.VirtualMachineInstancePaused) {
		return fmt.Sprintf(format, "Shutdown", 55, "Requested operation is not valid: domain is not running")
	}
	for _, s := range vmi.Status.VolumeStatus {
		if s.HotplugVolume != nil && isMounted(&s) && volumeNamed(vmi.Spec.Volumes, s.Name) == nil && v.isTrayLocked(vmi) {
			return fmt.Sprintf(format, "SyncVMI", 9, "operation failed: timed out waiting to open tray of '"+s.Target+"' after 5.0s")
		}
	}
	return ""
}

// guestStatus is the node's view of a guest.
type guestStatus struct {
	events     []guest.Event
	finalPhase kubevirtv1.VirtualMachineInstancePhase // empty while running
	agent      bool
	ready      bool // result of the readiness probe
	results    map[string]string
	action     string    // the guest.KeyDo action that was performed
	requeueAt  time.Time // zero if no transition is scheduled
}

// syncGuest applies the VMI's spec, annotations and deletion to its guest and returns the guest's status.
func (v *Virt) syncGuest(vmi *vmiObject, pod *corev1.Pod) guestStatus {
	m, contentErr := v.guestMachine(vmi)
	b, behaviourErr := v.guestBehaviour(vmi)
	var s guestStatus
	v.domains.with(keyOf(vmi), vmi.UID, func(dom *domain) {
		now := v.Clock.Now()
		if dom.guest == nil {
			dom.guest = restoreGuest(m, b, vmi.Annotations, now)
		}
		g := dom.guest
		g.Attach(m)
		g.Behave(b)
		var actionErr error
		if action := vmi.Annotations[guest.KeyDo]; action != "" {
			var done bool
			if done, actionErr = g.Do(now, action); done {
				s.action = action
			}
		}
		g.RecordError(now, errors.Join(contentErr, behaviourErr, actionErr))
		deadline, grace := dom.enforceShutdown(vmi, pod, now)
		s.observe(g, vmi, now)
		dom.updateTerminal(now)
		if s.finalPhase == kubevirtv1.Failed && grace == 0 && g.State(now) == guest.Killed {
			s.finalPhase = kubevirtv1.Succeeded // as virt-handler decides
		}
		if !deadline.IsZero() && (s.requeueAt.IsZero() || deadline.Before(s.requeueAt)) {
			s.requeueAt = deadline
		}
	})
	return s
}

// restoreGuest returns a guest for a VMI that was already Running when first observed.
func restoreGuest(m guest.Machine, b guest.Behaviour, annotations map[string]string, now time.Time) *guest.Guest {
	if g, ok := guest.Restore(m, b, annotations); ok {
		return g
	}
	return guest.Start(m, b, now.Add(-seededUptime))
}

func (s *guestStatus) observe(g *guest.Guest, vmi *vmiObject, now time.Time) {
	switch g.State(now) {
	case guest.Off:
		s.finalPhase = kubevirtv1.Succeeded
	case guest.Crashed, guest.Killed:
		s.finalPhase = kubevirtv1.Failed
	case guest.Starting, guest.Up, guest.ShuttingDown:
	}
	s.agent, s.results = g.Agent(now), g.Results(now)
	if probe := vmi.Spec.ReadinessProbe; probe != nil {
		s.ready = g.Ready(now, probe.GuestAgentPing != nil || probe.Exec != nil)
	}
	s.requeueAt = g.NextChange(now)
	s.events = slices.Clone(g.PendingEvents())
}

func (v *Virt) ackGuestEvents(vmi *vmiObject, n int) {
	v.domains.with(keyOf(vmi), vmi.UID, func(dom *domain) {
		if dom.guest != nil { // nil if the VMI was replaced
			dom.guest.AckEvents(n)
		}
	})
}

// enforceShutdown presses the power button of a terminating VMI and kills the guest after the grace period. It returns
// the kill deadline, which is zero if the VMI is not terminating, and the grace period in seconds.
func (dom *domain) enforceShutdown(vmi *vmiObject, pod *corev1.Pod, now time.Time) (time.Time, int64) {
	deadline, grace := dom.killDeadline(vmi, pod, now)
	if deadline.IsZero() {
		return deadline, grace
	}
	dom.guest.PowerButton(now)
	if !now.Before(deadline) && !dom.guest.State(now).Final() {
		dom.guest.End(now, guest.Killed, fmt.Sprintf("grace period of %d s is over", grace))
	}
	return deadline, grace
}

func (dom *domain) killDeadline(vmi *vmiObject, pod *corev1.Pod, now time.Time) (time.Time, int64) {
	if vmi.DeletionTimestamp == nil && pod.DeletionTimestamp == nil {
		return time.Time{}, 0
	}
	if dom.stoppingSince.IsZero() {
		dom.stoppingSince = now
	}
	grace := int64(defaultGrace)
	if g := vmi.Spec.TerminationGracePeriodSeconds; g != nil {
		grace = *g
	}
	deadline := dom.stoppingSince.Add(time.Duration(grace) * time.Second)
	if g := pod.DeletionGracePeriodSeconds; g != nil && *g < grace {
		if kill := dom.stoppingSince.Add(time.Duration(*g) * time.Second); kill.Before(deadline) {
			return kill, max(*g, 1) // a guest killed with its pod always counts as Failed
		}
	}
	return deadline, grace
}

func (v *Virt) reportGuest(vmi *vmiObject, s guestStatus, ready podReadiness) {
	if vmi.Annotations[guest.KeyDo] == s.action { // keep an action that was requested in the meantime
		delete(vmi.Annotations, guest.KeyDo)
	}
	setGuestAnnotations(vmi, s.results)
	v.setVMICondition(vmi, kubevirtv1.VirtualMachineInstanceReady, ready.status, ready.reason, ready.message)
	if !s.agent {
		removeVMICondition(vmi, kubevirtv1.VirtualMachineInstanceAgentConnected)
		vmi.Status.GuestOSInfo = kubevirtv1.VirtualMachineInstanceGuestOSInfo{}
		return
	}
	v.setVMICondition(vmi, kubevirtv1.VirtualMachineInstanceAgentConnected, corev1.ConditionTrue, "", "")
	vmi.Status.GuestOSInfo = guestOS
}

func setGuestAnnotations(vmi *vmiObject, results map[string]string) {
	if vmi.Annotations == nil {
		vmi.Annotations = map[string]string{}
	}
	for key, value := range results {
		if vmi.Annotations[key] = value; value == "" {
			delete(vmi.Annotations, key)
		}
	}
}

// reportNodeDown marks a VMI on a failed node as not ready. Its phase stays Running.
func (v *Virt) reportNodeDown(vmi *vmiObject) error {
	notReady := podReadiness{status: corev1.ConditionFalse}
	if err := v.updateLauncher(vmi, func(p *corev1.Pod) { v.setPodReady(p, notReady) }); err != nil {
		return err
	}
	return v.updateVMI(vmi, func(vmi *vmiObject) {
		v.setVMICondition(vmi, kubevirtv1.VirtualMachineInstanceReady, notReady.status, notReady.reason, notReady.message)
	})
}
