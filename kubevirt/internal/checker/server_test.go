package checker

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// This file calls the planners as the server's request handlers and workers do.

func patchPlan(patch plan.Patch) plan.Plan {
	if patch.IsEmpty() {
		return plan.Plan{}
	}
	return plan.Plan{Calls: []plan.Call{{Verb: plan.PatchTemplate, Patch: patch}}}
}

// operations returns the JSON patch of a job's next call, or nil. Like apply.Client.Execute, it uses the response to the
// job's previous patch.
func operations(j *job, call plan.Call) []plan.Operation {
	m := j.planned.Machine
	if j.written.version != j.planned.vm.version {
		m = new(*m)
		m.SetParsedVM(j.written.object(), j.written.records)
	}
	return call.Operations(m)
}

// isAccepted reports whether a request succeeds although its next write has failed.
func isAccepted(j *job) bool {
	calls := j.plan.Calls
	return j.sent > 0 && calls[0].PendingStart.IsWaiting() && calls[j.sent].Optional
}

// isSkippable reports whether a job goes on after the cluster has rejected its next call.
func isSkippable(j *job) bool { return j.plan.Calls[j.sent].Optional }

func (w *world) resetInput(j *job, m *model.Machine) plan.ResetInput {
	if j.taskID == "" {
		j.taskID = w.newTaskID()
	}
	return plan.ResetInput{Allowed: w.setup.allowed, Now: w.now, TaskID: j.taskID, TemplatePatch: w.templatePatch(m)}
}

func (w *world) templatePatch(m *model.Machine) plan.Patch {
	if !m.HasBootOrMedia() {
		return plan.Patch{}
	}
	return plan.TemplateForStart(m, w.setup.caps)
}

