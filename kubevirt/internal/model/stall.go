package model

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// StallAfter is how long an import, a start or a disc change may make no progress before the cause is reported.
// Conditions such as Unschedulable also appear briefly when all is well.
const StallAfter = time.Minute

func IsStalled(since, now time.Time) bool { return now.Sub(since) >= StallAfter }

func Latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// DeadlinesPassed counts the times up to now at which the status may have changed without a watch event. It must cover
// every time from which a stall is measured.
func (m *Machine) DeadlinesPassed(now time.Time) (n uint64) {
	count := func(after time.Duration, times ...time.Time) {
		for _, t := range times {
			if !t.IsZero() && now.Sub(t) >= after {
				n++
			}
		}
	}
	if m.IsActive() && m.VMI.Phase != PhaseRunning {
		since, _ := m.UnschedulableSince()
		count(CriticalAfter, since)
		count(StallAfter, m.VMI.Created)
	}
	count(StallAfter, m.startAdvanced.time())
	count(powerCutRetention, m.powerCut.time())
	count(0, m.terminationDeadline(), m.installDeadline())
	if m.VMI != nil && m.VM != nil && m.VM.Annotations.InstallerBoot != "" {
		count(RetryWindow, m.VMI.RunningSince)
		count(record.MaxInstallerRun, m.VMI.RunningSince)
	}
	if m.Media == nil {
		return n
	}
	if m.VMI != nil {
		count(StallAfter, m.VMI.Created, m.VMI.RunningSince)
	}
	if m.PendingStart != nil {
		count(StallAfter, m.PendingStart.Since)
	}
	for _, device := range MediaDevices {
		if medium := m.Medium(device); medium != nil {
			count(StallAfter, medium.Since, medium.Ended, medium.Ejected)
		}
	}
	for _, v := range m.Media.Volumes {
		count(StallAfter, v.Created, v.progressed, v.Running.LastTransition(), v.Bound.LastTransition())
	}
	return n
}

// ImportStart returns the time from which the import into the device's volume could run, or zero while it waits for a
// consumer.
func (m *Machine) ImportStart(device redfish.MediaID, v *Volume) time.Time {
	medium, consumed := m.Medium(device), m.VMI != nil && m.VMI.Hardware.UsesVolume(v.Name)
	var since time.Time
	switch {
	case medium.Is(MediaImporting):
		return v.Created
	case v.WaitsForConsumer() && !(consumed && m.IsActive()):
		return time.Time{}
	case consumed, m.VMI != nil && v.Share == nil:
		since = m.VMI.Created
	case m.PendingStart.IsWaiting(): // the VMI that began the import is gone
		since = m.PendingStart.Since
	case !v.Bound.HasStatus("True"):
		return time.Time{}
	}
	if v.Bound.HasStatus("True") {
		since = Latest(since, v.Bound.Since)
	}
	return Latest(since, v.Created, medium.Ended)
}

// Problem returns the error or the stall of an import that could run from started, and since when it has lasted.
func (r *Volume) Problem(started, now time.Time) (problem remedy.Failure, since time.Time) {
	if problem, since = r.ImportError(); problem.Exists() {
		return problem, since
	}
	since = Latest(started, r.progressed, r.Running.LastTransition())
	if started.IsZero() || r.Phase == VolumeSucceeded || !IsStalled(since, now) {
		return remedy.Failure{}, time.Time{}
	}
	if r.Running.HasStatus("True") || r.Running == nil && r.Phase == "ImportInProgress" {
		if r.progressed.IsZero() {
			return remedy.Failure{}, time.Time{} // the importer reports no percentage
		}
		return remedy.Without("The import is not progressing: it has stopped at " + r.Progress + "."), since
	}
	return remedy.Without(WithCause("The importer for volume "+r.Name+" has not started", r.unmetConditions())), since
}

func (r *Volume) unmetConditions() string {
	var causes []string
	for _, c := range []*Condition{r.Running, r.Bound} {
		if c.HasStatus("False") && c.Message+c.Reason != "" {
			causes = append(causes, cmp.Or(c.Message, c.Reason))
		}
	}
	return strings.Join(causes, "; ")
}

// WithProgressTime returns r with the time at which its percentage last changed.
func (r *Volume) WithProgressTime(old *Volume, now time.Time) *Volume {
	if r == nil || r.Progress == "" {
		return r
	}
	next := *r
	if next.progressed = now; old != nil && old.UID == r.UID && old.Progress == r.Progress {
		next.progressed = old.progressed
	}
	return &next
}

// DeviceProblem returns why the device's import does not advance, and since when. It returns "" if it advances.
func (m *Machine) DeviceProblem(device redfish.MediaID, now time.Time) (reason string, since time.Time) {
	medium, v := m.Medium(device), m.Volume(device)
	if v != nil {
		if problem, since := v.Problem(m.ImportStart(device, v), now); problem.Exists() {
			return problem.String(), since
		}
	}
	switch {
	case m.IsImporting() && !m.IsImportingInto(device): // a failed step is the other device's
		return "", time.Time{}
	case m.MediaFailure.Reason != "":
		return m.MediaFailure.message(), m.MediaFailure.Since
	case v == nil && medium.Is(MediaImporting) && IsStalled(medium.Since, now):
		return "The import has no volume yet. It may be queued behind other imports of the namespace (datavolume.max_imports).", medium.Since
	default:
		return m.AttachBlocker(), time.Time{}
	}
}

// SyncError returns the condition in which virt-controller or virt-handler reports an error, or nil.
func (r *VMI) SyncError() *Condition {
	if c := r.Conditions.Find("Synchronized"); c.HasStatus("False") {
		return c
	}
	return nil
}

// WithCause appends an optional cause to a message.
func WithCause(message, reason string) string {
	if reason == "" {
		return message + "."
	}
	return fmt.Sprintf("%s: %s", message, reason)
}
