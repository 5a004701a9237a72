package render

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func withRequests(requests ...model.ChangeRequest) func(m *model.Machine) {
	return func(m *model.Machine) { m.VM.Requests = requests }
}

func withPrintableStatus(status string) func(m *model.Machine) {
	return func(m *model.Machine) { m.VM.PrintableStatus = status }
}

// markOnceReady records that the VMI has been Ready, as the store does.
func markOnceReady(m *model.Machine) { m.ReadyUID = m.VMI.UID }

func markDeleted(m *model.Machine) { m.VM.Deleted = modeltest.Noon }

func withStartOutcome(state record.StartState, message string) func(m *model.Machine) {
	return func(m *model.Machine) {
		m.PendingStart = modeltest.PendingStart("old").WithOutcome(state, remedy.Without(message), modeltest.Noon)
	}
}

// Each case is named after the rule that decides it. The groups are in order of precedence.
func TestPowerStateAndHealth(t *testing.T) {
	machine, unschedulableFor := modeltest.Machine, modeltest.UnschedulableFor
	const (
		on, off               = redfish.PowerOn, redfish.PowerOff
		poweringOn            = redfish.PowerPoweringOn
		ok, warning, critical = redfish.HealthOK, redfish.HealthWarning, redfish.HealthCritical
		enabled, starting     = redfish.StateEnabled, redfish.StateStarting
		offline               = redfish.StateUnavailableOffline
	)
	start := model.ChangeRequest{Action: model.ActionStart}
	stop := model.ChangeRequest{Action: model.ActionStop, UID: "vmi-1"}
	staleStop := model.ChangeRequest{Action: model.ActionStop, UID: "vmi-0"}
	paused := modeltest.WithVMICondition("Paused", "True", "PausedByUser", "")
	ioError := modeltest.WithVMICondition("Paused", "True", "PausedIOError", "")
	nodeDown := func(m *model.Machine) { modeltest.WithVMICondition("Ready", "False", "", "")(m); m.TrackHistory() }
	probeFails := modeltest.WithVMICondition("Ready", "False", "ContainersNotReady", "containers with unready status: [compute]")
	createFails := withVMCondition("Failure", "True", "FailedCreate", "exceeded quota")
	needsRecovery := withVMCondition("ManualRecoveryRequired", "True", "", "")
	backOff := func(m *model.Machine) {
		m.VM.Optional = &model.OptionalFields{StartFailures: 3, RetryAfter: new(modeltest.Noon.Add(time.Minute))}
	}
	tests := map[string]struct {
		m       *model.Machine
		power   redfish.PowerState
		state   redfish.State
		health  redfish.Health
		message string // part of the only condition's message
	}{
		"node lost: never ready":           {machine(model.Always, "running", nodeDown), on, offline, critical, "host-1"},
		"node lost: was ready":             {machine(model.Always, "running", nodeDown, markOnceReady), on, offline, critical, "host-1"},
		"node lost: stopping":              {machine(model.Always, "stopping", nodeDown), on, offline, critical, "may still run"},
		"node lost: paused":                {machine(model.Always, "running", paused, nodeDown), on, offline, critical, "host-1"},
		"node lost: VM deleted":            {machine(model.Always, "running", markDeleted, nodeDown), on, offline, critical, "host-1"},
		"node lost: pending start":         {machine(model.Halted, "pending+vmi", nodeDown), on, offline, critical, "host-1"},
		"deleted: no VMI":                  {machine(model.Always, "ended", markDeleted), off, redfish.StateDisabled, ok, ""},
		"deleted: finished VMI":            {machine(model.Always, "failed", markDeleted), off, redfish.StateDisabled, ok, ""},
		"deleted: running":                 {machine(model.Always, "running", markDeleted), on, redfish.StateDisabled, ok, "shutting down"},
		"deleted: despite a pending start": {machine(model.Halted, "pending", markDeleted), off, redfish.StateDisabled, ok, ""},
		"deleted: despite a pause":         {machine(model.Always, "paused", markDeleted), on, redfish.StateDisabled, ok, "shutting down"},
		"pending start: no VMI":            {machine(model.Halted, "pending"), poweringOn, starting, ok, ""},
		"pending start: finished VMI": {
			machine(model.Once, "succeeded", func(m *model.Machine) { m.PendingStart = modeltest.PendingStart("x") }), poweringOn, starting, ok, "",
		},
		"stopping: VMI deleted":                {machine(model.Always, "stopping"), on, enabled, ok, "shutting down"},
		"stopping: stop request":               {machine(model.Manual, "running", withRequests(stop)), on, enabled, ok, "shutting down"},
		"stopping: restart queued":             {machine(model.Always, "running", withRequests(stop, start)), on, enabled, ok, "shutting down"},
		"stopping: Halted":                     {machine(model.Halted, "running"), on, enabled, ok, "shutting down"},
		"stopping: despite a pause":            {machine(model.Halted, "paused"), on, enabled, ok, "shutting down"},
		"stopping: unschedulable":              {machine(model.Halted, "scheduling", unschedulableFor(time.Hour)), on, enabled, ok, "shutting down"},
		"running: stop request for an old VMI": {machine(model.Manual, "running", withRequests(staleStop)), on, enabled, ok, ""},
		"paused: by the user":                  {machine(model.Always, "paused"), redfish.PowerPaused, enabled, ok, ""},
		"paused: by its start strategy": {
			machine(model.Always, "paused", func(m *model.Machine) { m.VM.Optional = &model.OptionalFields{StartsPaused: true} }), redfish.PowerPaused, enabled, ok, "startStrategy",
		},
		"will start: disks are being filled": {machine(model.Always, "never", withPrintableStatus("Provisioning")), poweringOn, starting, ok, "DataVolumes"},
		"will start: needs recovery":         {machine(model.Always, "ended", needsRecovery), poweringOn, starting, critical, "ManualRecoveryRequired"},
		"off: needs recovery":                {machine(model.Halted, "ended", needsRecovery), off, enabled, critical, "ManualRecoveryRequired"},
		"paused: by an I/O error":            {machine(model.Always, "running", ioError), redfish.PowerPaused, enabled, critical, "I/O error"},
		"paused: probe fails":                {machine(model.Always, "running", paused, probeFails, markOnceReady), redfish.PowerPaused, enabled, ok, ""},
		"running: no longer paused": {
			machine(model.Always, "running", modeltest.WithVMICondition("Paused", "False", "", "")), on, enabled, ok, "",
		},
		"running: ready":                     {machine(model.Always, "running", modeltest.WithVMICondition("Ready", "True", "", "")), on, enabled, ok, ""},
		"running: no Ready condition yet":    {machine(model.Always, "running"), on, enabled, ok, ""},
		"running: probe has not passed yet":  {machine(model.Always, "running", probeFails), on, enabled, ok, ""},
		"running: probe fails after passing": {machine(model.Always, "running", probeFails, markOnceReady), on, enabled, warning, "unready status"},
		"running: only an old VMI was ready": {
			machine(model.Always, "running", probeFails, func(m *model.Machine) { m.ReadyUID = "vmi-0" }), on, enabled, ok, "",
		},
		"running: restart required":         {machine(model.Always, "running", withVMCondition("RestartRequired", "True", "", "")), on, enabled, ok, ""},
		"running: printable status ignored": {machine(model.Always, "running", withPrintableStatus("CrashLoopBackOff")), on, enabled, ok, ""},
		"starting: scheduling":              {machine(model.Always, "scheduling"), poweringOn, starting, ok, ""},
		"starting: no phase yet": {
			machine(model.Always, "scheduling", func(m *model.Machine) { m.VMI.Phase = "" }), poweringOn, starting, ok, "",
		},
		"starting: scheduled": {
			machine(model.Manual, "scheduling", func(m *model.Machine) { m.VMI.Phase = "Scheduled" }), poweringOn, starting, ok, "",
		},
		"starting: unschedulable": {
			machine(model.Always, "scheduling", unschedulableFor(time.Second)), poweringOn, starting, warning, "0/3 nodes fit",
		},
		"starting: unschedulable, almost 10 min": {
			machine(model.Always, "scheduling", unschedulableFor(10*time.Minute-time.Second)), poweringOn, starting, warning, "0/3 nodes fit",
		},
		"starting: unschedulable, 10 min": {
			machine(model.Always, "scheduling", unschedulableFor(10*time.Minute)), poweringOn, starting, critical, "0/3 nodes fit",
		},
		"starting: awaits its node": {
			machine(model.Always, "scheduling", unschedulableFor(time.Hour), func(m *model.Machine) { m.VM.AwaitsNode = true }), poweringOn,
			starting, warning, "0/3 nodes fit",
		},
		"starting: image cannot be pulled": {
			machine(model.Always, "scheduling", withPrintableStatus("ErrImagePull")), poweringOn, starting, warning, "cannot be pulled",
		},
		"starting: leftover start request":          {machine(model.Manual, "scheduling", withRequests(start)), poweringOn, starting, ok, ""},
		"will start: Always, no VMI":                {machine(model.Always, "ended"), poweringOn, starting, ok, ""},
		"will start: Always, succeeded":             {machine(model.Always, "succeeded"), poweringOn, starting, ok, ""},
		"will start: Always, failed":                {machine(model.Always, "failed"), poweringOn, starting, ok, ""},
		"will start: Once, never started":           {machine(model.Once, "never"), poweringOn, starting, ok, ""},
		"will start: RerunOnFailure, never started": {machine(model.RerunOnFailure, "never"), poweringOn, starting, ok, ""},
		"will start: RerunOnFailure, failed":        {machine(model.RerunOnFailure, "failed"), poweringOn, starting, ok, ""},
		"will start: start request, Manual":         {machine(model.Manual, "request"), poweringOn, starting, ok, ""},
		"will start: request, finished VMI":         {machine(model.Manual, "succeeded", withRequests(stop, start)), poweringOn, starting, ok, ""},
		"will start: start request, Halted":         {machine(model.Halted, "request"), poweringOn, starting, ok, ""},
		"will start: backoff": {
			machine(model.Always, "ended", backOff, withPrintableStatus("CrashLoopBackOff")), poweringOn, starting, warning,
			"3 times in a row; the next attempt is not before 2026-07-01T12:01:00Z",
		},
		"will start: first backoff": {
			machine(model.Always, "ended", func(m *model.Machine) { m.VM.Optional = &model.OptionalFields{StartFailures: 1} }), poweringOn, starting, warning,
			"The start failed once",
		},
		"will start: VMI creation fails": {machine(model.Always, "ended", createFails), poweringOn, starting, warning, "exceeded quota"},
		"will start: a volume is missing": {
			machine(model.Always, "ended", withPrintableStatus("ErrorPvcNotFound")), poweringOn, starting, warning, "PersistentVolumeClaim",
		},
		"will start: pending start failed":     {machine(model.Always, "ended", withStartOutcome(record.StartFailed, "no")), poweringOn, starting, ok, ""},
		"finished: Manual, succeeded":          {machine(model.Manual, "succeeded"), off, enabled, ok, ""},
		"finished: Manual, failed":             {machine(model.Manual, "failed"), off, enabled, ok, ""},
		"finished: stuck start request":        {machine(model.Manual, "succeeded", withRequests(start)), off, enabled, ok, ""},
		"finished: Once":                       {machine(model.Once, "succeeded"), off, enabled, ok, ""},
		"finished: Halted":                     {machine(model.Halted, "succeeded"), off, enabled, ok, ""},
		"finished: RerunOnFailure, succeeded":  {machine(model.RerunOnFailure, "succeeded"), off, enabled, ok, ""},
		"finished: RerunOnFailure, forced off": {machine(model.RerunOnFailure, "killed"), off, enabled, ok, ""},
		"off: Halted":                          {machine(model.Halted, "never"), off, enabled, ok, ""},
		"off: Manual":                          {machine(model.Manual, "never"), off, enabled, ok, ""},
		"off: RerunOnFailure, ended":           {machine(model.RerunOnFailure, "ended"), off, enabled, ok, ""},
		"off: waits for a migration":           {machine(model.WaitAsReceiver, "never"), off, enabled, ok, ""},
		"off: printable status ignored":        {machine(model.Halted, "ended", withPrintableStatus("DataVolumeError")), off, enabled, ok, ""},
		"off: leftover stop request":           {machine(model.Manual, "ended", withRequests(stop)), off, enabled, ok, ""},
		"off: pending start done":              {machine(model.Halted, "ended", withStartOutcome(record.StartDone, "")), off, enabled, ok, ""},
		"off: pending start cancelled": {
			machine(model.Halted, "ended", withStartOutcome(record.StartCancelled, "by ForceOff")), off, enabled, ok, "",
		},
		"off: pending start failed": {
			machine(model.Halted, "ended", withStartOutcome(record.StartFailed, "exceeded quota")), off, enabled, warning, "exceeded quota",
		},
		"finished: pending start failed": {machine(model.Halted, "succeeded", withStartOutcome(record.StartFailed, "no")), off, enabled, ok, ""},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			power, status := PowerState(tc.m, modeltest.Noon)
			require.Equal(t, tc.power, power)
			require.Equal(t, tc.state, status.State)
			require.Equal(t, tc.health, status.Health)
			requireCompleteReport(t, renderSystem(tc.m, nil))
			if tc.message == "" {
				require.Empty(t, status.Conditions)
				return
			}
			require.Len(t, status.Conditions, 1)
			require.Contains(t, status.Conditions[0].Message, tc.message)
			require.Equal(t, tc.health, status.Conditions[0].Severity)
		})
	}
}