func planReset(resetType redfish.ResetType) planner {
	return func(w *world, j *job, m *model.Machine) (plan.Plan, bool) {
		if m.IsOverrideConsumed() { // stored first, and then the reset is planned
			before := *w
			if w.patch(plan.Again(plan.OverrideRule, m, w.input(m)).Calls[0].Operations(m)) == nil {
				w.afterChange(&before)
				return w.planAgain(j)
			}
		}
		hasRestarted := m.IsActive() && !m.IsStopping() && j.wasRunning && m.VMI.UID != j.firstVMI
		if j.action.power == wishRestart && hasRestarted {
			return plan.Plan{}, true
		}
		p := plan.Reset(m, resetType, w.resetInput(j, m))
		return p, !p.Rejection.Exists() && p.Postponement == ""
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

func planInsert(w *world, _ *job, m *model.Machine) (plan.Plan, bool) {
	if m.Medium(redfish.MediaCd).IsInserted() {
		return plan.Plan{}, false
	}
	medium := w.newMedium(m)
	medium.BootPermit = m.PermitForInsertion(claims, w.now)
	return patchPlan(plan.SetMedium(m, redfish.MediaCd, medium, w.setup.caps)), true
}

// claims says that the first disk was created for this VM, which matters only if its spec has a template for it.
func claims(key model.Key) record.ClaimOrigin {
	if key.Name == firstDisk {
		return record.ClaimOrigin{Exists: true, NewFor: "vm"}
	}
	return record.ClaimOrigin{Exists: true}
}

func planEject(w *world, _ *job, m *model.Machine) (plan.Plan, bool) {
	return patchPlan(plan.Eject(m, redfish.MediaCd, w.setup.caps, w.now)), true
}

func planBootImage(resetType redfish.ResetType) planner {
	return func(w *world, j *job, m *model.Machine) (plan.Plan, bool) {
		if m.BootAction().IsApplied() || plan.BootActionRejection(m, resetType).Exists() {
			return plan.Plan{}, false
		}
		action := model.NewBootAction(m, w.newTaskID(), w.newMedium(m))
		action.Reset = resetType
		action.Accepted = j.action.accepted
		return plan.Plan{Calls: []plan.Call{plan.BeginBootAction(m, action)}, Task: action.ID}, true
	}
}

func planCancel(w *world, _ *job, m *model.Machine) (plan.Plan, bool) {
	if !m.BootAction().IsRunning() {
		return plan.Plan{}, false
	}
	return patchPlan(plan.StoreBootAction(m, m.BootAction().AsCancelled("Cancelled by a client.", w.now))), true
}

const importTimeout = 1000 * time.Hour

func (w *world) input(m *model.Machine) plan.Input {
	return plan.Input{
		MediaInput: plan.MediaInput{
			Now: w.now, Timeout: importTimeout, Caps: w.setup.caps,
			CheckURL: func(string) string { return "" }, NodeOf: func(string) string { return "" },
		},
		VolumesSynced: true, IsBound: func(string) bool { return true }, Allowed: w.setup.allowed, TaskID: w.newTaskID(),
		TemplatePatch: func() plan.Patch { return w.templatePatch(m) },
	}
}

// planBackgroundWork offers every step, not only the first, because any rule may be backing off.
func (w *world) planBackgroundWork(i int) (work backgroundWork) {
	m, scratch := w.replicas[i].Machine, *w
	if !plan.HasWork(m) {
		return work
	}
	for step := range plan.Next(m, scratch.input(m)) {
		if wait := step.Due.Sub(w.now); wait > 0 && (work.wait == 0 || wait < work.wait) {
			work.wait = wait
		}
		if len(step.Calls) > 0 || step.Media != nil {
			work.jobs = append(work.jobs, job{name: string(step.Rule), replica: i, usesCache: !step.ReadsLive, planner: planRule(step.Rule)})
		}
	}
	if p, _ := planLoggedBoot(&scratch, &job{replica: i}, m); len(p.Calls) > 0 {
		work.jobs = append(work.jobs, job{name: "log follower", replica: i, planner: planLoggedBoot})
	}
	return work
}

func planRule(rule plan.Rule) planner {
	return func(w *world, _ *job, m *model.Machine) (plan.Plan, bool) {
		step := plan.Again(rule, m, w.input(m))
		if step.BootsImage {
			step = w.checkPendingBoot(m, step)
		}
		if step.Media != nil {
			return w.planMediaStep(m, step.Media), true
		}
		return plan.Plan{Calls: step.Calls}, true
	}
}

// planMediaStep returns the patch that package media sends.
func (w *world) planMediaStep(m *model.Machine, step *plan.MediaStep) plan.Plan {
	caps := w.setup.caps
	switch {
	case step.Verb == plan.MediaAttach:
		return patchPlan(plan.SetMedium(m, step.Device, plan.AttachedMedium(m, step.Device, step.Hotpluggable, w.now), caps))
	case step.Verb == plan.MediaSyncDrives:
		return patchPlan(plan.Template(m, nil, m.DesiredDrives(caps), caps))
	case step.Verb == plan.MediaFail && step.Staged:
		return plan.Plan{Calls: plan.EndBootAction(m, model.ActionFailed, remedy.Without("failed"), w.now).Calls}
	case step.Verb == plan.MediaFail:
		patch := plan.SetMedium(m, step.Device, m.Medium(step.Device).AsFailed(remedy.Without("failed"), w.now), caps)
		return patchPlan(plan.FailStart(m, patch, remedy.Without("failed"), w.now))
	default:
		panic("the model has no media step " + step.Verb)
	}
}

// planLoggedBoot is the follower of the serial console log.
func planLoggedBoot(w *world, j *job, m *model.Machine) (plan.Plan, bool) {
	f := &w.replicas[j.replica].follower
	if !m.IsActive() || m.VMI.UID != f.vmi {
		return plan.Plan{}, true
	}
	patch, restart := plan.RecordBoot(m, f.history.Current())
	if restart && w.isInstallerNew {
		return plan.Plan{Calls: plan.RestartInstaller(m, patch, w.resetInput(j, m))}, true
	}
	return patchPlan(patch), true
}
