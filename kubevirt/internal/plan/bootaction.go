package plan

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// ActionVerb is the kind of an [ActionStep].
type ActionVerb string

const (
	ActionWait ActionVerb = "wait"
	// ActionApply sends [ApplyBootAction].
	ActionApply ActionVerb = "apply"
	// ActionForce cuts the power of the previous guest, and then sends [StartBootAction].
	ActionForce ActionVerb = "force"
	// ActionUndo sends [UndoBootAction].
	ActionUndo ActionVerb = "undo"
	// ActionEnd stores the outcome and changes nothing else.
	ActionEnd ActionVerb = "end"
)

// ActionStep is one step of a [model.BootAction]. The steps of its import are [MediaStep]s.
type ActionStep struct {
	Verb ActionVerb
	// Medium is the attached form of the action's medium, for ActionApply.
	Medium *model.Medium
	// Outcome and Reason are for ActionUndo and ActionEnd.
	Outcome model.ActionState
	Reason  string
	// StayOff is true for an ActionUndo after someone has stopped the VM.
	StayOff bool
	// RequeueAt, unless zero, is when to ask again even without a change.
	RequeueAt time.Time
}

// ForceTimeout is how long the forced stop is left to the replica that has applied the action. KubeVirt's stop does not
// name a VMI, so nobody may start the VM while that call can be in flight.
const ForceTimeout = 5 * time.Second

// BootActionRejection returns why the VM cannot be booted from an image with this reset type, or "".
func BootActionRejection(m *model.Machine, resetType redfish.ResetType) string {
	switch {
	case !m.VM.Deleted.IsZero():
		return "The VM is being deleted."
	case m.BootAction().IsNewerFormat(), m.Medium(redfish.MediaCd).IsNewerFormat(), m.Boot.IsNewerFormat():
		return model.NewerFormatReason
	case m.VM.RunStrategy == model.WaitAsReceiver:
		return "The VM is waiting to receive a migration."
	case m.NeedsManualRecovery():
		return model.ManualRecoveryReason
	case m.VM.OptionalFields().BootsKernel:
		return "The VM has firmware.kernelBoot, so it would not boot from its CD."
	case resetType == redfish.ResetOn && m.IsOnOrStarting():
		return "The system is not off. To restart it, set ResetType to GracefulRestart or ForceRestart."
	case resetType == redfish.ResetGracefulRestart && m.IsPaused():
		return "A paused guest cannot shut down. Resume it, or set ResetType to ForceRestart."
	default:
		return ""
	}
}

// BootActionPostponement returns why the VM's medium and run strategy cannot change at the moment, or "".
func BootActionPostponement(m *model.Machine) string {
	if m.IsMigratingVolumes() {
		return "A volume migration is in progress."
	}
	return m.StorageOperation()
}

// NextBootActionStep returns the next step of the VM's action. An action that succeeds is ended by [Template], in the
// patch that records that its override is consumed.
func NextBootActionStep(m *model.Machine, in MediaInput) ActionStep {
	a := m.BootAction()
	switch {
	case !a.IsRunning(), !m.VM.Deleted.IsZero():
		return ActionStep{Verb: ActionWait}
	case a.Is(model.ActionImporting):
		return importingStep(m, in)
	case m.IsOverrideConsumed(), m.StorageOperation() != "":
		return ActionStep{Verb: ActionWait}
	case hasBootedImage(m):
		return ActionStep{Verb: ActionEnd, Outcome: model.ActionDone}
	case a.Is(model.ActionStopping):
		return stepAt(a.Applied.Add(ForceTimeout), in.Now, ActionStep{Verb: ActionForce})
	case a.Is(model.ActionCancelling):
		return ActionStep{Verb: ActionUndo, Outcome: model.ActionCancelled, Reason: a.Message}
	default:
		return startingStep(m, in)
	}
}

// stepAt waits until the step is due.
func stepAt(due, now time.Time, step ActionStep) ActionStep {
	if now.Before(due) {
		return ActionStep{Verb: ActionWait, RequeueAt: due}
	}
	return step
}