// Clients disagree on whether a transitional state is on or off, so a running guest has none.
func TestRunningGuestIsOnOrPaused(t *testing.T) {
	waiting := func(m *model.Machine) { m.PendingStart = modeltest.PendingStart("x") }
	start := withRequests(model.ChangeRequest{Action: model.ActionStart})
	changes := []func(*model.Machine){waiting, start, markDeleted, withStartOutcome(record.StartFailed, "no")}
	for _, strategy := range modeltest.RunStrategies {
		for state := range modeltest.States {
			for subset := range 1 << len(changes) {
				m := modeltest.Machine(strategy, state)
				for i, change := range changes {
					if subset>>i&1 == 1 {
						change(m)
					}
				}
				if power, _ := PowerState(m, modeltest.Noon); m.VMI != nil && m.VMI.Phase == model.PhaseRunning {
					require.Contains(t, []redfish.PowerState{redfish.PowerOn, redfish.PowerPaused}, power, "%s, %s, changes %04b", strategy, state, subset)
				}
			}
		}
	}
}

func TestStartThatWaitsForAShutdownIsACondition(t *testing.T) {
	power, status := PowerState(modeltest.Machine(model.Halted, "pending+vmi"), modeltest.Noon)
	require.Equal(t, redfish.PowerOn, power)
	require.Len(t, status.Conditions, 2)
	require.Equal(t, "The power-on waits until the VM has shut down.", status.Conditions[1].Message)
}

