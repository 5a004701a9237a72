package plan

import (
	"cmp"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// StoreBootAction returns the patch that writes only the action.
func StoreBootAction(m *model.Machine, a *model.BootAction) Patch {
	var patch Patch
	patch.SetAnnotation(m, model.BootActionAnnotation, a.String())
	return patch
}

// ActionInput is what the patches of a [model.BootAction] depend on besides the machine.
type ActionInput struct {
	Caps    model.Capabilities
	Now     time.Time
	StartID string // for the task of a pending start
}

// ApplyBootAction returns the one patch that attaches the medium, arms the override, halts the VM and stores its start.
// There is thus no moment at which a guest that is meant to keep running would boot the image after a crash.
func ApplyBootAction(m *model.Machine, action model.BootAction, medium model.Medium, in ActionInput) Patch {
	old := m.Medium(redfish.MediaCd)
	medium.Verify = old.VerifySetting()
	medium.LegacyPVC = old.LegacyPVCName()
	patch := setCDAndOverride(m, &medium, &model.BootState{Enabled: redfish.BootOnce, Target: redfish.BootCd}, in.Caps)
	patch.halt(m)

	action.Applied = in.Now.UTC()
	action.Previous.Override = m.Override().String()
	action.Previous.CD = restorableCD(old, in.Now)
	if IsForced(action.Reset) && m.IsActive() {
		action.State = model.ActionStopping
	} else {
		action.State = model.ActionStarting
		patch.startLater(m, in)
	}
	patch.SetAnnotation(m, model.BootActionAnnotation, action.String())
	return patch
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

// ForceCalls returns the calls that cut the power of a VMI that is shutting down.
func ForceCalls(m *model.Machine, allowed PowerPermissions) []Call {
	if !m.IsStopping() {
		return nil
	}
	return resetPlanner{m: m, ResetInput: ResetInput{Allowed: allowed}}.forceCalls()
}

// StartBootAction returns the patch that follows the forced stop.
func StartBootAction(m *model.Machine, in ActionInput) Patch {
	action := *m.BootAction()
	action.State = model.ActionStarting
	patch := StoreBootAction(m, &action)
	patch.startLater(m, in)
	return patch
}

// UndoBootAction returns the one patch that restores the medium, the override and the power state, and ends the action.
// It keeps what another client has set since, and never stops a running guest. The VM must have no start request.
func UndoBootAction(m *model.Machine, step ActionStep, in ActionInput) Patch {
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
	patch.SetAnnotation(m, model.BootActionAnnotation, action.WithOutcome(step.Outcome, step.Reason, in.Now).String())
	if m.HasRunningGuest() {
		return patch
	}
	patch.halt(m) // a VMI that exists already would still boot the image
	if action.Previous.On && !step.StayOff {
		patch.startLater(m, in)
	} else if m.PendingStart.IsWaiting() {
		patch.SetAnnotation(m, markers.PowerOn, m.PendingStart.WithOutcome(model.StartCancelled, step.Reason, in.Now).String())
	}
	return patch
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

// halt stops the VMI or prevents its creation, and saves the user's run strategy for the next start.
func (p *Patch) halt(m *model.Machine) {
	if !m.IsActive() && !m.WillStart() {
		return
	}
	for _, call := range (resetPlanner{m: m}).haltCalls(false) {
		p.Spec = append(p.Spec, StrategyOps(m, call.RunStrategy)...)
		p.SetAnnotation(m, markers.StoppedRunStrategy, string(call.SavedStrategy))
	}
}

// startLater stores a pending start, unless one is waiting.
func (p *Patch) startLater(m *model.Machine, in ActionInput) {
	if !m.PendingStart.IsWaiting() {
		p.SetAnnotation(m, markers.PowerOn, model.NewPendingStart(m, in.StartID, redfish.ResetOn, in.Now).String())
	}
}

// completeBootAction ends an applied action whose override the machine has consumed.
func (p *Patch) completeBootAction(m *model.Machine) {
	action := m.BootAction()
	if !action.IsApplied() || !m.IsOverrideConsumed() {
		return
	}
	ended := action.Applied
	if m.VMI != nil {
		ended = model.Latest(ended, m.VMI.RunningSince)
	}
	p.SetAnnotation(m, model.BootActionAnnotation, action.WithOutcome(model.ActionDone, "", ended).String())
}

// cancellingBootAction puts the cancellation of a running action before a power-off, so that a fenced VM stays off.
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
	// The patch is sent for the machine that it was planned for, because it comes first.
	p.Calls = slices.Insert(p.Calls, 0, Call{Verb: PatchTemplate, Patch: patch})
	isOff := p.IsVisible
	p.IsVisible = func(m *model.Machine) bool { return !m.BootAction().IsRunning() && (isOff == nil || isOff(m)) }
	return p
}
