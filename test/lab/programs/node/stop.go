package node

import (
	"time"

	v1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest"
)

const defaultGracePeriod = 30 * time.Second // KubeVirt's default

// stopRequest is a VMI shutdown in progress.
type stopRequest struct {
	remaining time.Duration // until its guest is killed
	reason    string
	// clean makes the kill count as Succeeded, as virt-handler does for a grace period of 0.
	clean bool
}

// pendingStop returns nil unless the VMI or its launcher pod is being deleted.
func (f *Fleet) pendingStop(vmi *v1.VirtualMachineInstance) *stopRequest {
	cause := ""
	if vmi.DeletionTimestamp != nil {
		cause = "VMI was deleted"
	}
	pods := f.podsOf(vmi)
	for _, p := range pods {
		if p.DeletionTimestamp != nil && cause == "" {
			cause = "launcher pod was deleted"
		}
	}
	if cause == "" {
		return nil
	}
	grace := defaultGracePeriod
	if g := vmi.Spec.TerminationGracePeriodSeconds; g != nil {
		grace = time.Duration(*g) * time.Second
	}
	s := &stopRequest{remaining: grace - f.timers.elapsed(vmi.UID, "stop"), reason: cause + ", killed after the grace period"}
	if grace == 0 {
		s.reason, s.clean = cause+", no grace period", true
	}
	for _, p := range pods { // the pod's grace period may be shorter
		if g := p.DeletionGracePeriodSeconds; p.DeletionTimestamp != nil && g != nil {
			if remaining := time.Duration(*g)*time.Second - f.timers.elapsed(p.UID, "terminating"); remaining < s.remaining {
				s = &stopRequest{remaining: remaining, reason: "launcher pod was killed"}
			}
		}
	}
	return s
}

// finalPhase maps a guest's final state to a VMI phase.
func (f *Fleet) finalPhase(vmi *v1.VirtualMachineInstance, state guest.State) v1.VirtualMachineInstancePhase {
	if state == guest.Off {
		return v1.Succeeded
	}
	if s := f.pendingStop(vmi); state == guest.Killed && s != nil && s.clean {
		return v1.Succeeded
	}
	return v1.Failed
}
