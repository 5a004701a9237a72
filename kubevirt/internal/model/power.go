package model

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// IsActive reports whether there is a VMI that is not in a final phase.
func (m *Machine) IsActive() bool { return m.VMI != nil && !m.VMI.IsFinal() }

// HasLiveLauncher reports whether the VMI has failed while its virt-launcher pod still runs, and perhaps the guest too.
// virt-handler fails a VMI whose domain it cannot find, for example after a restart of its own. virt-controller changes
// the reason of the Ready condition once the pod goes down (pkg/virt-controller/watch/vmi: syncReadyConditionFromPod).
func (r *VMI) HasLiveLauncher() bool {
	if r == nil || r.Phase != PhaseFailed || r.RunningSince.IsZero() {
		return false
	}
	ready := r.Conditions.Find("Ready")
	return ready != nil && (ready.Status == "True" || ready.Reason == "GuestNotRunning")
}

// HasRequest reports whether the VM's status has a state change request with the action.
func (m *Machine) HasRequest(action string) bool {
	for _, r := range m.VM.Requests {
		namesCurrentVMI := m.VMI != nil && r.UID == m.VMI.UID
		if r.Action == action && (action == ActionStart || namesCurrentVMI) {
			return true
		}
	}
	return false
}

// Actions of a VM's stateChangeRequests.
const (
	ActionStart = "Start"
	ActionStop  = "Stop"
)

// IsStopping reports whether an active VMI is shutting down or has been asked to.
func (m *Machine) IsStopping() bool {
	if !m.IsActive() {
		return false
	}
	return m.isVMIToldToStop() || m.VM.RunStrategy == Halted && !m.VMLagsVMI()
}

// isVMIToldToStop reports whether the VMI, which must exist, is being deleted or has had a stop request.
func (m *Machine) isVMIToldToStop() bool {
	return !m.VMI.Deleted.IsZero() || m.VMI.UID == m.StoppingUID
}

// WillStart reports whether KubeVirt will create a VMI when none is active (pkg/virt-controller/watch/vm:
// syncRunStrategy).
func (m *Machine) WillStart() bool {
	if m.vmiExpected || m.HasRequest(ActionStart) && !m.IsStartIgnored() {
		return true
	}
	switch m.VM.RunStrategy {
	case Always:
		return true
	case Once:
		return m.VMI == nil || !m.VMI.Deleted.IsZero()
	case RerunOnFailure:
		if m.VMI != nil {
			return m.VMI.Phase == PhaseFailed && m.VMI.UID != m.StoppingUID
		}
		return m.VM.StatusStrategy != RerunOnFailure
	default:
		return false
	}
}

// WillRestart reports whether KubeVirt will replace the VMI that is stopping. With run strategy Always, a stop request
// or a deleted VMI amounts to a restart.
func (m *Machine) WillRestart() bool {
	if !m.IsStopping() {
		return false
	}
	return m.HasRequest(ActionStart) || m.VM.RunStrategy == Always || m.VM.RunStrategy == Once
}

// WillBeOff reports whether the VM is off or will be without further action.
func (m *Machine) WillBeOff() bool {
	if m.IsActive() {
		return m.IsStopping() && !m.WillRestart()
	}
	return !m.WillStart()
}

// HasStartBegun reports whether a VMI is starting or running, or KubeVirt is about to create one.
func (m *Machine) HasStartBegun() bool {
	if m.IsActive() {
		return !m.IsStopping()
	}
	return m.WillStart()
}

// HasRunningGuest reports whether a guest runs and has not been asked to stop.
func (m *Machine) HasRunningGuest() bool { return m.IsActive() && m.VMI.HasRun() && !m.IsStopping() }

// HasCrashed reports whether the VMI has failed by itself. A stop also leaves it Failed, if it is forced or the guest has
// not run.
func (m *Machine) HasCrashed() bool {
	if m.VMI == nil || m.VMI.Phase != PhaseFailed {
		return false
	}
	return m.VMI.Deleted.IsZero() && !m.Stopped
}

// HasGracePeriod reports whether the VMI's grace period is longer than the one second of a forced restart.
func (m *Machine) HasGracePeriod() bool {
	grace := m.VMI.Hardware.GracePeriod
	return grace < 0 || grace > 1
}

