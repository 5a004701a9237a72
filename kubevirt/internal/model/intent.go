package model

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// matchesUID reports whether an annotation that names uid belongs to this VM. Annotations are copied when a VM is
// cloned or recreated. Older annotations name no UID.
func (r *VM) matchesUID(uid string) bool { return uid == "" || uid == r.UID }

// powerFacts leaves out what takes longer to work out.
func (m *Machine) powerFacts() record.PowerFacts {
	facts := record.PowerFacts{
		RunStrategy: m.VM.RunStrategy, Saved: m.VM.Annotations.StoppedRunStrategy, Preferred: m.VM.Annotations.RunStrategy,
		PendingStart: m.PendingStart, Hold: m.Hold(), CutOffVMI: m.cutOffUID,
		HasStopRequest: m.HasRequest(ActionStop) && !m.HasRequest(ActionStart), HasStartRun: m.HasStartRun(),
	}
	if facts.Hold != nil { // a stop of an earlier VMI is remembered too
		isCurrentVMI := m.VMI != nil && m.PoweredOffUID == m.VMI.UID
		facts.IsStoppedDuringHold = m.PoweredOffUID == facts.Hold.VMI || isCurrentVMI
	}
	return facts
}

// Intent returns what the VM is meant to do.
func (m *Machine) Intent() record.Intent {
	facts := m.powerFacts()
	facts.KubeVirtRuns = !m.WillBeOff()
	facts.IsRestartDue = m.IsRestartDue()
	return facts.Intent()
}

// UserStrategy is the Strategy of [Machine.Intent], for the rules that the Power depends on.
func (m *Machine) UserStrategy() RunStrategy {
	facts := m.powerFacts()
	return facts.Intent().Strategy
}

// IsStartPending reports whether the VM has a start that has yet to happen, and that nobody has overruled.
func (m *Machine) IsStartPending() bool {
	if !m.PendingStart.IsWaiting() {
		return false
	}
	facts := m.powerFacts()
	return facts.IsStartWanted()
}

// HasStartRun reports whether the waiting start has led to a VMI, which may have ended since.
func (m *Machine) HasStartRun() bool {
	start := m.PendingStart
	mayBeRequested := start.IsWaiting() && start.LastRun != "" && m.VM.RunStrategy != Halted
	return mayBeRequested && m.LastRun() != start.LastRun
}

// Baseline records the state of a VM that is off or shutting down, so that [Machine.WasStoppedSince] can tell later
// whether someone has stopped it through Kubernetes. Such a stop halts the VM, adds a stop request or ends the grace period.
func (m *Machine) Baseline(now time.Time) record.Baseline {
	baseline := record.Baseline{Strategy: m.VM.RunStrategy}
	if !m.IsActive() {
		return baseline
	}
	// The server's own stop may yet add a stop request, which must not count as someone else's.
	isStopInFlight := m.PendingStart.IsStopInFlight(now)
	baseline.NoStopRequest = !m.HasRequest(ActionStop) && !isStopInFlight
	// Likewise, its own forced stop may yet take the grace period away.
	isForceInFlight := isStopInFlight && !m.PendingStart.Forced.IsZero()
	if m.VMI.Hardware.GracePeriod != 0 && !isForceInFlight {
		baseline.Graceful = m.VMI.UID
	}
	return baseline
}

// WasStoppedSince reports whether someone other than the server has stopped the VM.
func (m *Machine) WasStoppedSince(before record.Baseline) bool {
	facts := m.powerFacts()
	return facts.WasStoppedSince(before)
}

// LastRun returns a value that the next VMI changes for good, or "" if there is none at the moment. A finished VMI that
// remains has its UID. After any other, KubeVirt sets the VM's Ready condition anew (pkg/virt-controller/watch/vm:
// syncReadyConditionFromVMI).
func (m *Machine) LastRun() string {
	if m.VMI != nil {
		return m.VMI.UID
	}
	ready := m.VM.Conditions.Find("Ready")
	if ready == nil || ready.Reason != "VMINotExists" {
		return ""
	}
	return ready.Since.Format(time.RFC3339)
}
