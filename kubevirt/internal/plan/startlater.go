package plan

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// StopTimeout is how long a pending start is locked for the calls that follow its first write.
const StopTimeout = 5 * time.Second

// startLater adds a pending start to calls that stop the VM or prepare its start. Every request and rule that starts a VM
// later goes through it.
//
// The first write stores it, so that no failure can turn a restart into a power-off. If further calls follow, the start
// is locked until a last patch releases it. The lock expires if the writer dies.
func (r resetPlanner) startLater(calls ...Call) []Call {
	calls = sequence(slices.Insert(slices.Clone(calls), 0, Call{Verb: Annotate, TestsVersion: true}))
	start := r.pendingStart(calls)
	if len(calls) == 1 {
		calls[0].PendingStart = &start
		return calls
	}
	released := start
	released.NotBefore = r.earlierLock()
	// A lock differs from the one that it replaces, so that the earlier writer cannot release it.
	start.NotBefore = model.Latest(r.Now.UTC().Add(StopTimeout), r.earlierLock().Add(time.Nanosecond))
	calls[0].PendingStart = &start
	for i := range calls {
		// Once the VM is stopping, the rest only saves time, and the reconciler makes up for it.
		calls[i].Optional = calls[i].Optional || calls[i].Verb == Stop && isStoppingAfter(r.m, calls[:i])
	}
	calls = append(calls, Call{Verb: Annotate, PendingStart: &released, Optional: true})
	return sequence(calls)
}

func isStoppingAfter(m *model.Machine, calls []Call) bool {
	return m.IsStopping() && m.WillBeOff() || haltsVM(m, calls)
}

func haltsVM(m *model.Machine, calls []Call) bool {
	return slices.ContainsFunc(calls, func(c Call) bool { return c.NewStrategy(m) == model.Halted })
}

// earlierLock returns the end of another writer's lock, or zero.
func (r resetPlanner) earlierLock() time.Time {
	if r.m.PendingStart.IsStopInFlight(r.Now) {
		return r.m.PendingStart.NotBefore
	}
	return time.Time{}
}

// pendingStart returns the record for the state that the calls leave the VM in. A task that runs is kept.
func (r resetPlanner) pendingStart(calls []Call) record.PendingStart {
	m := r.m
	start := record.PendingStart{
		Version: record.PendingStartVersion, VM: m.VM.UID, ID: r.TaskID, Reset: string(r.resetType), State: record.StartWaiting,
		Since: r.Now.UTC().Truncate(time.Second), NotBefore: r.earlierLock(), Baseline: m.Baseline(r.Now),
	}
	if m.IsStartPending() || m.HasStartRun() {
		start.Version = m.PendingStart.Version
		start.ID = m.PendingStart.ID
		start.Reset = m.PendingStart.Reset
		start.Since = m.PendingStart.Since
	}
	if m.IsStartPending() || m.PendingStart.IsStopInFlight(r.Now) {
		start.Forced = m.PendingStart.Forced
	}
	if (Plan{Calls: calls}).Forces() && !r.repeatsStop {
		start.Forced = r.Now.UTC().Truncate(time.Second)
	}
	if haltsVM(m, calls) {
		start.Strategy = model.Halted
	}
	if !start.Forced.IsZero() {
		start.Graceful = ""
	}
	if sendsStop := len(calls) > 1; sendsStop {
		start.NoStopRequest = false
	}
	if m.VMI == nil && start.Strategy != model.Halted { // it saves the reconciler a write
		start.LastRun = m.LastRun()
	}
	return start
}