// GraceSeconds returns the VMI's grace period, or KubeVirt's default if it has none.
func (r *VMI) GraceSeconds() int64 {
	if r.Hardware.GracePeriod < 0 {
		return 30
	}
	return r.Hardware.GracePeriod
}

// WithoutRequests returns the machine as it would be without state change requests.
func (m *Machine) WithoutRequests() *Machine {
	vm, next := *m.VM, *m
	vm.Requests = nil
	next.VM, next.StoppingUID = &vm, ""
	return &next
}

// HasStaleStrategy reports whether a run strategy is saved for the next start although another client has since started
// the VM or changed its run strategy.
func (m *Machine) HasStaleStrategy() bool {
	return m.VM.RunStrategy != Halted && m.VM.Annotations.StoppedRunStrategy != ""
}

// IsStartBlocked reports whether a start must wait until KubeVirt has deleted a finished VMI. RerunOnFailure and Once
// do not replace a finished VMI, and KubeVirt rejects a start while a failed one exists.
func (m *Machine) IsStartBlocked() bool {
	if m.VMI == nil || m.IsActive() {
		return false
	}
	if m.VM.RunStrategy == Halted {
		to := m.UserStrategy()
		return to == Once || to == RerunOnFailure
	}
	return m.VM.RunStrategy == RerunOnFailure && m.VMI.Phase == PhaseFailed
}

// NeedsStartRequest reports whether setting the run strategy is not enough to start a Halted VM. RerunOnFailure starts
// it only if virt-controller has seen another run strategy before.
func (m *Machine) NeedsStartRequest(to RunStrategy) bool {
	return to == Manual || to == RerunOnFailure && m.VM.StatusStrategy == RerunOnFailure
}

// IsStartIgnored reports whether KubeVirt would ignore a start request. With Manual, a finished VMI remains until a
// stop is requested, and a guest that exits early leaves its start request behind.
func (m *Machine) IsStartIgnored() bool {
	hasFinishedVMI := m.VMI != nil && m.VMI.IsFinal()
	return m.VM.RunStrategy == Manual && hasFinishedVMI && !m.isVMIToldToStop()
}

func (m *Machine) IsPaused() bool {
	return m.IsActive() && m.VMI.Phase == PhaseRunning && m.VMI.Conditions.IsTrue("Paused")
}

// CriticalAfter is how long a VMI may be unschedulable before its health is Critical.
const CriticalAfter = 10 * time.Minute

// UnschedulableSince returns since when and why the VMI is unschedulable, or the zero time if it is not.
func (m *Machine) UnschedulableSince() (since time.Time, reason string) {
	c := m.VMI.Conditions.Find("PodScheduled")
	if c == nil || c.Status != "False" {
		return time.Time{}, ""
	}
	if c.Since.IsZero() {
		return m.VMI.Created, c.Message
	}
	return c.Since, c.Message
}

// ResetTypes lists the allowable reset types, which do not depend on the VM's state.
var ResetTypes = []redfish.ResetType{
	redfish.ResetOn, redfish.ResetForceOn, redfish.ResetForceOff, redfish.ResetGracefulShutdown, redfish.ResetGracefulRestart,
	redfish.ResetForceRestart, redfish.ResetPowerCycle, redfish.ResetPushPowerButton, redfish.ResetPause, redfish.ResetResume,
}

// Protection is the policy for resetting a control-plane member while another member is down.
type Protection uint8

const (
	ProtectionOff Protection = iota
	ProtectionWarn
	ProtectionRefuse
	// ProtectionDefault is no value of the annotation. See [Machine.Protection].
	ProtectionDefault
)

// protections parses [markers.ResetProtection].
var protections = map[string]Protection{"Warn": ProtectionWarn, "Refuse": ProtectionRefuse}

// IsReady reports whether the guest is running, ready and not stopping.
func (m *Machine) IsReady() bool {
	if !m.HasVM() || !m.VM.Deleted.IsZero() {
		return false
	}
	isRunning := m.IsActive() && m.VMI.Phase == PhaseRunning
	if !isRunning || m.IsStopping() || m.IsPaused() {
		return false
	}
	return m.VMI.Conditions.IsTrue("Ready") || m.VM.HealthyVMI == m.VMI.UID
}