// importingStep applies the action once its volume can be attached, unless the request no longer fits the VM.
func importingStep(m *model.Machine, in MediaInput) ActionStep {
	a, cd := m.BootAction(), m.Medium(redfish.MediaCd)
	rejection := BootActionRejection(m, a.Reset)
	// An import can wait for its turn for one timeout, and run for another. Nobody expects a restart after that.
	deadline := a.Since.Add(2 * in.Timeout)
	switch {
	case cd != nil && cd.Insertion >= a.Medium.Insertion:
		return ActionStep{Verb: ActionEnd, Outcome: model.ActionCancelled, Reason: "Another image was inserted during the import."}
	case m.IsOnOrStarting() != a.Previous.On:
		return ActionStep{Verb: ActionEnd, Outcome: model.ActionCancelled, Reason: "The VM was started or stopped during the import."}
	case rejection != "":
		return ActionStep{Verb: ActionEnd, Outcome: model.ActionFailed, Reason: rejection}
	case !in.Now.Before(deadline):
		return ActionStep{Verb: ActionEnd, Outcome: model.ActionFailed, Reason: "The image was not attached within " + deadline.Sub(a.Since).String() + "."}
	}
	staged := m.Staged()
	attach := deviceStep(staged, redfish.MediaCd, in)
	restarting := a.Previous.On && m.HasRequest(model.ActionStart) // virt-controller would turn Halted into Always
	if attach.Verb != MediaAttach || restarting || BootActionPostponement(m) != "" || m.IsImportingInto(redfish.MediaUSB) {
		return ActionStep{Verb: ActionWait, RequeueAt: deadline}
	}
	return ActionStep{Verb: ActionApply, Medium: AttachedMedium(staged, redfish.MediaCd, attach.Hotpluggable, in.Now)}
}

// hasBootedImage reports whether a guest has started with the image although the override is gone. A client may have
// changed that too late, and a replica of an earlier release ends an override without ending the action.
func hasBootedImage(m *model.Machine) bool {
	if hasActionsOverride(m) || !m.HasRunningGuest() || !hasActionsCD(m) {
		return false
	}
	return m.VMI.Hardware.UsesVolume(m.DesiredVolume(redfish.MediaCd))
}

// hasActionsOverride and hasActionsCD report whether the VM still has what its applied action has set.
func hasActionsOverride(m *model.Machine) bool {
	return m.Override().Enabled == redfish.BootOnce && m.Override().ReportedTarget() == redfish.BootCd
}

func hasActionsCD(m *model.Machine) bool {
	cd := m.Medium(redfish.MediaCd)
	return cd != nil && cd.Image == m.BootAction().Medium.Image // an image that moves to another node gets a new ID
}

// hasFailedByItself tells a failure from a stop, which also leaves a VMI Failed if its guest has not run. The objects
// must show the difference, because this replica may not have seen the stop.
func hasFailedByItself(m *model.Machine) bool {
	if m.VMI == nil || m.VMI.Phase != model.PhaseFailed {
		return false
	}
	return !m.Stopped && m.VMI.Deleted.IsZero() && m.VM.RunStrategy != model.Halted
}

// startingStep undoes an applied action once no guest is going to boot its image.
func startingStep(m *model.Machine, in MediaInput) ActionStep {
	cd, start := m.Medium(redfish.MediaCd), m.PendingStart
	failure := func(reason string) ActionStep {
		return ActionStep{Verb: ActionUndo, Outcome: model.ActionFailed, Reason: reason}
	}
	switch {
	case !hasActionsCD(m):
		return ActionStep{Verb: ActionUndo, Outcome: model.ActionCancelled, Reason: "Another client has ejected or replaced the image."}
	case !hasActionsOverride(m):
		return ActionStep{Verb: ActionUndo, Outcome: model.ActionCancelled, Reason: "Another client has changed the boot override."}
	case cd.Is(model.MediaFailed):
		return failure(model.ImportFailedPrefix + cd.Message)
	case start == nil:
		return failure("The pending start was removed from the VM.")
	case start.IsWaiting(): // it has a timeout of its own
		return ActionStep{Verb: ActionWait}
	case start.State == model.StartFailed:
		return failure("The VM did not start: " + start.Message)
	case m.HasRunningGuest():
		return failure("The VM runs without the image. Another tool may have reverted its spec.")
	case m.WillBeOff() && hasFailedByItself(m):
		return failure("The VMI failed before its guest ran.")
	case m.WillBeOff():
		return ActionStep{Verb: ActionUndo, Outcome: model.ActionCancelled, Reason: "The VM was stopped before its guest ran.", StayOff: true}
	}
	limit := in.Timeout + model.CriticalAfter // the import may have waited for this start
	return stepAt(start.Ended.Add(limit), in.Now, failure("The VM did not start within "+limit.String()+"."))
}
