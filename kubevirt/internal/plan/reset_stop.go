package plan

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// powerOff stops the VM and cancels a pending start.
func (r resetPlanner) powerOff(force bool) Plan {
	m, mayStart := r.m, false
	var calls []Call
	if m.Override().Restart != "" {
		calls = append(calls, Call{Verb: PatchTemplate, Patch: removeRestart(m)})
	}
	if m.PendingStart.IsWaiting() {
		cancelled := m.PendingStart.WithOutcome(record.StartCancelled, remedy.Without("Cancelled by "+string(r.resetType)+"."), r.Now)
		calls = append(calls, Call{Verb: Annotate, PendingStart: cancelled, TestsVersion: true})
	}
	if m.HasRequest(model.ActionStart) && !r.stopReplacesRequests(force) {
		// virt-controller would change a Halted VM with a start request to Always.
		calls = append(calls, Call{Verb: ClearRequests})
		// virt-controller may have read the request already. Only Halted then keeps the VM off.
		mayStart = r.needsHalt()
		m = m.WithoutRequests()
	}
	wouldRun := mayStart || m.IsHeld() || !m.WillBeOff()
	shortensShutdown := force && r.canForce()
	if wouldRun || shortensShutdown || m.VMI.HasLiveLauncher() {
		calls = append(calls, r.stopCalls(force)...)
	}
	if calls == nil {
		return Plan{}
	}
	if last := calls[len(calls)-1]; last.Verb == DeleteLauncher && !last.Optional {
		return Plan{Calls: calls} // nothing shows until the pod has ended
	}
	return Plan{Calls: calls, IsVisible: func(m *model.Machine) bool { return !m.PendingStart.IsWaiting() && m.WillBeOff() }}
}

// stopReplacesRequests reports whether the stop subresource overwrites the existing state change requests
// (pkg/virt-api/rest/lifecycle.go: getChangeRequestJson).
func (r resetPlanner) stopReplacesRequests(force bool) bool {
	m := r.m
	if !r.Allowed.Stop || !m.IsActive() {
		return false
	}
	if m.IsHeld() || len(m.AwaitedDrives()) > 0 || m.MayIgnoreRequests() {
		return false
	}
	if m.VM.RunStrategy == model.Halted {
		return force && m.HasGracePeriod()
	}
	return stopsByRequest(m.VM.RunStrategy)
}

// stopsByRequest reports whether the stop subresource adds a stop request and leaves the run strategy as it is.
func stopsByRequest(strategy model.RunStrategy) bool {
	return strategy == model.Manual || strategy == model.RerunOnFailure
}

// needsHalt reports whether only Halted can stop the VM: its run strategy takes stop requests, which need a VMI.
func (r resetPlanner) needsHalt() bool {
	m := r.m
	return !m.IsActive() && !m.IsStartIgnored() && stopsByRequest(m.VM.RunStrategy)
}

// takesStopRequests reports whether a stop request keeps the VM off.
func (r resetPlanner) takesStopRequests() bool {
	return !r.m.IsHeld() && stopsByRequest(r.m.VM.RunStrategy)
}

// canHalt reports whether the run strategy can be changed.
func (r resetPlanner) canHalt() bool {
	return r.m.StorageOperation() == "" && !slices.Contains(r.Refused, SetStrategy)
}

// stopCalls stops the VMI or prevents its creation.
func (r resetPlanner) stopCalls(force bool) []Call {
	if calls := r.stopCallsWithoutHalt(force); calls != nil && !r.canHalt() {
		return calls
	}
	m := r.m
	switch {
	case m.VMI.HasLiveLauncher():
		return r.haltCalls(force) // the subresource takes a failed VMI for stopped
	case m.MayIgnoreRequests() && r.takesStopRequests():
		return r.haltCalls(force)
	case !r.Allowed.Stop, m.VM.RunStrategy == model.Once:
		return r.haltCalls(force) // the subresource would not save the run strategy Once
	case m.IsHeld():
		return r.haltCalls(force) // after the subresource, the end of the hold would start the VM
	case m.VM.RunStrategy == model.Always && m.HasStaleStrategy():
		return r.haltCalls(force) // the subresource would leave the stale saved run strategy
	case len(m.AwaitedDrives()) > 0 && m.VM.RunStrategy != model.Halted:
		return r.haltCalls(force) // unlike the subresource, this conflicts with a concurrent stuckStartStep
	case r.needsHalt():
		return r.haltCalls(force)
	default:
		return []Call{{Verb: Stop, Force: force && m.IsActive()}}
	}
}

