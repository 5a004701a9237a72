package checker

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/bootlog"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// This file calls the planners as the server's request handlers and workers do.

func patchPlan(patch plan.Patch) plan.Plan {
	if patch.IsEmpty() {
		return plan.Plan{}
	}
	return callPlan(plan.Call{Verb: plan.PatchTemplate, Patch: patch})
}

func callPlan(calls ...plan.Call) plan.Plan { return plan.Plan{Calls: calls} }

// operations returns the JSON patch of a job's next call, or nil.
func operations(w *world, j *job, call plan.Call) []plan.Operation {
	m := j.planned.Machine
	if j.sent > 0 {
		m = w.replicas[j.replica].Machine
	}
	if call.Verb == plan.PatchTemplate {
		return call.Patch.Operations(m)
	}
	return call.Operations(m)
}

// isAccepted reports whether a request succeeds although its next write has failed.
func isAccepted(*job) bool { return false }

// isSkippable reports whether a job goes on after the cluster has rejected its next call.
func isSkippable(j *job) bool { return j.plan.Calls[j.sent].Optional }

// taskOf returns the task in the response to a request.
func taskOf(j *job, m *model.Machine) string {
	switch {
	case j.plan.Pending:
		return m.PendingStart.ID
	case j.action.name == "BootImage with On", j.action.name == "BootImage with ForceRestart":
		return m.BootAction().ID
	default:
		return ""
	}
}

func (w *world) resetInput(m *model.Machine) plan.ResetInput {
	return plan.ResetInput{Allowed: w.setup.allowed, Now: w.now, TaskID: w.newTaskID(), TemplatePatch: w.templatePatch(m)}
}

func (w *world) templatePatch(m *model.Machine) plan.Patch {
	if !m.HasBootOrMedia() {
		return plan.Patch{}
	}
	return plan.TemplateForBoot(m, nil, w.setup.caps)
}

func (w *world) restoreTemplate(m *model.Machine) plan.Patch {
	return plan.Template(m, nil, m.DesiredDrives(w.setup.caps), w.setup.caps)
}

func planReset(resetType redfish.ResetType) planner {
	return func(w *world, j *job, m *model.Machine) (plan.Plan, bool) {
		if m.IsOverrideConsumed() { // stored first, and then the reset is planned
			before := *w
			if w.patch(w.restoreTemplate(m).Operations(m)) == nil {
				w.afterChange(&before)
				return w.planAgain(j)
			}
		}
		hasRestarted := m.IsActive() && !m.IsStopping() && j.wasRunning && m.VMI.UID != j.firstVMI
		if j.action.power == wishRestart && hasRestarted {
			return plan.Plan{}, true
		}
		p := plan.Reset(m, resetType, w.resetInput(m))
		return p, p.Rejection == "" && p.Postponement == ""
	}
}

func (w *world) planAgain(j *job) (plan.Plan, bool) {
	ok := w.planJob(j)
	return j.plan, ok
}

func planConfigure(change redfish.Change) planner {
	return func(w *world, _ *job, m *model.Machine) (plan.Plan, bool) {
		patch, err := plan.ConfigureWithCD(m, change, m.Medium(redfish.MediaCd), w.setup.caps)
		return patchPlan(plan.WithHold(m, change, patch, w.now)), err == nil
	}
}

func (w *world) newMedium(m *model.Machine) *model.Medium {
	insertion := m.NextInsertion(redfish.MediaCd)
	w.imports[insertion] = importRunning
	return &model.Medium{
		Version: model.MediumVersion, VM: m.VM.UID, ID: "medium", Insertion: insertion,
		State: model.MediaImporting, Image: "http://images.test/" + string(rune('a'+insertion)), Size: 1, Since: w.now,
	}
}

func (w *world) mediumPatch(m *model.Machine, next *model.Medium) (patch plan.Patch) {
	if m.Medium(redfish.MediaCd).Is(model.MediaReady) || next.Is(model.MediaReady) {
		boot := m.Override()
		if next.Is(model.MediaEmpty) {
			boot = boot.WithoutRestart()
		}
		patch = plan.Template(m, boot, m.WithMedium(redfish.MediaCd, next).DesiredDrives(w.setup.caps), w.setup.caps)
	}
	patch.SetAnnotation(m, markers.MediaCd, next.String())
	return patch
}

func planInsert(w *world, _ *job, m *model.Machine) (plan.Plan, bool) {
	if m.Medium(redfish.MediaCd).IsInserted() {
		return plan.Plan{}, false
	}
	return patchPlan(w.mediumPatch(m, w.newMedium(m))), true
}

