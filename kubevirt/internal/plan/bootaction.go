package plan

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// BootActionRejection returns why the VM cannot be booted from an image with this reset type, if anything rules that out.
func BootActionRejection(m *model.Machine, resetType redfish.ResetType) remedy.Failure {
	hasNewerStart := m.PendingStart.IsWaiting() && m.PendingStart.IsNewerFormat()
	switch {
	case !m.VM.Deleted.IsZero():
		return remedy.Without("The VM is being deleted.")
	case m.BootAction().IsNewerFormat(), m.Medium(redfish.MediaCd).IsNewerFormat(), m.Boot.IsNewerFormat(), hasNewerStart:
		return remedy.Without(model.NewerFormatReason)
	case m.VM.RunStrategy == model.WaitAsReceiver:
		return remedy.Without("The VM is waiting to receive a migration.")
	case m.NeedsManualRecovery():
		return remedy.Without(model.ManualRecoveryReason)
	case m.VM.OptionalFields().BootsKernel:
		return remedy.Without("The VM has firmware.kernelBoot, so it would not boot from its CD.")
	case resetType == redfish.ResetOn && isOnOrStarting(m):
		return remedy.Restart.For("The system is not off.")
	case resetType == redfish.ResetGracefulRestart && m.IsPaused():
		return remedy.ForceRestart.For("A paused guest cannot shut down.")
	default:
		return remedy.Failure{}
	}
}

// isOnOrStarting reports whether a client sees the system as on. A held one is off.
func isOnOrStarting(m *model.Machine) bool {
	power := m.Intent().Power
	return power == record.On || power == record.Later
}

// BootActionPostponement returns why the VM's medium and run strategy cannot change at the moment, or "".
func BootActionPostponement(m *model.Machine) string {
	if m.IsMigratingVolumes() {
		return "A volume migration is in progress."
	}
	return m.StorageOperation()
}

// BootActionDiskChange returns why the running action must not boot its image with the VM's present disks, or "".
func BootActionDiskChange(m *model.Machine) string {
	known := m.BootAction().PVCs
	if known == nil {
		return ""
	}
	for _, name := range m.VM.Template.UserPVCs() {
		if !slices.Contains(known, name) {
			return "PersistentVolumeClaim " + name + " was added to the VM after the request, and the ISO might overwrite it. " +
				"To boot the ISO with that disk, repeat the request."
		}
	}
	return ""
}

// bootActionStep takes a KubeVirt.BootImage a step further. An action that succeeds is ended by [Template], in the patch
// that records that its override is consumed. The steps of its import are [MediaStep]s.
func bootActionStep(m *model.Machine, in Input) Step {
	step := nextActionStep(m, in)
	step.ReadsLive = true // each step stops or starts a guest, or depends on one
	return step
}

func nextActionStep(m *model.Machine, in Input) Step {
	a := m.BootAction()
	switch {
	case !a.IsRunning(), !m.VM.Deleted.IsZero():
		return Step{}
	case a.Is(model.ActionImporting):
		return importingStep(m, in)
	case m.IsOverrideConsumed(), m.StorageOperation() != "":
		return Step{}
	case hasBootedImage(m):
		return EndBootAction(m, model.ActionDone, remedy.Failure{}, in.Now)
	case a.Is(model.ActionStopping):
		return stepAt(a.Applied.Add(StopTimeout), in.Now, takeOverStop(m, in))
	case a.Is(model.ActionCancelling):
		return undoBootAction(m, undo{outcome: model.ActionCancelled, why: a.Failure()}, in)
	default:
		return startingStep(m, in)
	}
}

// stepAt waits until the step is due.
func stepAt(due, now time.Time, step Step) Step {
	if now.Before(due) {
		return Step{Due: due}
	}
	return step
}