// stopCallsWithoutHalt stops the guest for good without a patch of the run strategy. It returns nil if there is no way,
// as under Always during a snapshot: KubeVirt would replace the VMI however it ends.
func (r resetPlanner) stopCallsWithoutHalt(force bool) []Call {
	m := r.m
	canForceStop := force && r.Allowed.Stop
	switch {
	case !m.IsActive():
		return r.killAloneCalls(force)
	case r.takesStopRequests() && r.Allowed.Stop:
		return []Call{{Verb: Stop, Force: force}}
	case r.takesStopRequests() && !slices.Contains(r.Refused, RequestStop):
		return append([]Call{{Verb: RequestStop}}, r.killCalls(force)...)
	case canForceStop && !m.IsHeld() && m.StorageOperation() == "":
		return []Call{{Verb: Stop, Force: true}} // virt-api may set Halted where the service may not
	default:
		return r.killAloneCalls(force)
	}
}

// killAloneCalls deletes the pod of a VMI that then fails and is not replaced. It returns nil for any other VMI.
func (r resetPlanner) killAloneCalls(force bool) []Call {
	m := r.m
	isManualByChoice := m.VM.RunStrategy == model.Manual && !m.IsHeld()
	keepsFailedVMI := m.VM.RunStrategy == model.Once && m.VMI != nil && m.VMI.Deleted.IsZero()
	staysOff := isManualByChoice || keepsFailedVMI
	if !staysOff || !r.canKill(force) {
		return nil
	}
	return []Call{{Verb: DeleteLauncher}}
}

// canKill reports whether deleting the pod ends the guest. A VMI that is not Running yet may get its pod only later.
func (r resetPlanner) canKill(force bool) bool {
	if !force || !r.Allowed.DeletePods {
		return false
	}
	vmi := r.m.VMI
	return vmi != nil && (vmi.Phase == model.PhaseRunning || vmi.HasLiveLauncher())
}

// haltCalls sets the run strategy to Halted and saves the user's.
func (r resetPlanner) haltCalls(force bool) []Call {
	var calls []Call
	if r.m.VM.RunStrategy != model.Halted {
		calls = append(calls, Call{Verb: SetStrategy, RunStrategy: model.Halted, SavedStrategy: savedStrategy(r.m)})
	}
	if force {
		calls = append(calls, r.forceCalls()...)
	}
	return calls
}

// savedStrategy returns what to save when the VM is halted. Always needs no saving, since a start gives it by default.
func savedStrategy(m *model.Machine) model.RunStrategy {
	if m.RunsAlways() {
		return ""
	}
	return m.UserStrategy()
}

// canForce reports whether the VMI's shutdown can be shortened.
func (r resetPlanner) canForce() bool {
	isAllowed := r.Allowed.Stop || r.Allowed.DeletePods
	return isAllowed && r.m.IsActive() && r.m.HasGracePeriod()
}

// forceCalls kills a VMI that is stopping, or that the preceding calls stop.
func (r resetPlanner) forceCalls() []Call {
	if r.canForce() && r.Allowed.Stop {
		return []Call{{Verb: Stop, Force: true}}
	}
	return r.killCalls(true)
}

// killCalls is forceCalls without the stop subresource.
func (r resetPlanner) killCalls(force bool) []Call {
	lingers := r.m.IsActive() && r.m.HasGracePeriod() || r.m.VMI.HasLiveLauncher()
	if !force || !lingers || !r.Allowed.DeletePods {
		return nil
	}
	return []Call{{Verb: DeleteLauncher, Optional: true}}
}
