package plan

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// WithTemplatePatch returns the next call for a pending start whose template needs the patch.
func (c Call) WithTemplatePatch(m *model.Machine, patch Patch) Call {
	switch {
	case c.canCarryPatch() && patch.IsEmpty():
		c.Patch.Spec = []Operation{TestGeneration(m)} // the cached template is up to date
	case c.canCarryPatch():
		c.Patch = patch
	case !patch.IsEmpty():
		return Call{Verb: PatchTemplate, Patch: patch} // the start follows in the next step
	}
	return c
}

// NextStartCall returns the next call for a pending start, or false while it must wait. A call that includes the
// annotation also tests it.
func NextStartCall(m *model.Machine, now time.Time) (Call, bool) {
	if m.BootAction().Is(model.ActionCancelling) { // the template still boots the image
		return Call{}, false
	}
	if m.NeedsManualRecovery() && !m.IsActive() {
		return Call{Verb: Annotate, PendingStart: m.PendingStart.WithOutcome(model.StartFailed, model.ManualRecoveryReason, now)}, true
	}
	call, ok := nextStartCall(m, now)
	return call, ok && !call.mustWait(m)
}

func nextStartCall(m *model.Machine, now time.Time) (Call, bool) {
	done := m.PendingStart.WithOutcome(model.StartDone, "", now)
	switch to := m.StartStrategy(); {
	case m.IsActive() && !m.IsStopping(), !m.IsActive() && m.WillStart(): // started, or about to
		return Call{Verb: Annotate, PendingStart: done}, true
	case m.IsActive(), m.IsStartBlocked(), m.IsImporting(), m.VM.RunStrategy == model.WaitAsReceiver:
		return Call{}, false
	case m.IsMediumWithheld():
		return removeFinishedVMI(m)
	case m.VM.RunStrategy == model.Once: // restored by another writer while the finished VMI existed
		return Call{Verb: SetStrategy, RunStrategy: model.Halted, SavedStrategy: model.Once, PendingStart: m.PendingStart}, true
	case m.VM.RunStrategy == model.Halted && m.NeedsStartRequest(to): // RequestStart follows
		return Call{Verb: SetStrategy, RunStrategy: to, PendingStart: m.PendingStart}, true
	case m.VM.RunStrategy == model.Halted:
		return Call{Verb: SetStrategy, RunStrategy: to, PendingStart: done}, true
	default:
		return Call{Verb: RequestStart}, true
	}
}

// removeFinishedVMI halts a VM whose finished VMI would otherwise remain. It returns false if the VMI is on its way out.
func removeFinishedVMI(m *model.Machine) (Call, bool) {
	if m.VM.RunStrategy == model.Halted || m.VMI == nil || !m.VMI.Deleted.IsZero() {
		return Call{}, false
	}
	return Call{Verb: SetStrategy, RunStrategy: model.Halted, SavedStrategy: m.OwnStrategy(), PendingStart: m.PendingStart}, true
}

// bootMediumFailed reports whether the override targets the virtual CD and its import has failed.
func bootMediumFailed(m *model.Machine) bool {
	return m.Medium(redfish.MediaCd).Is(model.MediaFailed) && m.Override().BootsVirtualCD()
}

// AbortStart halts a VM that is stuck on a volume and turns its start into a pending start. That fails at once if the
// VM was to boot from the medium. The call tests the resourceVersion, so a concurrent reset or insertion wins.
func AbortStart(m *model.Machine, id string, now time.Time) Call {
	c := Call{Verb: SetStrategy, RunStrategy: model.Halted, PendingStart: model.NewPendingStart(m, id, redfish.ResetOn, now), Patch: Patch{Spec: TestResourceVersion(m)}}
	if m.OwnStrategy() != model.Always {
		c.SavedStrategy = m.VM.RunStrategy
	}
	if bootMediumFailed(m) {
		c.PendingStart = c.PendingStart.WithOutcome(model.StartFailed, model.ImportFailedPrefix+m.Medium(redfish.MediaCd).Message, now)
	}
	return c
}

// RemoveRestart returns the patch that removes the pending restart.
func RemoveRestart(m *model.Machine) Patch {
	next := m.Override().WithoutRestart()
	if caps := m.CapabilitiesInUse(); m.IsOverrideConsumed() {
		return Template(m, next, m.DesiredDrives(caps), caps)
	}
	var patch Patch
	patch.SetAnnotation(m, markers.Boot, next.String())
	return patch
}