func TestFailedVMIIsOnWhileItsPodRuns(t *testing.T) {
	ran := func(m *model.Machine) { m.VMI.RunningSince = modeltest.Noon }
	podRuns := modeltest.WithVMICondition("Ready", "False", "GuestNotRunning", "")
	for name, tc := range map[string]struct {
		m    *model.Machine
		want redfish.PowerState
	}{
		"pod runs":                   {modeltest.Machine(model.Manual, "failed", ran, podRuns), redfish.PowerOn},
		"virt-controller is behind":  {modeltest.Machine(model.Manual, "failed", ran, modeltest.WithVMICondition("Ready", "True", "", "")), redfish.PowerOn},
		"pod has ended":              {modeltest.Machine(model.Manual, "failed", ran, modeltest.WithVMICondition("Ready", "False", "PodTerminating", "")), redfish.PowerOff},
		"guest has never run":        {modeltest.Machine(model.Manual, "failed", podRuns), redfish.PowerOff},
		"guest has shut itself down": {modeltest.Machine(model.Manual, "succeeded", ran, podRuns), redfish.PowerOff},
	} {
		power, _ := PowerState(tc.m, modeltest.Noon)
		require.Equal(t, tc.want, power, name)
	}
}

func TestVersionChangesWhenWaitingBecomesCritical(t *testing.T) {
	machine, unschedulableFor := modeltest.Machine, modeltest.UnschedulableFor
	since := modeltest.Noon.Add(-time.Minute)
	critical := since.Add(10 * time.Minute)
	tests := map[string]struct {
		m       *model.Machine
		changes bool
	}{
		"unschedulable": {machine(model.Always, "scheduling", unschedulableFor(time.Minute)), true},
		"no transition time": {
			machine(model.Always, "scheduling", unschedulableFor(0), func(m *model.Machine) { m.VMI.Conditions[0].Since, m.VMI.Created = time.Time{}.Unix(), since }), true,
		},
		"schedulable":  {machine(model.Always, "scheduling"), false},
		"running":      {machine(model.Always, "running"), false},
		"off":          {machine(model.Halted, "ended"), false},
		"finished VMI": {machine(model.Manual, "failed", unschedulableFor(time.Minute)), false},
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

func TestLibvirtErrorIsReportedBetweenRetries(t *testing.T) {
	m := modeltest.Machine(model.Always, "scheduling",
		func(m *model.Machine) { m.VMI.Phase, m.VMI.Node, m.VMI.Created = "Scheduled", "host-1", modeltest.Noon },
		modeltest.WithVMICondition("Synchronized", "False", "", "unsupported CPU mode"))
	m.VMI.Conditions = nil
	m.TrackHistory()
	require.Equal(t, redfish.HealthOK, renderSystemAfter(m, 5*time.Second).Status.Health)
	status := renderSystemAfter(m, 90*time.Second).Status
	require.Equal(t, redfish.HealthWarning, status.Health)
	require.Contains(t, fmt.Sprint(status.Conditions), "unsupported CPU mode")
	m.VMI.Phase = model.PhaseRunning
	m.TrackHistory()
	require.Empty(t, renderSystemAfter(m, 90*time.Second).Status.Conditions)
}