func planEject(w *world, _ *job, m *model.Machine) (plan.Plan, bool) {
	cd := m.Medium(redfish.MediaCd)
	if cd.Is(model.MediaEmpty) {
		return plan.Plan{}, true
	}
	return patchPlan(w.mediumPatch(m, cd.AsEjected(w.now))), true
}

func planBootImage(resetType redfish.ResetType) planner {
	return func(w *world, _ *job, m *model.Machine) (plan.Plan, bool) {
		if m.BootAction().IsApplied() || plan.BootActionRejection(m, resetType) != "" {
			return plan.Plan{}, false
		}
		action := model.NewBootAction(m, w.newTaskID(), w.newMedium(m))
		action.Reset = resetType
		return patchPlan(plan.StoreBootAction(m, action)), true
	}
}

func planCancel(w *world, _ *job, m *model.Machine) (plan.Plan, bool) {
	if !m.BootAction().IsRunning() {
		return plan.Plan{}, false
	}
	return patchPlan(plan.StoreBootAction(m, m.BootAction().AsCancelled("Cancelled by a client.", w.now))), true
}

const importTimeout = 1000 * time.Hour

func (w *world) mediaInput() plan.MediaInput {
	return plan.MediaInput{
		Now: w.now, Timeout: importTimeout, Caps: w.setup.caps,
		CheckURL: func(string) string { return "" }, NodeOf: func(string) string { return "" },
	}
}

type worker struct {
	name      string
	usesCache func(*model.Machine) bool
	plan      func(*world, *model.Machine) (plan.Plan, time.Time)
}

func always(*model.Machine) bool { return true }
func never(*model.Machine) bool  { return false }

var workers = []worker{
	{"media", always, mediaWorker},
	{"boot action", never, bootActionWorker},
	{"stuck start", never, stuckStartWorker},
	{"pending start", func(m *model.Machine) bool { return !m.IsActive() }, pendingStartWorker},
	{"stale strategy", always, staleStrategyWorker},
	{"override", always, overrideWorker},
	{"installer's end", never, installerEndWorker},
}

func (w *world) planBackgroundWork(i int) (work backgroundWork) {
	r := &w.replicas[i]
	scratch := *w
	for _, worker := range workers {
		p, due := worker.plan(&scratch, r.Machine)
		if !due.IsZero() && (work.wait == 0 || due.Sub(w.now) < work.wait) {
			work.wait = due.Sub(w.now)
		}
		if len(p.Calls) > 0 {
			work.jobs = append(work.jobs, job{name: worker.name, replica: i, usesCache: worker.usesCache(r.Machine), planner: func(w *world, _ *job, m *model.Machine) (plan.Plan, bool) {
				p, _ := worker.plan(w, m)
				return p, true
			}})
		}
	}
	if p, _ := planLoggedBoot(&scratch, &job{replica: i}, r.Machine); len(p.Calls) > 0 {
		work.jobs = append(work.jobs, job{name: "log follower", replica: i, planner: planLoggedBoot})
	}
	return work
}

func initialHistory(*model.Machine) bootlog.History { return bootlog.History{} }

func planLoggedBoot(w *world, j *job, m *model.Machine) (plan.Plan, bool) {
	f := &w.replicas[j.replica].follower
	boot := f.history.Current()
	if boot.Source == "" || !m.ShouldFollowLog() || m.VMI.UID != f.vmi {
		return plan.Plan{}, true
	}
	installation := m.InstallerBoot()
	if !boot.AfterAttempt || !boot.At.After(installation.Repeated) {
		return plan.Plan{}, true
	}
	installation.Repeated = boot.At
	var patch plan.Patch
	patch.SetAnnotation(m, record.InstallationAnnotation, model.InstallerBootValue(installation))
	p := patchPlan(patch)
	if boot.AfterInstaller && m.MustRestartAtReboot() && w.isInstallerNew {
		p.Calls = append(p.Calls, plan.Reset(m, redfish.ResetForceRestart, w.resetInput(m)).Calls...)
	}
	return p, true
}