// importingStep applies the action once its volume can be attached, unless the request no longer fits the VM.
func importingStep(m *model.Machine, in Input) Step {
	a, cd := m.BootAction(), m.Medium(redfish.MediaCd)
	rejection := BootActionRejection(m, a.Reset)
	// An import can wait for its turn for one timeout, and run for another. Nobody expects a restart after that.
	deadline := a.Since.Add(2 * in.Timeout)
	switch {
	case cd != nil && cd.Insertion >= a.Medium.Insertion:
		return EndBootAction(m, model.ActionCancelled, remedy.Without("Another image was inserted during the import."), in.Now)
	case hasPowerChanged(m, a.Previous):
		return EndBootAction(m, model.ActionCancelled, remedy.Without("The VM was started or stopped during the import."), in.Now)
	case rejection.Exists():
		return EndBootAction(m, model.ActionFailed, rejection, in.Now)
	case !in.Now.Before(deadline):
		return EndBootAction(m, model.ActionFailed, remedy.Without("The image was not attached within "+deadline.Sub(a.Since).String()+"."), in.Now)
	case a.Previous.HidesStop(m.VM.RunStrategy):
		next := *a
		next.Previous.Strategy = m.VM.RunStrategy
		return Step{Calls: patchCalls(StoreBootAction(m, &next))}
	}
	staged := m.Staged()
	attach := deviceStep(staged, redfish.MediaCd, in.MediaInput)
	isImported := attach.Verb == MediaAttach && !m.IsImportingInto(redfish.MediaUSB)
	isRestarting := a.Previous.On && m.HasRequest(model.ActionStart) // virt-controller would turn Halted into Always
	canChangeVM := in.CapsErr == nil && BootActionPostponement(m) == ""
	if !isImported || isRestarting || !canChangeVM {
		return Step{Due: deadline}
	}
	medium := AttachedMedium(staged, redfish.MediaCd, attach.Hotpluggable, in.Now)
	return Step{
		Calls: applyBootAction(m, *a, *medium, in), BootsImage: true, Log: Log{Message: "booting an image"},
		OnRefusal: func(why remedy.Failure) Step { return EndBootAction(m, model.ActionFailed, why, in.Now) },
	}
}

// hasPowerChanged reports whether someone has started or stopped the VM since the request. The end of an installer under
// a hold is neither.
func hasPowerChanged(m *model.Machine, before model.PreviousSettings) bool {
	if m.Intent().Power == record.Held {
		return false
	}
	return isOnOrStarting(m) != before.On || m.WasStoppedSince(before.Baseline)
}

// hasBootedImage reports whether a guest has started with the image although the override is gone. A client may have
// changed that too late.
func hasBootedImage(m *model.Machine) bool {
	if hasActionsOverride(m) || !m.HasRunningGuest() || !hasActionsCD(m) {
		return false
	}
	// A VMI that was created after a change of the override has the image too, but does not boot it.
	override := *model.OnceFromCD
	override.AfterDisk = m.Installation().Target != model.NoInstaller
	return override.IsAppliedTo(&m.VMI.Hardware) && m.VMI.Hardware.UsesVolume(m.MediumVolume(redfish.MediaCd))
}

// hasActionsOverride and hasActionsCD report whether the VM still has what its applied action has set.
func hasActionsOverride(m *model.Machine) bool {
	return m.Override().Enabled == redfish.BootOnce && m.Override().ReportedTarget() == redfish.BootCd
}

func hasActionsCD(m *model.Machine) bool {
	cd := m.Medium(redfish.MediaCd)
	return cd != nil && cd.Image == m.BootAction().Medium.Image // an image that moves to another node gets a new ID
}

// startingStep undoes an applied action once no guest is going to boot its image.
func startingStep(m *model.Machine, in Input) Step {
	cd, start := m.Medium(redfish.MediaCd), m.PendingStart
	cancel := func(reason string) Step {
		return undoBootAction(m, undo{outcome: model.ActionCancelled, why: remedy.Without(reason)}, in)
	}
	fail := func(why remedy.Failure) Step {
		return undoBootAction(m, undo{outcome: model.ActionFailed, why: why}, in)
	}
	diskChange := BootActionDiskChange(m)
	switch {
	case !hasActionsCD(m):
		return cancel("Another client has ejected or replaced the image.")
	case !hasActionsOverride(m):
		return cancel("Another client has changed the boot override.")
	case cd.Is(model.MediaFailed):
		return fail(model.ImportFailed(cd.Failure()))
	case start == nil:
		return undoBootAction(m, undo{outcome: model.ActionCancelled, why: remedy.Without("The pending start was removed from the VM."), staysOff: true}, in)
	case start.IsWaiting() && diskChange != "": // as while the previous guest shuts down
		return fail(remedy.Without(diskChange))
	case start.IsWaiting(): // it has a timeout of its own
		return Step{}
	case start.State == record.StartFailed:
		return fail(start.Failure().WithPrefix("The VM did not start: "))
	case m.HasRunningGuest():
		return fail(remedy.Without("The VM runs without the image. Another tool may have reverted its spec."))
	case m.WillBeOff() && m.HasCrashed() && m.VM.RunStrategy != model.Halted: // this replica may not have seen the stop
		return fail(remedy.Without("The VMI failed before its guest ran."))
	case m.WillBeOff():
		return undoBootAction(m, undo{outcome: model.ActionCancelled, why: remedy.Without("The VM was stopped before its guest ran."), staysOff: true}, in)
	}
	limit := in.Timeout + model.CriticalAfter // the import may have waited for this start
	if deadline := start.Ended.Add(limit); in.Now.Before(deadline) {
		return Step{Due: deadline}
	}
	return fail(remedy.Without("The VM did not start within " + limit.String() + "."))
}
