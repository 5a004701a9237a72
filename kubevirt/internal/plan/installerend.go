package plan

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// installerEndStep advances the records about the VMI that has consumed a one-time boot, in one patch. The VMI watch may not
// yet have delivered the VMI that another replica has named in them, hence the live read.
func installerEndStep(m *model.Machine, in Input) Step {
	calls, due := holdCalls(m, in.Now)
	if m.IsRestartDecided() {
		calls = append(calls, patchCalls(removeRestart(m))...)
	}
	calls = append(calls, patchCalls(installationPatch(m))...)
	if m.IsRestartDecided() && m.IsRestartDue() {
		calls = in.planner(m).startLater(calls...)
	}
	return Step{Calls: sequence(calls), Due: due, ReadsLive: true}
}

// removeRestart returns the patch after which the end of the installer's VMI starts no other.
func removeRestart(m *model.Machine) Patch {
	next := m.Override().WithoutRestart()
	if caps := m.CapabilitiesInUse(); m.IsOverrideConsumed() {
		return Template(m, next, m.DesiredDrives(caps), caps)
	}
	var patch Patch
	patch.SetAnnotation(m, markers.Boot, next.String())
	return patch
}

// WithHold adds a [record.Hold] to the patch for a change that selects the disk while an installer runs.
func WithHold(m *model.Machine, change redfish.Change, patch Patch, now time.Time) Patch {
	setsOverride := change.Target != nil || change.Enabled != nil
	if !setsOverride || !m.ShouldHold(requestedOverride(m.Override(), change), now) {
		return patch
	}
	patch.Spec = append(patch.Spec, StrategyOps(m, model.Manual)...)
	patch.SetAnnotation(m, record.HoldAnnotation, newHold(m, now).String())
	return patch
}

func newHold(m *model.Machine, now time.Time) *record.Hold {
	return &record.Hold{Version: record.HoldVersion, VMI: m.VMI.UID, Since: now.UTC(), SpecRunning: m.VM.UsesSpecRunning}
}

// holdCalls returns the call that advances a hold. If there is none, due is when to ask again, or zero to wait for a
// change of the VM.
func holdCalls(m *model.Machine, now time.Time) (calls []Call, due time.Time) {
	hold := m.Hold()
	if hold == nil || m.StorageOperation() != "" { // the run strategy cannot change
		return nil, time.Time{}
	}
	if !m.IsHeld() {
		return patchCalls(removeHold(m, m.VM.RunStrategy)), time.Time{}
	}
	installerRuns := m.IsActive() && m.VMI.UID == hold.VMI && !m.IsStopping()
	waitsForImport := m.IsImporting() || m.BootAction().Is(model.ActionImporting) // Always would not
	switch power := m.Intent().Power; {
	case installerRuns:
		due = hold.Since.Add(model.MaxHoldRunning)
	case power == record.On, power == record.Held && m.IsActive(): // a deleted VMI is a restart under Always
		return endHold(model.Always), time.Time{}
	case power == record.Off:
		return endHold(model.Halted), time.Time{} // what the stop would have made of Always
	case power == record.Later, waitsForImport:
		return nil, time.Time{}
	case hold.Off.IsZero():
		hold.Off = now.UTC()
		var patch Patch
		patch.SetAnnotation(m, record.HoldAnnotation, hold.String())
		return patchCalls(patch), time.Time{}
	default:
		due = hold.Off.Add(model.MaxHoldOff)
	}
	if now.Before(due) {
		return nil, due
	}
	return endHold(model.Always), time.Time{}
}

// endHold returns the call that ends a hold. Every change of the run strategy removes its record.
func endHold(to model.RunStrategy) []Call {
	return []Call{{Verb: SetStrategy, RunStrategy: to, TestsVersion: true}}
}

// giveAlwaysBack ends the hold of a VM that runs anyway. Unlike endHold it does not count as a start, which a failed
// medium would rule out.
func giveAlwaysBack(m *model.Machine) Call {
	patch := Patch{Spec: StrategyOps(m, model.Always)}.with(removeHold(m, model.Always))
	return Call{Verb: PatchTemplate, Patch: patch, TestsVersion: true}
}

// removeHold removes the traces of a hold from a VM that has or gets the run strategy.
func removeHold(m *model.Machine, strategy model.RunStrategy) (patch Patch) {
	if m.Hold() == nil {
		return Patch{}
	}
	patch.SetAnnotation(m, record.HoldAnnotation, "")
	if strategy == model.Halted && m.VM.HarvesterManual {
		patch.Spec = annotationOps(kube.HarvesterRunStrategyAnnotation, string(model.Manual), string(model.Always))
	}
	return patch
}
