package plan

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Plan lists the API calls for a reset. It has none if the VM is in the requested state or on its way there.
type Plan struct {
	Calls []Call
	// Task is the ID of the pending start if the reconciler starts the VM later, and otherwise "".
	Task string
	// IsVisible reports whether a machine reflects the calls. The response waits for that.
	IsVisible func(*model.Machine) bool
	// Rejection says why the VM's state does not allow the reset, if it does not.
	Rejection remedy.Failure
	// Postponement says why the reset is not possible yet, or is empty.
	Postponement string
}

// Uses reports whether the plan has a call with one of the verbs.
func (p Plan) Uses(verbs ...Verb) bool {
	return slices.ContainsFunc(p.Calls, func(c Call) bool { return slices.Contains(verbs, c.Verb) })
}

// Forces reports whether a call of the plan skips the grace period.
func (p Plan) Forces() bool {
	return slices.ContainsFunc(p.Calls, func(c Call) bool { return c.Force || c.Verb == DeleteLauncher })
}

// IsForced reports whether the reset type cuts the power.
func IsForced(resetType redfish.ResetType) bool {
	return resetType == redfish.ResetForceOff || resetType == redfish.ResetForceRestart || resetType == redfish.ResetPowerCycle
}

// PowerPermissions holds the RBAC permissions that a plan may use.
type PowerPermissions struct{ Start, Stop, Restart, DeletePods bool }

func (p PowerPermissions) without(refused []Verb) PowerPermissions {
	return PowerPermissions{
		Start:      p.Start && !slices.Contains(refused, Start),
		Stop:       p.Stop && !slices.Contains(refused, Stop),
		Restart:    p.Restart && !slices.Contains(refused, Restart),
		DeletePods: p.DeletePods && !slices.Contains(refused, DeleteLauncher),
	}
}

// Reset plans a ComputerSystem.Reset. The tables testdata/reset*.txt specify it.
func Reset(m *model.Machine, resetType redfish.ResetType, in ResetInput) Plan {
	in.Allowed = in.Allowed.without(in.Refused)
	r := resetPlanner{m: m, resetType: resetType, ResetInput: in}
	switch {
	case !m.VM.Deleted.IsZero() && (resetType != redfish.ResetForceOff || !r.isOn()): // its guest can still be fenced
		return Plan{Rejection: remedy.Without("The VM is being deleted.")}
	case m.VM.RunStrategy == model.WaitAsReceiver:
		return Plan{Rejection: remedy.Without("The VM is waiting to receive a migration.")}
	case r.isOwnStartAborted():
		return Plan{Task: r.TaskID}
	}
	p := r.plan()
	if bootMediumFailed(m) && p.startsVM() {
		const ways = "The VM is set to boot from its CD: insert an image again, eject it, or disable the boot override. "
		return Plan{Rejection: model.ImportFailed(m.Medium(redfish.MediaCd).Failure()).WithPrefix(ways)}
	}
	if m.NeedsManualRecovery() && p.startsVM() {
		return Plan{Rejection: remedy.Without(model.ManualRecoveryReason)}
	}
	if r.overtakesBootAction(p) {
		p = r.cancellingBootAction(p)
	}
	p = r.withUnpause(p)
	p.Calls = withTemplatePatch(m, p.Calls, r.TemplatePatch)
	if reason := r.postponement(p); reason != "" {
		return Plan{Postponement: reason}
	}
	return p
}

// isOwnStartAborted reports whether an earlier attempt of this request has stored a pending start that has since failed or
// been cancelled. That is then the outcome of the request.
func (r resetPlanner) isOwnStartAborted() bool {
	start := r.m.PendingStart
	if start == nil || start.ID != r.TaskID {
		return false
	}
	return start.State == record.StartFailed || start.State == record.StartCancelled
}

// postponement returns why none of the plan's calls may be made yet, or "".
func (r resetPlanner) postponement(p Plan) string {
	switch {
	case r.m.BootAction().Is(model.ActionCancelling) && p.startsVM():
		return "The boot of an image is being cancelled."
	case r.m.IsMigratingVolumes() && p.startsVM():
		return "A volume migration is in progress, and the VM could not start again without manual recovery."
	case slices.ContainsFunc(p.Calls, func(c Call) bool { return c.mustWait(r.m) }):
		return r.m.StorageOperation() + " KubeVirt does not allow this reset until it has ended."
	default:
		return ""
	}
}

// isOn reports whether there is a VMI or a pod to stop.
func (r resetPlanner) isOn() bool { return r.m.IsActive() || r.m.VMI.HasLiveLauncher() }

// withUnpause resumes a paused guest that is asked to shut down: libvirt cannot signal a paused domain.
func (r resetPlanner) withUnpause(p Plan) Plan {
	graceful := r.resetType == redfish.ResetGracefulShutdown || r.resetType == redfish.ResetGracefulRestart || r.resetType == redfish.ResetPushPowerButton
	if graceful && r.m.IsPaused() && !r.m.IsStopping() {
		p.Calls = slices.Insert(p.Calls, 0, Call{Verb: Unpause})
	}
	return p
}

