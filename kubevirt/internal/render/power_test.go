package render

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func onVM(kind, status, reason, message string) func(m *model.Machine) {
	return func(m *model.Machine) {
		m.VM.Conditions = append(m.VM.Conditions, model.PackConditions(model.Condition{Kind: kind, Status: status, Reason: reason, Message: message, Since: modeltest.Noon.Add(-time.Minute)})...)
	}
}

func printable(status string) func(m *model.Machine) {
	return func(m *model.Machine) { m.VM.PrintableStatus = status }
}

// wasReady is what the store remembers of an instance that has been Ready.
func wasReady(m *model.Machine) { m.ReadyUID = m.VMI.UID }

func deleted(m *model.Machine) { m.VM.Deleted = modeltest.Noon }

func ended(state model.StartState, message string) func(m *model.Machine) {
	return func(m *model.Machine) {
		m.PendingStart = modeltest.PendingStart("old").WithOutcome(state, message, modeltest.Noon)
	}
}

func TestPowerStateAndHealth(t *testing.T) {
	const (
		ok, warning, critical = redfish.HealthOK, redfish.HealthWarning, redfish.HealthCritical
		enabled, starting     = redfish.StateEnabled, redfish.StateStarting
	)
	paused := modeltest.WithVMICondition("Paused", "True", "PausedByUser", "")
	ioError := modeltest.WithVMICondition("Paused", "True", "PausedIOError", "")
	nodeLost := modeltest.WithVMICondition("Ready", "False", "", "")
	probeFails := modeltest.WithVMICondition("Ready", "False", "ContainersNotReady", "containers with unready status: [compute]")
	noPods := onVM("Failure", "True", "FailedCreate", "exceeded quota")
	backOff := func(m *model.Machine) { m.VM.StartFailures, m.VM.RetryAfter = 3, modeltest.Noon.Add(time.Minute) }
	tests := map[string]struct {
		m       *model.Machine
		power   redfish.PowerState
		state   redfish.State
		health  redfish.Health
		because string // part of the only condition's message
	}{
		"1: deleted, no instance":            {modeltest.MachineWith(model.Always, "ended", deleted), redfish.PowerOff, redfish.StateDisabled, ok, ""},
		"1: deleted, ended instance":         {modeltest.MachineWith(model.Always, "failed", deleted), redfish.PowerOff, redfish.StateDisabled, ok, ""},
		"1: deleted, running":                {modeltest.MachineWith(model.Always, "running", deleted), redfish.PowerPoweringOff, redfish.StateDisabled, ok, ""},
		"1 before 2: deleted, power-on held": {modeltest.MachineWith(model.Halted, "hold", deleted), redfish.PowerOff, redfish.StateDisabled, ok, ""},
		"1 before 4: deleted, paused":        {modeltest.MachineWith(model.Always, "paused", deleted), redfish.PowerPoweringOff, redfish.StateDisabled, ok, ""},
		"2: held, no instance":               {modeltest.MachineWith(model.Halted, "hold"), redfish.PowerPoweringOn, starting, ok, ""},
		"2 before 3: held, stopping":         {modeltest.MachineWith(model.Halted, "hold+vmi"), redfish.PowerPoweringOn, starting, ok, ""},
		"2 before 9: held, ended instance":   {modeltest.MachineWith(model.Once, "succeeded", func(m *model.Machine) { m.PendingStart = modeltest.PendingStart("x") }), redfish.PowerPoweringOn, starting, ok, ""},
		"3: deletion":                        {modeltest.MachineWith(model.Always, "stopping"), redfish.PowerPoweringOff, enabled, ok, ""},
		"3: stop request": {modeltest.MachineWith(model.Manual, "running", func(m *model.Machine) {
			m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStop, UID: "vmi-1"}}
		}), redfish.PowerPoweringOff, enabled, ok, ""},
		"3: a restart is queued": {modeltest.MachineWith(model.Always, "running", func(m *model.Machine) {
			m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStop, UID: "vmi-1"}, {Action: model.ActionStart, UID: ""}}
		}), redfish.PowerPoweringOff, enabled, ok, ""},
		"3: Halted":                         {modeltest.MachineWith(model.Halted, "running"), redfish.PowerPoweringOff, enabled, ok, ""},
		"3 before 4: Halted, paused":        {modeltest.MachineWith(model.Halted, "paused"), redfish.PowerPoweringOff, enabled, ok, ""},
		"3 before 5: deletion, host lost":   {modeltest.MachineWith(model.Always, "stopping", nodeLost, wasReady), redfish.PowerPoweringOff, enabled, ok, ""},
		"3 before 7: Halted, unschedulable": {modeltest.MachineWith(model.Halted, "scheduling", modeltest.UnschedulableFor(time.Hour)), redfish.PowerPoweringOff, enabled, ok, ""},
		"not 3: a stop request for the one before": {modeltest.MachineWith(model.Manual, "running", func(m *model.Machine) {
			m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStop, UID: "vmi-0"}}
		}), redfish.PowerOn, enabled, ok, ""},
		"4: paused":                                 {modeltest.MachineWith(model.Always, "paused"), redfish.PowerPaused, enabled, ok, ""},
		"4: paused by an I/O error":                 {modeltest.MachineWith(model.Always, "running", ioError), redfish.PowerPaused, enabled, critical, "I/O error"},
		"4 before 5: paused, host lost":             {modeltest.MachineWith(model.Always, "running", paused, nodeLost), redfish.PowerPaused, enabled, ok, ""},
		"4 before 6: paused, probe fails":           {modeltest.MachineWith(model.Always, "running", paused, probeFails, wasReady), redfish.PowerPaused, enabled, ok, ""},
		"not 4: no longer paused":                   {modeltest.MachineWith(model.Always, "running", modeltest.WithVMICondition("Paused", "False", "", "")), redfish.PowerOn, enabled, ok, ""},
		"5: host lost":                              {modeltest.MachineWith(model.Always, "running", nodeLost), redfish.PowerOn, redfish.StateUnavailableOffline, critical, "host-1"},
		"5 before 6: host lost, was ready":          {modeltest.MachineWith(model.Always, "running", nodeLost, wasReady), redfish.PowerOn, redfish.StateUnavailableOffline, critical, "host-1"},
		"6: running":                                {modeltest.MachineWith(model.Always, "running", modeltest.WithVMICondition("Ready", "True", "", "")), redfish.PowerOn, enabled, ok, ""},
		"6: no Ready condition yet":                 {modeltest.MachineWith(model.Always, "running"), redfish.PowerOn, enabled, ok, ""},
		"6: probe has not passed yet":               {modeltest.MachineWith(model.Always, "running", probeFails), redfish.PowerOn, enabled, ok, ""},
		"6: probe fails after having passed":        {modeltest.MachineWith(model.Always, "running", probeFails, wasReady), redfish.PowerOn, enabled, warning, "unready status"},
		"6: a probe that passed for the one before": {modeltest.MachineWith(model.Always, "running", probeFails, func(m *model.Machine) { m.ReadyUID = "vmi-0" }), redfish.PowerOn, enabled, ok, ""},
		"6: a restart would change something":       {modeltest.MachineWith(model.Always, "running", onVM("RestartRequired", "True", "", "")), redfish.PowerOn, enabled, ok, ""},
		"6: printable status does not matter":       {modeltest.MachineWith(model.Always, "running", printable("CrashLoopBackOff")), redfish.PowerOn, enabled, ok, ""},
		"7: scheduling":                             {modeltest.MachineWith(model.Always, "scheduling"), redfish.PowerPoweringOn, starting, ok, ""},
		"7: no phase yet":                           {modeltest.MachineWith(model.Always, "scheduling", func(m *model.Machine) { m.VMI.Phase = "" }), redfish.PowerPoweringOn, starting, ok, ""},
		"7: scheduled":                              {modeltest.MachineWith(model.Manual, "scheduling", func(m *model.Machine) { m.VMI.Phase = "Scheduled" }), redfish.PowerPoweringOn, starting, ok, ""},
		"7: unschedulable":                          {modeltest.MachineWith(model.Always, "scheduling", modeltest.UnschedulableFor(time.Second)), redfish.PowerPoweringOn, starting, warning, "0/3 nodes fit"},
		"7: unschedulable, almost 10 min":           {modeltest.MachineWith(model.Always, "scheduling", modeltest.UnschedulableFor(10*time.Minute-time.Second)), redfish.PowerPoweringOn, starting, warning, "0/3 nodes fit"},
		"7: unschedulable, 10 min":                  {modeltest.MachineWith(model.Always, "scheduling", modeltest.UnschedulableFor(10*time.Minute)), redfish.PowerPoweringOn, starting, critical, "0/3 nodes fit"},
		"7: unschedulable, awaits its host":         {modeltest.MachineWith(model.Always, "scheduling", modeltest.UnschedulableFor(time.Hour), func(m *model.Machine) { m.VM.AwaitsNode = true }), redfish.PowerPoweringOn, starting, warning, "0/3 nodes fit"},
		"7: image cannot be pulled":                 {modeltest.MachineWith(model.Always, "scheduling", printable("ErrImagePull")), redfish.PowerPoweringOn, starting, warning, "cannot be pulled"},
		"7 before 8: a start request is left over":  {modeltest.MachineWith(model.Manual, "scheduling", func(m *model.Machine) { m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStart, UID: ""}} }), redfish.PowerPoweringOn, starting, ok, ""},
		"8: Always, no instance":                    {modeltest.MachineWith(model.Always, "ended"), redfish.PowerPoweringOn, starting, ok, ""},
		"8: Always, ended well":                     {modeltest.MachineWith(model.Always, "succeeded"), redfish.PowerPoweringOn, starting, ok, ""},
		"8: Always, failed":                         {modeltest.MachineWith(model.Always, "failed"), redfish.PowerPoweringOn, starting, ok, ""},
		"8: Once, never started":                    {modeltest.MachineWith(model.Once, "never"), redfish.PowerPoweringOn, starting, ok, ""},
		"8: RerunOnFailure, never started":          {modeltest.MachineWith(model.RerunOnFailure, "never"), redfish.PowerPoweringOn, starting, ok, ""},
		"8: RerunOnFailure, failed":                 {modeltest.MachineWith(model.RerunOnFailure, "failed"), redfish.PowerPoweringOn, starting, ok, ""},
		"8: start request, Manual":                  {modeltest.MachineWith(model.Manual, "request"), redfish.PowerPoweringOn, starting, ok, ""},
		"8: start request, Manual, ended": {modeltest.MachineWith(model.Manual, "succeeded", func(m *model.Machine) {
			m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStop, UID: "vmi-1"}, {Action: model.ActionStart, UID: ""}}
		}), redfish.PowerPoweringOn, starting, ok, ""},
		"8: start request, Halted":                {modeltest.MachineWith(model.Halted, "request"), redfish.PowerPoweringOn, starting, ok, ""},
		"8: back-off":                             {modeltest.MachineWith(model.Always, "ended", backOff, printable("CrashLoopBackOff")), redfish.PowerPoweringOn, starting, warning, "3 times in a row; the next attempt is not before 2026-07-01T12:01:00Z"},
		"8: the instance cannot be made":          {modeltest.MachineWith(model.Always, "ended", noPods), redfish.PowerPoweringOn, starting, warning, "exceeded quota"},
		"8: a volume is missing":                  {modeltest.MachineWith(model.Always, "ended", printable("ErrorPvcNotFound")), redfish.PowerPoweringOn, starting, warning, "PersistentVolumeClaim"},
		"8 before 10: wanted, a power-on failed":  {modeltest.MachineWith(model.Always, "ended", ended(model.StartFailed, "no")), redfish.PowerPoweringOn, starting, ok, ""},
		"9: Manual, ended well":                   {modeltest.MachineWith(model.Manual, "succeeded"), redfish.PowerOff, enabled, ok, ""},
		"9: Manual, failed":                       {modeltest.MachineWith(model.Manual, "failed"), redfish.PowerOff, enabled, ok, ""},
		"9: Manual, a request that nobody serves": {modeltest.MachineWith(model.Manual, "succeeded", func(m *model.Machine) { m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStart, UID: ""}} }), redfish.PowerOff, enabled, ok, ""},
		"9: Once, ended":                          {modeltest.MachineWith(model.Once, "succeeded"), redfish.PowerOff, enabled, ok, ""},
		"9: Halted, ended":                        {modeltest.MachineWith(model.Halted, "succeeded"), redfish.PowerOff, enabled, ok, ""},
		"9: RerunOnFailure, ended well":           {modeltest.MachineWith(model.RerunOnFailure, "succeeded"), redfish.PowerOff, enabled, ok, ""},
		"9: RerunOnFailure, stopped by force":     {modeltest.MachineWith(model.RerunOnFailure, "killed"), redfish.PowerOff, enabled, ok, ""},
		"10: Halted":                              {modeltest.MachineWith(model.Halted, "never"), redfish.PowerOff, enabled, ok, ""},
		"10: Manual":                              {modeltest.MachineWith(model.Manual, "never"), redfish.PowerOff, enabled, ok, ""},
		"10: RerunOnFailure, ended":               {modeltest.MachineWith(model.RerunOnFailure, "ended"), redfish.PowerOff, enabled, ok, ""},
		"10: waits for a migration":               {modeltest.MachineWith(model.WaitAsReceiver, "never"), redfish.PowerOff, enabled, ok, ""},
		"10: printable status does not matter":    {modeltest.MachineWith(model.Halted, "ended", printable("DataVolumeError")), redfish.PowerOff, enabled, ok, ""},
		"10: a stop request is left over": {modeltest.MachineWith(model.Manual, "ended", func(m *model.Machine) {
			m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStop, UID: "vmi-1"}}
		}), redfish.PowerOff, enabled, ok, ""},
		"10: a held power-on was done":                 {modeltest.MachineWith(model.Halted, "ended", ended(model.StartDone, "")), redfish.PowerOff, enabled, ok, ""},
		"10: a held power-on was cancelled":            {modeltest.MachineWith(model.Halted, "ended", ended(model.StartCancelled, "by ForceOff")), redfish.PowerOff, enabled, ok, ""},
		"10: a held power-on failed":                   {modeltest.MachineWith(model.Halted, "ended", ended(model.StartFailed, "exceeded quota")), redfish.PowerOff, enabled, warning, "exceeded quota"},
		"9 before 10: ended instance, power-on failed": {modeltest.MachineWith(model.Halted, "succeeded", ended(model.StartFailed, "no")), redfish.PowerOff, enabled, ok, ""},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			power, status := PowerState(tc.m, modeltest.Noon)
			require.Equal(t, tc.power, power)
			require.Equal(t, tc.state, status.State)
			require.Equal(t, tc.health, status.Health)
			if tc.because == "" {
				require.Empty(t, status.Conditions)
				return
			}
			require.Len(t, status.Conditions, 1)
			require.Contains(t, status.Conditions[0].Message, tc.because)
			require.Equal(t, tc.health, status.Conditions[0].Severity)
		})
	}
}

