package plan

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// restart replaces the VMI, so that template changes apply. It starts a stopped VM, and does nothing between two VMIs.
func (r resetPlanner) restart(force bool) Plan {
	m := r.m
	lacksMedium := m.IsImporting() || m.IsMediumWithheld()
	shortensShutdown := force && m.IsStopping() && m.HasGracePeriod()
	switch {
	case lacksMedium && !m.WillBeOff(): // includes a VM that is about to start without the medium
		return r.deferStart(r.stopCallsBeforeStart(force)...)
	case !m.IsActive(), m.IsStopping() && !shortensShutdown:
		return r.powerOn()
	case m.VM.RunStrategy == model.Once, m.AwaitsDetachment() && r.canHalt(): // the volume leaves between the two VMIs
		return r.deferStart(append(r.withdrawCalls(), r.haltCalls(force)...)...)
	case m.IsStopping() && m.VM.RunStrategy == model.Always:
		p := Plan{Calls: r.forceRestartCalls(), IsVisible: r.restartVisible()}
		if m.IsStartPending() {
			p.Task = m.PendingStart.ID
		}
		return p
	case m.IsStopping():
		return r.deferStart(optional(r.forceCalls())...) // planned again, the restart could hit the next guest
	default:
		return r.restartRunning(force)
	}
}

// restartRunning restarts a VMI that is not stopping, in the first way that is open.
func (r resetPlanner) restartRunning(force bool) Plan {
	m := r.m
	switch {
	case r.canHalt() && (!r.Allowed.Restart || m.MayIgnoreRequests()):
		return r.deferStart(r.stopCallsBeforeStart(force)...)
	case r.Allowed.Restart:
		return Plan{Calls: []Call{{Verb: Restart, Force: force}}, IsVisible: r.restartVisible()}
	case slices.Contains(r.Refused, RequestStart) && m.VM.RunStrategy == model.Always && r.canKill(force):
		return Plan{Calls: []Call{{Verb: DeleteLauncher}}}
	default:
		return Plan{Calls: append([]Call{{Verb: RequestStart}}, r.killCalls(force)...)} // the response shows the request
	}
}

// RestartInstaller returns the calls that store a patch such as that of [RecordBoot] and replace the VMI, or nil if the VM cannot be
// halted. No replica acts on a boot that is recorded, so the write that records it also halts the VM and stores its start.
//
// Unlike a client's restart, it is not refused for a failed medium: the installer would overwrite the disk.
func RestartInstaller(m *model.Machine, boot Patch, in ResetInput) []Call {
	r := resetPlanner{m: m, resetType: redfish.ResetForceRestart, ResetInput: in}
	canStartAgain := !m.IsMigratingVolumes() && !m.NeedsManualRecovery() && m.VM.RunStrategy != model.WaitAsReceiver
	if !r.canHalt() || !canStartAgain {
		return nil
	}
	// A start request can only be the one that has created this VMI. KubeVirt may remove it at any moment, so it is withdrawn
	// while a conflict still lets the caller plan again.
	return append(r.withdrawCalls(), r.startLater(append(patchCalls(boot), r.haltCalls(true)...)...)...)
}

// stopCallsBeforeStart is powerOff without cancelling the pending start. It sets Halted if it can, because the stop and the
// pending start are then one write.
func (r resetPlanner) stopCallsBeforeStart(force bool) []Call {
	without := *r.m
	without.PendingStart = nil
	r.m = &without
	if r.canHalt() {
		return append(r.withdrawCalls(), r.haltCalls(force)...)
	}
	return r.powerOff(force).Calls
}

// withdrawCalls removes a start request, for which virt-controller would change Halted to Always.
func (r resetPlanner) withdrawCalls() []Call {
	if !r.m.HasRequest(model.ActionStart) {
		return nil
	}
	return []Call{{Verb: ClearRequests}}
}

// restartVisible waits for the start request or the new VMI. A stopping VMI is not enough: a power-off that follows
// must see the start request, which comes from another watch.
func (r resetPlanner) restartVisible() func(*model.Machine) bool {
	uid := r.m.VMI.UID
	requests := r.Allowed.Restart
	return func(m *model.Machine) bool {
		hasNewVMI := m.IsActive() && m.VMI.UID != uid
		return !requests || m.HasRequest(model.ActionStart) || hasNewVMI
	}
}

// forceRestartCalls kills the stopping VMI of a VM with run strategy Always.
func (r resetPlanner) forceRestartCalls() []Call {
	switch {
	case !r.Allowed.Restart && r.Allowed.DeletePods:
		return []Call{{Verb: DeleteLauncher, Optional: true}}
	case !r.Allowed.Restart:
		return nil
	case len(r.m.VM.Requests) > 0: // KubeVirt refuses a restart while it has any request
		return []Call{{Verb: ClearRequests}, {Verb: Restart, Force: true}}
	default:
		return []Call{{Verb: Restart, Force: true}}
	}
}