// plan assumes that the template is up to date.
func (r resetPlanner) plan() Plan {
	switch r.resetType {
	case redfish.ResetOn, redfish.ResetForceOn:
		return r.powerOn()
	case redfish.ResetForceOff:
		return r.cancellingBootAction(r.powerOff(true))
	case redfish.ResetGracefulShutdown:
		return r.cancellingBootAction(r.powerOff(false))
	case redfish.ResetGracefulRestart:
		return r.restart(false)
	case redfish.ResetForceRestart, redfish.ResetPowerCycle:
		return r.restart(true)
	case redfish.ResetPushPowerButton:
		if r.isOn() {
			return r.cancellingBootAction(r.powerOff(false))
		}
		return r.powerOn()
	case redfish.ResetPause:
		return r.pause()
	case redfish.ResetResume:
		return r.resume()
	default:
		return Plan{Rejection: remedy.Without("The reset type is unknown.")}
	}
}

// ResetInput is what a plan depends on besides the machine.
type ResetInput struct {
	Allowed PowerPermissions
	// Refused lists the kinds of calls that the cluster has refused for this reset. The plan avoids them if it can.
	Refused []Verb
	Now     time.Time
	TaskID  string // used if the start must wait; the same in every attempt of a request
	// TemplatePatch must be applied before a start.
	TemplatePatch Patch
}

type resetPlanner struct {
	m         *model.Machine
	resetType redfish.ResetType
	// repeatsStop is true if the forced stop is that of an earlier request.
	repeatsStop bool
	ResetInput
}

// withTemplatePatch applies the template patch before or together with a start, and returns the calls in [sequence].
func withTemplatePatch(m *model.Machine, calls []Call, patch Patch) []Call {
	i := slices.IndexFunc(calls, Call.StartsVMI)
	if i < 0 || patch.IsEmpty() {
		return sequence(calls)
	}
	if calls[i].Verb == Start && m.VM.RunStrategy == model.Halted {
		calls[i] = Call{Verb: SetStrategy, RunStrategy: model.Always} // equivalent to the start subresource
	}
	return sequence(append(patchCalls(patch), calls...))
}

// powerOn starts the VM now, or once the previous VMI is gone and imports have finished.
func (r resetPlanner) powerOn() Plan {
	m := r.m
	mustWait := r.mustWaitToStart()
	endsHold := m.IsHeld() && r.canHalt()
	switch {
	case m.IsStartPending():
		return Plan{Task: m.PendingStart.ID}
	case m.IsPaused() && !m.IsStopping():
		return Plan{Calls: []Call{{Verb: Unpause}}, IsVisible: func(m *model.Machine) bool { return !m.IsPaused() }}
	case !m.WillBeOff() && endsHold:
		return Plan{Calls: []Call{giveAlwaysBack(m)}}
	case !m.WillBeOff(): // it runs, or KubeVirt will start it
		return Plan{}
	case m.VM.RunStrategy == model.Once: // the finished VMI remains until the VM is Halted
		return r.deferStart(r.haltCalls(false)...)
	case mustWait && endsHold: // the hold must not start the VM if this start fails
		return r.deferStart(r.haltCalls(false)...)
	case mustWait:
		return r.deferStart()
	}
	calls := r.startCalls()
	if endsHold {
		calls = endHold(model.Always)
	}
	return Plan{Calls: calls, IsVisible: (*model.Machine).HasStartBegun}
}

func (r resetPlanner) mustWaitToStart() bool {
	m := r.m
	waitsForVMI := m.IsActive() || m.IsStartBlocked() || m.PendingStart.IsStopInFlight(r.Now)
	return waitsForVMI || m.IsImporting() || m.IsMediumWithheld()
}

// deferStart returns a plan that makes the calls and leaves the start to the reconciler.
func (r resetPlanner) deferStart(calls ...Call) Plan {
	if len(calls) == 0 && r.m.IsStartPending() {
		return Plan{Task: r.m.PendingStart.ID}
	}
	calls = r.startLater(calls...)
	id := calls[0].PendingStart.ID
	return Plan{Task: id, Calls: calls, IsVisible: func(m *model.Machine) bool { return m.PendingStart != nil && m.PendingStart.ID == id }}
}

// startCalls starts a VM that has no active VMI and no start request.
func (r resetPlanner) startCalls() []Call {
	m, to := r.m, r.m.UserStrategy()
	byRequest := Call{Verb: Start}
	if !r.Allowed.Start || len(m.VM.Requests) > 0 { // the subresource fails while a stop request remains
		byRequest.Verb = RequestStart
	}
	switch {
	case m.VM.RunStrategy != model.Halted:
		return []Call{byRequest}
	case to == model.Always && r.Allowed.Start:
		return []Call{{Verb: Start}}
	case m.NeedsStartRequest(to):
		return []Call{{Verb: SetStrategy, RunStrategy: to}, byRequest}
	default:
		return []Call{{Verb: SetStrategy, RunStrategy: to}}
	}
}

func (r resetPlanner) pause() Plan {
	m := r.m
	switch {
	case m.IsPaused() && !m.IsStopping():
		return Plan{}
	case !m.IsActive() || m.IsStopping() || m.VMI.Phase != model.PhaseRunning:
		return Plan{Rejection: remedy.Without("Only a running VM can be paused.")}
	}
	return Plan{Calls: []Call{{Verb: Pause}}, IsVisible: (*model.Machine).IsPaused}
}

func (r resetPlanner) resume() Plan {
	m := r.m
	switch {
	case m.IsPaused() && !m.IsStopping():
		return Plan{Calls: []Call{{Verb: Unpause}}, IsVisible: func(m *model.Machine) bool { return !m.IsPaused() }}
	case m.IsActive() && !m.IsStopping() && m.VMI.Phase == model.PhaseRunning:
		return Plan{}
	}
	return Plan{Rejection: remedy.Without("Only a paused VM can be resumed.")}
}