func mediaWorker(w *world, m *model.Machine) (plan.Plan, time.Time) {
	step := plan.NextMediaStep(m, w.mediaInput())
	switch {
	case step.Verb == plan.MediaAttach:
		return patchPlan(w.mediumPatch(m, plan.AttachedMedium(m, step.Device, step.Hotpluggable, w.now))), time.Time{}
	case step.Verb == plan.MediaSyncDrives:
		return patchPlan(w.restoreTemplate(m)), time.Time{}
	case step.Verb == plan.MediaFail && step.Staged:
		return patchPlan(plan.StoreBootAction(m, m.BootAction().WithOutcome(model.ActionFailed, "failed", w.now))), time.Time{}
	case step.Verb == plan.MediaFail:
		patch := w.mediumPatch(m, m.Medium(step.Device).AsFailed("failed", w.now))
		if m.PendingStart.IsWaiting() {
			patch.SetAnnotation(m, markers.PowerOn, m.PendingStart.WithOutcome(model.StartFailed, "failed", w.now).String())
		} else {
			patch.Spec = append(patch.Spec, plan.TestPendingStart(m))
		}
		return patchPlan(patch), time.Time{}
	case step.Verb != plan.MediaWait:
		panic("unexpected media step " + step.Verb)
	}
	return plan.Plan{}, time.Time{}
}

func bootActionWorker(w *world, m *model.Machine) (plan.Plan, time.Time) {
	step := plan.NextBootActionStep(m, w.mediaInput())
	if step.Verb == plan.ActionWait {
		return plan.Plan{}, step.RequeueAt
	}
	in := plan.ActionInput{Caps: w.setup.caps, Now: w.now, StartID: w.newTaskID()}
	unchanged := func(patch plan.Patch) plan.Plan {
		patch.Spec = append(plan.TestResourceVersion(m), patch.Spec...)
		return patchPlan(patch)
	}
	switch {
	case step.Verb == plan.ActionApply:
		return unchanged(plan.ApplyBootAction(m, *m.BootAction(), *step.Medium, in)), time.Time{}
	case step.Verb == plan.ActionForce:
		p := callPlan(plan.ForceCalls(m, w.setup.allowed)...)
		p.Calls = append(p.Calls, patchPlan(plan.StartBootAction(m, in)).Calls...)
		return p, time.Time{}
	case step.Verb == plan.ActionUndo && m.HasRequest(model.ActionStart):
		return callPlan(plan.Call{Verb: plan.ClearRequests}), time.Time{}
	case step.Verb == plan.ActionUndo:
		return unchanged(plan.UndoBootAction(m, step, in)), time.Time{}
	default:
		return patchPlan(plan.StoreBootAction(m, m.BootAction().WithOutcome(step.Outcome, step.Reason, w.now))), time.Time{}
	}
}

func stuckStartWorker(w *world, m *model.Machine) (plan.Plan, time.Time) {
	settled := len(m.VM.Requests) == 0 && m.VM.RunStrategy != model.Halted && !m.PendingStart.IsWaiting()
	if !settled || !m.IsStuckOnVolume() {
		return plan.Plan{}, time.Time{}
	}
	return callPlan(plan.AbortStart(m, w.newTaskID(), w.now)), time.Time{}
}

func pendingStartWorker(w *world, m *model.Machine) (plan.Plan, time.Time) {
	if !m.PendingStart.IsWaiting() {
		return plan.Plan{}, time.Time{}
	}
	call, ok := plan.NextStartCall(m, w.now)
	if !ok {
		return plan.Plan{}, time.Time{}
	}
	if call.StartsVMI() && m.HasBootOrMedia() {
		call = call.WithTemplatePatch(m, w.templatePatch(m))
	}
	return callPlan(call), time.Time{}
}

func staleStrategyWorker(_ *world, m *model.Machine) (plan.Plan, time.Time) {
	if !m.HasStaleStrategy() {
		return plan.Plan{}, time.Time{}
	}
	return callPlan(plan.Call{Verb: plan.DropSavedStrategy}), time.Time{}
}

func overrideWorker(w *world, m *model.Machine) (plan.Plan, time.Time) {
	if m.IsOverrideConsumed() || m.IsBootRecordOutdated() || m.MustRemoveTerminate(w.setup.caps) {
		return patchPlan(w.restoreTemplate(m)), time.Time{}
	}
	return plan.Plan{}, time.Time{}
}

func installerEndWorker(w *world, m *model.Machine) (plan.Plan, time.Time) {
	patch, due := plan.NextHoldStep(m, w.now)
	if m.IsRestartDecided() {
		patch = plan.RemoveRestart(m)
		if m.IsRestartDue() {
			patch.SetAnnotation(m, markers.PowerOn, model.NewPendingStart(m, w.newTaskID(), redfish.ResetOn, w.now).String())
		}
	}
	if m.IsInstallerBootOver() {
		patch.SetAnnotation(m, record.InstallationAnnotation, "")
	}
	return patchPlan(patch), due
}
