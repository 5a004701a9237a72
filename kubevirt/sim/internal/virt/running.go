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

// run looks at a running guest.
func (v *Virt) run(vmi *vmiObject) error {
	if v.nodeDown(vmi.Status.NodeName) {
		return v.nodeLost(vmi)
	}
	pod, err := v.launcher(vmi)
	if err != nil {
		return err
	}
	if pod == nil {
		return v.finish(vmi, kubevirtv1.Failed, nil) // removed without grace: the process is gone
	}
	seen := v.look(vmi, pod)
	if err := v.carryOut(vmi, seen.happened); err != nil {
		return err
	}
	v.noted(vmi, len(seen.happened))
	if seen.end != "" {
		return v.finish(vmi, seen.end, seen.results)
	}
	if !seen.wake.IsZero() {
		v.enqueueAfter(resource.VirtualMachineInstances, keyOf(vmi), max(seen.wake.Sub(v.Clock.Now()), time.Millisecond))
	}
	ready := v.readiness(vmi, seen)
	if err := v.changeLauncher(vmi, func(p *corev1.Pod) { v.setPodReady(p, ready) }); err != nil {
		return err
	}
	failure := v.syncError(vmi)
	return v.changeVMI(vmi, func(vmi *vmiObject) {
		v.reportGuest(vmi, seen, ready)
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
		if s.HotplugVolume != nil && mounted(&s) && volumeNamed(vmi.Spec.Volumes, s.Name) == nil && v.holdsTray(vmi) {
			return fmt.Sprintf(format, "SyncVMI", 9, "operation failed: timed out waiting to open tray of '"+s.Target+"' after 5.0s")
		}
	}
	return ""
}

// sight is what the node sees of a guest.
type sight struct {
	happened []guest.Event
	end      kubevirtv1.VirtualMachineInstancePhase // "" while it runs
	agent    bool
	ready    bool // for the instance's readiness probe
	results  map[string]string
	did      string    // the annotation that was carried out
	wake     time.Time // when to look again, zero for not before something happens
}

// look lets the guest react to what is asked of it.
func (v *Virt) look(vmi *vmiObject, pod *corev1.Pod) sight {
	m, badContent := v.machine(vmi)
	b, bad := v.behaviour(vmi)
	var s sight
	v.guests.use(keyOf(vmi), vmi.UID, func(in *instance) {
		now := v.Clock.Now()
		if in.guest == nil {
			in.guest = found(m, b, vmi.Annotations, now)
		}
		g := in.guest
		g.Attach(m)
		g.Behave(b)
		var badDo error
		if what := vmi.Annotations[guest.KeyDo]; what != "" {
			var done bool
			if done, badDo = g.Do(now, what); done {
				s.did = what
			}
		}
		g.Complain(now, errors.Join(badContent, bad, badDo))
		deadline, grace := in.stop(vmi, pod, now)
		s.see(g, vmi, now)
		if s.end == kubevirtv1.Failed && grace == 0 && g.State(now) == guest.Killed {
			s.end = kubevirtv1.Succeeded // as virt-handler decides
		}
		if !deadline.IsZero() && (s.wake.IsZero() || deadline.Before(s.wake)) {
			s.wake = deadline
		}
	})
	return s
}

// found is the guest of an instance that was there before this process.
func found(m guest.Machine, b guest.Behaviour, annotations map[string]string, now time.Time) *guest.Guest {
	if g, ok := guest.Restore(m, b, annotations); ok {
		return g
	}
	return guest.Start(m, b, now.Add(-settled))
}

// see looks at a guest from outside.
func (s *sight) see(g *guest.Guest, vmi *vmiObject, now time.Time) {
	switch g.State(now) {
	case guest.Off:
		s.end = kubevirtv1.Succeeded
	case guest.Crashed, guest.Killed:
		s.end = kubevirtv1.Failed
	case guest.Starting, guest.Up, guest.ShuttingDown:
	}
	s.agent, s.results = g.Agent(now), g.Results(now)
	if probe := vmi.Spec.ReadinessProbe; probe != nil {
		s.ready = g.Ready(now, probe.GuestAgentPing != nil || probe.Exec != nil)
	}
	s.wake = g.NextChange(now)
	s.happened = slices.Clone(g.Happened())
}

// noted forgets what has been carried out.
func (v *Virt) noted(vmi *vmiObject, n int) {
	v.guests.use(keyOf(vmi), vmi.UID, func(in *instance) {
		if in.guest != nil { // else another instance has the name now
			in.guest.Noted(n)
		}
	})
}

// stop presses the button of an instance that is to end, and kills it when its grace period is over. It returns
// when that is, zero while nobody stops it, and the grace period in seconds.
func (in *instance) stop(vmi *vmiObject, pod *corev1.Pod, now time.Time) (time.Time, int64) {
	deadline, grace := in.deadline(vmi, pod, now)
	if deadline.IsZero() {
		return deadline, grace
	}
	in.guest.PowerButton(now)
	if !now.Before(deadline) && !in.guest.State(now).Final() {
		in.guest.End(now, guest.Killed, fmt.Sprintf("grace period of %d s is over", grace))
	}
	return deadline, grace
}

func (in *instance) deadline(vmi *vmiObject, pod *corev1.Pod, now time.Time) (time.Time, int64) {
	if vmi.DeletionTimestamp == nil && pod.DeletionTimestamp == nil {
		return time.Time{}, 0
	}
	if in.stopping.IsZero() {
		in.stopping = now
	}
	grace := int64(defaultGrace)
	if g := vmi.Spec.TerminationGracePeriodSeconds; g != nil {
		grace = *g
	}
	deadline := in.stopping.Add(time.Duration(grace) * time.Second)
	if g := pod.DeletionGracePeriodSeconds; g != nil && *g < grace {
		if kill := in.stopping.Add(time.Duration(*g) * time.Second); kill.Before(deadline) {
			return kill, max(*g, 1) // killed with its pod, which is never a clean end
		}
	}
	return deadline, grace
}

// reportGuest writes what is seen into the status.
func (v *Virt) reportGuest(vmi *vmiObject, s sight, ready podReadiness) {
	if vmi.Annotations[guest.KeyDo] == s.did { // another one may have come meanwhile
		delete(vmi.Annotations, guest.KeyDo)
	}
	showResults(vmi, s.results)
	v.setVMICondition(vmi, kubevirtv1.VirtualMachineInstanceReady, ready.status, ready.reason, ready.message)
	if !s.agent {
		removeVMICondition(vmi, kubevirtv1.VirtualMachineInstanceAgentConnected)
		vmi.Status.GuestOSInfo = kubevirtv1.VirtualMachineInstanceGuestOSInfo{}
		return
	}
	v.setVMICondition(vmi, kubevirtv1.VirtualMachineInstanceAgentConnected, corev1.ConditionTrue, "", "")
	vmi.Status.GuestOSInfo = guestOS
}

func showResults(vmi *vmiObject, results map[string]string) {
	if vmi.Annotations == nil {
		vmi.Annotations = map[string]string{}
	}
	for key, value := range results {
		if vmi.Annotations[key] = value; value == "" {
			delete(vmi.Annotations, key)
		}
	}
}

// nodeLost is what is left to see of an instance on a dead node: it stays Running.
func (v *Virt) nodeLost(vmi *vmiObject) error {
	lost := podReadiness{status: corev1.ConditionFalse}
	if err := v.changeLauncher(vmi, func(p *corev1.Pod) { v.setPodReady(p, lost) }); err != nil {
		return err
	}
	return v.changeVMI(vmi, func(vmi *vmiObject) {
		v.setVMICondition(vmi, kubevirtv1.VirtualMachineInstanceReady, lost.status, lost.reason, lost.message)
	})
}
