package plan

import (
	"math"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// shutdownTimeout is how long a pending start waits beyond the grace period of the previous VMI.
const shutdownTimeout = 30 * time.Minute

// pendingStartStep starts the VM once nothing is in the way. Every write tests the resourceVersion, so a concurrent
// request wins and only one replica succeeds.
func pendingStartStep(m *model.Machine, in Input) Step {
	start := m.PendingStart
	switch {
	case !start.IsWaiting(), start.IsNewerFormat(), !m.VM.Deleted.IsZero():
		return Step{}
	case m.WasStoppedSince(start.Baseline):
		// A concurrent ForceOff leaves the same trace as a stop through Kubernetes.
		return endStart(m, record.StartCancelled, remedy.Without("Cancelled, because the VM was stopped through Kubernetes or by a concurrent ForceOff."), in.Now)
	case start.IsStopInFlight(in.Now):
		return Step{Due: start.NotBefore}
	case m.BootAction().Is(model.ActionCancelling): // the template still boots the image
		return waitToStart(m, in.Now)
	case m.NeedsManualRecovery() && !m.IsActive():
		return endStart(m, record.StartFailed, remedy.Without(model.ManualRecoveryReason), in.Now)
	case m.HasStartBegun(), m.HasStartRun():
		step := endStart(m, record.StartDone, remedy.Failure{}, in.Now)
		step.ReadsLive = !m.HasRequest(model.ActionStart) // the VMI watch may be behind
		return step
	case start.HidesStop(m.VM.RunStrategy):
		next := *start
		next.Strategy = m.VM.RunStrategy
		return Step{Calls: []Call{{Verb: Annotate, PendingStart: &next, TestsVersion: true}}}
	case mustForceAgain(m, in):
		r := in.planner(m)
		r.repeatsStop = true
		return Step{Calls: r.startLater(r.forceCalls()...), ReadsLive: true, Log: Log{Message: "repeated the forced stop of the previous guest"}}
	}
	call, ok := startCall(m, in.Now)
	if !ok || call.mustWait(m) {
		return waitToStart(m, in.Now)
	}
	call.TestsVersion = true
	calls := []Call{call}
	if call.StartsVMI() {
		calls = withTemplatePatch(m, calls, in.TemplatePatch())
	}
	return Step{
		Calls: calls, Log: Log{Message: "reconciled pending start"},
		OnRefusal: func(why remedy.Failure) Step { return endStart(m, record.StartFailed, why, in.Now) },
	}
}

func endStart(m *model.Machine, outcome record.StartState, why remedy.Failure, now time.Time) Step {
	step := Step{
		Calls: []Call{{Verb: Annotate, PendingStart: m.PendingStart.WithOutcome(outcome, why, now), TestsVersion: true}},
		Log:   Log{Message: "reconciled pending start", Reason: why.String()},
	}
	if outcome == record.StartFailed {
		step.Log = Log{Message: StartFailedMessage, Reason: why.String(), IsWarning: true}
	}
	return step
}

// StartFailedMessage is logged when an accepted power-on will not happen.
const StartFailedMessage = "pending start failed"

// mustForceAgain reports whether the writer of a forced restart has died, or could not tell whether its stop arrived.
// After a minute the guest gets its grace period.
func mustForceAgain(m *model.Machine, in Input) bool {
	start := m.PendingStart
	wasInterrupted := !start.Forced.IsZero() && !start.NotBefore.IsZero()
	if !wasInterrupted || model.IsStalled(start.Forced, in.Now) {
		return false
	}
	return m.IsStopping() && in.planner(m).canForce()
}

// startCall returns the next call towards the start, or false while it must wait.
func startCall(m *model.Machine, now time.Time) (call Call, ok bool) {
	start, strategy := *m.PendingStart, m.VM.RunStrategy
	start.NotBefore = time.Time{}
	keepsVMI := keepsFinishedVMI(m)
	awaitsVMI := (m.VMI != nil || m.VM.HasVMI) && !keepsVMI
	switch {
	case m.IsActive(), awaitsVMI, m.IsImporting(), strategy == model.WaitAsReceiver:
		return Call{}, false
	case keepsVMI && (strategy == model.Once || m.IsMediumWithheld()): // only Halted removes it
		start.Strategy = model.Halted
		start.LastRun = ""
		return Call{Verb: SetStrategy, RunStrategy: model.Halted, SavedStrategy: savedStrategy(m), PendingStart: &start}, true
	case strategy == model.Halted && !m.NeedsStartRequest(m.UserStrategy()):
		return Call{Verb: SetStrategy, RunStrategy: m.UserStrategy(), PendingStart: start.WithOutcome(record.StartDone, remedy.Failure{}, now)}, true
	case strategy == model.Halted:
		start.Strategy = m.UserStrategy()
		start.LastRun = m.LastRun()
		return Call{Verb: SetStrategy, RunStrategy: start.Strategy, PendingStart: &start}, true
	case start.LastRun == "" && m.LastRun() != "":
		start.LastRun = m.LastRun()
		return Call{Verb: Annotate, PendingStart: &start}, true
	default:
		return Call{Verb: RequestStart}, true
	}
}

// keepsFinishedVMI is true under Manual and Once. Any other finished VMI is on its way out.
func keepsFinishedVMI(m *model.Machine) bool {
	if m.VMI == nil || !m.VMI.Deleted.IsZero() {
		return false
	}
	return m.VM.RunStrategy == model.Once || m.IsStartIgnored()
}

// waitToStart fails a pending start whose previous VMI does not go away. Imports and snapshots have timeouts of their
// own.
func waitToStart(m *model.Machine, now time.Time) Step {
	if m.IsImporting() || m.StorageOperation() != "" {
		return Step{}
	}
	timeout := shutdownTimeout
	if m.VMI != nil {
		timeout += time.Duration(min(max(m.VMI.Hardware.GracePeriod, 0), math.MaxInt32)) * time.Second
	}
	if deadline := m.PendingStart.Since.Add(timeout); now.Before(deadline) {
		return Step{Due: deadline}
	}
	return endStart(m, record.StartFailed, remedy.Without("The previous VMI did not end within "+timeout.String()+". Check its node, then power on again."), now)
}

// bootMediumFailed reports whether the override targets the virtual CD and its import has failed.
func bootMediumFailed(m *model.Machine) bool {
	return m.Medium(redfish.MediaCd).Is(model.MediaFailed) && m.Override().BootsVirtualCD()
}

// stuckStartStep halts a VM that is stuck on a volume and turns its start into a pending start. That fails at once if
// the VM was to boot from the medium.
func stuckStartStep(m *model.Machine, in Input) Step {
	// A VM that has requests or still reads as Halted does not reflect its start yet.
	isSettled := len(m.VM.Requests) == 0 && m.VM.RunStrategy != model.Halted && !m.PendingStart.IsWaiting()
	canHalt := m.VM.Deleted.IsZero() && m.StorageOperation() == ""
	if !isSettled || !canHalt {
		return Step{}
	}
	if !in.VolumesSynced || !m.IsStuckOnVolume() {
		return Step{}
	}
	r := in.planner(m)
	calls := r.startLater(r.haltCalls(false)...)
	var why remedy.Failure
	if bootMediumFailed(m) {
		why = model.ImportFailed(m.Medium(redfish.MediaCd).Failure())
		calls[0].PendingStart = calls[0].PendingStart.WithOutcome(record.StartFailed, why, in.Now)
	}
	// An eject must never stop a running guest, hence the live read.
	return Step{Calls: calls, ReadsLive: true, Log: Log{Message: "aborted a start that waited for a missing medium", Reason: why.String(), IsWarning: true}}
}

// staleStrategyStep removes a saved run strategy that would be wrong after the next stop.
func staleStrategyStep(m *model.Machine, _ Input) Step {
	if !m.HasStaleStrategy() || !m.VM.Deleted.IsZero() {
		return Step{}
	}
	patch := Patch{Spec: []Operation{testRunStrategy(m)}}
	patch.SetAnnotation(m, markers.StoppedRunStrategy, "")
	// A refusal is not worth repeating before the VM changes.
	return Step{Calls: patchCalls(patch), OnRefusal: func(remedy.Failure) Step { return Step{} }}
}
