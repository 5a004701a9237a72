package plan

import (
	"cmp"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// StoreBootAction returns the patch that writes only the action.
func StoreBootAction(m *model.Machine, a *model.BootAction) Patch {
	var patch Patch
	patch.SetAnnotation(m, model.BootActionAnnotation, a.String())
	return patch
}

// BeginBootAction returns the one call that stores a new action. Like any request about power, it ends a hold.
func BeginBootAction(m *model.Machine, a *model.BootAction) Call {
	call := Call{Verb: PatchTemplate, Patch: StoreBootAction(m, a)}
	switch {
	case !m.IsHeld():
		return call
	case m.WillBeOff() && !a.Previous.On:
		return call.merge(endHold(model.Halted)[0])
	case m.WillBeOff(): // a start is pending, which Always would not wait for
		return call
	default:
		return call.merge(giveAlwaysBack(m))
	}
}

// PreviewBootAction returns the JSON patch that would apply the action now, for a dry run.
func PreviewBootAction(m *model.Machine, a *model.BootAction, caps model.Capabilities, now time.Time) []Operation {
	in := Input{MediaInput: MediaInput{Caps: caps, Now: now}, TaskID: a.ID}
	call := applyBootAction(m, *a, *a.Medium.AsAttached(false, now), in)[0]
	call.TestsVersion = false
	return call.Operations(m)
}

// EndBootAction stores the outcome of an action that has nothing to undo.
func EndBootAction(m *model.Machine, outcome model.ActionState, why remedy.Failure, now time.Time) Step {
	step := Step{Calls: patchCalls(StoreBootAction(m, m.BootAction().WithOutcome(outcome, why, now)))}
	if outcome != model.ActionDone {
		step.Log = unbootedImage(why)
	}
	return step
}

func unbootedImage(why remedy.Failure) Log {
	return Log{Message: "the image was not booted", Reason: why.String(), IsWarning: true}
}

// applyBootAction attaches the medium, arms the override, halts the VM and stores its start, all in the first call.
// There is thus no moment at which a guest that is meant to keep running would boot the image after a crash.
func applyBootAction(m *model.Machine, action model.BootAction, medium model.Medium, in Input) []Call {
	old := m.Installation().CD
	medium.Verify = old.VerifySetting()
	medium.LegacyPVC = old.LegacyPVCName()
	medium.BootPermit = m.PermitForBootImage()
	patch := setCDAndOverride(m, &medium, model.OnceFromCD, in.Caps)

	action.State = model.ActionStarting
	action.Applied = in.Now.UTC()
	action.Previous.Override = m.Override().String()
	action.Previous.CD = restorableCD(old, in.Now)
	patch.SetAnnotation(m, model.BootActionAnnotation, action.String())

	r := in.planner(m)
	return r.startLater(append(patchCalls(patch), r.haltIfNeeded(IsForced(action.Reset))...)...)
}

// haltIfNeeded stops the VMI or prevents its creation.
func (r resetPlanner) haltIfNeeded(force bool) []Call {
	if m := r.m; !m.IsActive() && !m.WillStart() && !m.IsHeld() {
		return nil
	}
	return r.haltCalls(force)
}

// takeOverStop continues from [model.ActionStopping] as if this release had applied the action.
func takeOverStop(m *model.Machine, in Input) Step {
	action := *m.BootAction()
	action.State = model.ActionStarting
	calls := patchCalls(StoreBootAction(m, &action))
	r := in.planner(m)
	if m.IsStopping() {
		calls = append(calls, r.forceCalls()...)
	}
	return Step{Calls: r.startLater(calls...)}
}

// restorableCD returns the annotation that puts the medium back. The service may attach only volumes that it has created,
// so any other medium comes back as an empty drive.
func restorableCD(medium *model.Medium, now time.Time) string {
	switch {
	case medium == nil:
		return ""
	case medium.IsCopied(), medium.IsAdopted():
		return medium.AsEjected(now).String()
	default:
		return medium.String()
	}
}

// undo says how an applied action ends that will not boot its image.
type undo struct {
	outcome model.ActionState
	why     remedy.Failure
	// staysOff is true after someone has stopped the VM.
	staysOff bool
}

// undoBootAction restores the medium, the override and the power state, and ends the action, in one patch. It keeps
// what another client has set since, and never stops a running guest.
func undoBootAction(m *model.Machine, u undo, in Input) Step {
	if m.HasRequest(model.ActionStart) { // virt-controller would turn Halted into Always
		return Step{Calls: []Call{{Verb: ClearRequests}}}
	}
	action := m.BootAction()
	cd := m.Medium(redfish.MediaCd)
	if hasActionsCD(m) {
		cd = model.ParseMedium(action.Previous.CD)
	}
	override := m.Override()
	if hasActionsOverride(m) {
		override = cmp.Or(model.ParseBootState(action.Previous.Override), override.WithoutOverride())
	}
	patch := setCDAndOverride(m, cd, override, in.Caps)
	patch.SetAnnotation(m, model.BootActionAnnotation, action.WithOutcome(u.outcome, u.why, in.Now).String())
	calls := []Call{{Verb: PatchTemplate, Patch: patch, TestsVersion: true}}

	r := in.planner(m)
	halt := r.haltIfNeeded(false) // a VMI that exists already would still boot the image
	switch {
	case m.HasRunningGuest():
	case action.Previous.On && !u.staysOff:
		calls = r.startLater(append(calls, halt...)...)
	case m.PendingStart.IsWaiting():
		calls[0].PendingStart = m.PendingStart.WithOutcome(record.StartCancelled, u.why, in.Now)
		fallthrough
	default:
		calls = append(calls, halt...)
	}
	return Step{Calls: sequence(calls), Log: unbootedImage(u.why)}
}

// setCDAndOverride puts the medium, which may be nil, into the CD and sets the override for the next VMI.
func setCDAndOverride(m *model.Machine, cd *model.Medium, override *model.BootState, caps model.Capabilities) Patch {
	withCD := m.WithMedium(redfish.MediaCd, cd)
	requested := *m.Override()
	requested.Enabled = override.Enabled
	requested.Next = override.Next
	requested.SetTarget(override.ReportedTarget())
	patch := TemplateForBoot(withCD, armOverride(withCD, &requested, caps), caps)
	value := ""
	if cd != nil {
		value = cd.String()
	}
	patch.SetAnnotation(m, markers.MediaCd, value)
	return patch
}

// completeBootAction ends an applied action whose override the machine has consumed.
func (p *Patch) completeBootAction(m *model.Machine) {
	action := m.BootAction()
	if !action.IsApplied() || !m.IsCDOverrideConsumed() { // a client may have set another one
		return
	}
	ended := action.Applied
	if m.VMI != nil {
		ended = model.Latest(ended, m.VMI.RunningSince)
	}
	p.SetAnnotation(m, model.BootActionAnnotation, action.WithOutcome(model.ActionDone, remedy.Failure{}, ended).String())
}

// overtakesBootAction reports whether the plan starts a stopped VM while an action imports. [hasPowerChanged] would miss
// that if the VM was on when the action began, or is off again when the reconciler looks.
func (r resetPlanner) overtakesBootAction(p Plan) bool {
	return r.m.BootAction().Is(model.ActionImporting) && r.m.Intent().Power == record.Off && p.startsVM()
}

// cancellingBootAction puts the cancellation of a running action before a change of power, so that a fenced VM stays off.
func (r resetPlanner) cancellingBootAction(p Plan) Plan {
	action := r.m.BootAction()
	if !action.IsRunning() || slices.Contains(r.Refused, PatchTemplate) { // the action then notices the stop itself
		return p
	}
	cancelled := action.AsCancelled("Cancelled by "+string(r.resetType)+".", r.Now)
	cancelled.Previous.On = false
	patch := StoreBootAction(r.m, cancelled)
	if patch.IsEmpty() {
		return p
	}
	p.Calls = slices.Insert(p.Calls, 0, Call{Verb: PatchTemplate, Patch: patch})
	isVisible := p.IsVisible
	p.IsVisible = func(m *model.Machine) bool { return !m.BootAction().IsRunning() && (isVisible == nil || isVisible(m)) }
	return p
}
