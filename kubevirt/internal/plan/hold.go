package plan

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// WithHold adds a [model.Hold] to the patch for a change that selects the disk while an installer runs.
func WithHold(m *model.Machine, change redfish.Change, patch Patch, now time.Time) Patch {
	if change.Target == nil && change.Enabled == nil || !m.ShouldHold(requestedOverride(m.Override(), change)) {
		return patch
	}
	patch.Spec = append(patch.Spec, StrategyOps(m, model.Manual)...)
	patch.SetAnnotation(m, model.HoldAnnotation, model.NewHold(m, now).String())
	return patch
}

// NextHoldStep returns the patch that advances a hold. If that is empty, due is when to ask again, or zero to wait for a
// change of the VM.
func NextHoldStep(m *model.Machine, now time.Time) (patch Patch, due time.Time) {
	hold := m.Hold()
	switch {
	case hold == nil, m.StorageOperation() != "": // the run strategy cannot change
		return Patch{}, time.Time{}
	case !m.IsHeld():
		return removeHold(m, m.VM.RunStrategy), time.Time{}
	case m.PoweredOffUID == hold.VMI && (m.VMI == nil || m.VMI.UID == hold.VMI):
		return endHold(m, model.Halted), time.Time{} // what the stop would have made of Always
	case m.IsActive() && m.VMI.UID == hold.VMI && !m.IsStopping():
		due = hold.Since.Add(model.MaxHoldRunning)
	case m.IsActive(), m.WillStart():
		return endHold(m, model.Always), time.Time{}
	case m.PendingStart.IsWaiting(), m.IsImporting(): // Always would not wait for the import
		return Patch{}, time.Time{}
	case hold.Off.IsZero():
		hold.Off = now.UTC()
		patch.SetAnnotation(m, model.HoldAnnotation, hold.String())
		return patch, time.Time{}
	default:
		due = hold.Off.Add(model.MaxHoldOff)
	}
	if now.Before(due) {
		return Patch{}, due
	}
	return endHold(m, model.Always), time.Time{}
}

// endHold tests the resourceVersion, because a start or stop request changes only the status.
func endHold(m *model.Machine, to model.RunStrategy) Patch {
	patch := removeHold(m, to)
	patch.Spec = slices.Concat(TestResourceVersion(m), StrategyOps(m, to), patch.Spec)
	return patch
}

// removeHold removes the traces of a hold from a VM that has or gets the run strategy.
func removeHold(m *model.Machine, strategy model.RunStrategy) (patch Patch) {
	patch.SetAnnotation(m, model.HoldAnnotation, "")
	if strategy == model.Halted && m.VM.HarvesterManual {
		patch.Spec = annotationOps(model.HarvesterStrategyAnnotation, string(model.Manual), string(model.Always))
	}
	return patch
}