func TestVersionChangesWhenWaitingBecomesCritical(t *testing.T) {
	began := modeltest.Noon.Add(-time.Minute)
	critical := began.Add(10 * time.Minute)
	tests := map[string]struct {
		m       *model.Machine
		changes bool
	}{
		"unschedulable":        {modeltest.MachineWith(model.Always, "scheduling", modeltest.UnschedulableFor(time.Minute)), true},
		"without a time of it": {modeltest.MachineWith(model.Always, "scheduling", modeltest.UnschedulableFor(0), func(m *model.Machine) { m.VMI.Conditions[0].Since, m.VMI.Created = time.Time{}.Unix(), began }), true},
		"schedulable":          {modeltest.MachineWith(model.Always, "scheduling"), false},
		"running":              {modeltest.MachineWith(model.Always, "running"), false},
		"off":                  {modeltest.MachineWith(model.Halted, "ended"), false},
		"ended instance":       {modeltest.MachineWith(model.Manual, "failed", modeltest.UnschedulableFor(time.Minute)), false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			at := func(now time.Time) redfish.Version {
				return store.Snapshot{Machine: tc.m, Epoch: 3}.VersionAt(now)
			}
			health := func(now time.Time) redfish.Health {
				_, status := PowerState(tc.m, now)
				return status.Health
			}
			require.Equal(t, at(modeltest.Noon.Add(model.StallAfter)), at(critical.Add(-1)))
			require.Equal(t, tc.changes, at(modeltest.Noon.Add(model.StallAfter)) != at(critical))
			require.Equal(t, at(critical), at(critical.Add(time.Hour)))
			require.Equal(t, tc.changes, health(critical.Add(-1)) != health(critical))
		})
	}
}
