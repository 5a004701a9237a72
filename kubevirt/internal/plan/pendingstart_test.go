package plan

import (
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// The cells are in the notation of testdata/reset.txt. The suffix . marks the pending start as done.
func TestPendingStartTakesItsNextStep(t *testing.T) {
	gone := modeltest.Noon.Add(-time.Hour)
	lastRun := gone.Format(time.RFC3339)
	locked := modeltest.Noon.Add(time.Second)
	expired := modeltest.Noon.Add(-time.Second)
	for name, tc := range map[string]struct {
		strategy, saved model.RunStrategy
		state           string
		start           record.PendingStart
		want            string
	}{
		"Halted":                           {strategy: model.Halted, state: "ended", want: "Always."},
		"Halted, from Once":                {strategy: model.Halted, saved: model.Once, state: "ended", want: "Once."},
		"Halted, from Manual":              {strategy: model.Halted, saved: model.Manual, state: "ended", want: "Manual!"},
		"the guest shuts down":             {strategy: model.Halted, state: "stopping", want: "-"},
		"the VMI is not gone":              {strategy: model.Halted, state: "killed", want: "-"},
		"Once keeps its VMI":               {strategy: model.Once, state: "succeeded", want: "Halted(Once)!"},
		"the last run is stored first":     {strategy: model.Manual, state: "ended", want: "pending"},
		"also that of a finished VMI":      {strategy: model.Manual, state: "succeeded", want: "pending"},
		"the last run is stored":           {strategy: model.Manual, state: "ended", start: record.PendingStart{LastRun: lastRun}, want: "request"},
		"the finished VMI is stored":       {strategy: model.Manual, state: "succeeded", start: record.PendingStart{LastRun: "vmi-1"}, want: "request"},
		"the request is queued":            {strategy: model.Manual, state: "request", want: "done"},
		"the guest runs":                   {strategy: model.Manual, state: "running", want: "done"},
		"a guest has come and gone":        {strategy: model.Manual, state: "ended", start: record.PendingStart{LastRun: "vmi-0"}, want: "done"},
		"a guest has come and finished":    {strategy: model.Manual, state: "succeeded", start: record.PendingStart{LastRun: lastRun}, want: "done"},
		"halted by someone else":           {strategy: model.Halted, state: "ended", start: record.PendingStart{Baseline: record.Baseline{Strategy: model.Manual}}, want: "cancel"},
		"halted by an earlier release":     {strategy: model.Halted, saved: model.Manual, state: "ended", start: record.PendingStart{Baseline: record.Baseline{Strategy: model.Manual}}, want: "Manual!"},
		"cut off by someone else":          {strategy: model.Halted, state: "stopping0", start: record.PendingStart{Baseline: record.Baseline{Graceful: "vmi-1"}}, want: "cancel"},
		"locked":                           {strategy: model.Halted, state: "ended", start: record.PendingStart{NotBefore: locked}, want: "-"},
		"locked by a wrong clock":          {strategy: model.Halted, state: "ended", start: record.PendingStart{NotBefore: locked.Add(time.Hour)}, want: "Always."},
		"the lock has expired":             {strategy: model.Halted, state: "ended", start: record.PendingStart{NotBefore: expired}, want: "Always."},
		"the writer died before a stop":    {strategy: model.Halted, state: "stopping", start: record.PendingStart{NotBefore: expired, Forced: expired}, want: "pending+stop0+release"},
		"the stop has failed for a minute": {strategy: model.Halted, state: "stopping", start: record.PendingStart{NotBefore: expired, Forced: gone}, want: "-"},
		"the forced stop has been tried":   {strategy: model.Halted, state: "stopping", start: record.PendingStart{Forced: expired}, want: "-"},
	} {
		t.Run(name, func(t *testing.T) {
			start := tc.start
			start.ID, start.State, start.Since = "a", record.StartWaiting, modeltest.Noon
			m := modeltest.Machine(tc.strategy, tc.state, func(m *model.Machine) {
				m.PendingStart = &start
				m.VM.Annotations.StoppedRunStrategy = tc.saved
				m.VM.Conditions = model.PackConditions(model.Condition{Kind: "Ready", Status: "False", Reason: "VMINotExists", Since: gone})
			})
			require.Equal(t, tc.want, formatCalls(Again(PendingStartRule, m, inputAt(0))))
		})
	}
}

// The late stop of the restart that was cancelled would hit the new guest.
func TestPowerOnWaitsForTheLockOfACancelledStart(t *testing.T) {
	m := modeltest.Machine(model.Halted, "ended")
	m.PendingStart = modeltest.PendingStart("old")
	m.PendingStart.NotBefore = modeltest.Noon.Add(time.Second)
	m.PendingStart = m.PendingStart.WithOutcome(record.StartCancelled, remedy.Failure{}, modeltest.Noon)

	p := Reset(m, "On", defaultResetInput)

	require.Equal(t, "~pending", formatPlan(p))
	require.True(t, p.Calls[0].PendingStart.IsStopInFlight(modeltest.Noon))
}

// ForceRestart is the usual answer to a shutdown that hangs.
func TestForcedStopIsRepeatedHoweverLongTheStartHasWaited(t *testing.T) {
	m := modeltest.Machine(model.Halted, "pending+vmi")
	in := defaultResetInput
	in.Now = in.Now.Add(10 * time.Minute)
	m.PendingStart = Reset(m, "ForceRestart", in).Calls[0].PendingStart

	require.Equal(t, "pending+stop0+release", formatCalls(Again(PendingStartRule, m, inputAt(10*time.Minute+StopTimeout))))
}

// virt-controller would change Halted to Always for the request that has started the VMI.
func TestRestartByHaltingWithdrawsAStartRequest(t *testing.T) {
	m := modeltest.Machine(model.Manual, "running")
	m.VM.Requests = modeltest.Machine(model.Manual, "request").VM.Requests
	in := defaultResetInput
	in.Allowed.Restart = false

	require.True(t, Reset(m, "GracefulRestart", in).Uses(ClearRequests))
}

// A released replica ignores the lock. It would take a guest that is not stopping yet for the one that the start is for.
func TestRestartDuringAnImportHaltsInItsFirstWrite(t *testing.T) {
	for _, strategy := range []model.RunStrategy{model.Always, model.Manual, model.RerunOnFailure, model.Once} {
		m := modeltest.WithCD(modeltest.Machine(strategy, "running"), modeltest.Medium("importing"))
		require.Equal(t, model.Halted, Reset(m, "GracefulRestart", defaultResetInput).Calls[0].RunStrategy, strategy)
	}
}

func TestForceRestartWithdrawsAStopRequestOfAnEarlierRunStrategy(t *testing.T) {
	m := modeltest.Machine(model.Always, "stopping")
	m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStop, UID: m.VMI.UID}}

	require.True(t, Reset(m, "ForceRestart", defaultResetInput).Uses(ClearRequests))
}

// A restart is planned again after a conflict, by when its pending start can have ended.
func TestResetThatIsPlannedAgainReportsItsEndedStart(t *testing.T) {
	for _, outcome := range []record.StartState{record.StartFailed, record.StartCancelled} {
		m := modeltest.Machine(model.Halted, "ended")
		m.PendingStart = &record.PendingStart{Version: record.PendingStartVersion, ID: defaultResetInput.TaskID, State: outcome}

		p := Reset(m, redfish.ResetForceRestart, defaultResetInput)
		require.Empty(t, p.Calls, outcome)
		require.Equal(t, m.PendingStart.ID, p.Task, outcome)
	}
}

func TestForcedStopInFlightIsNotTakenForAnAdministratorsStop(t *testing.T) {
	// The first writer has stored its restart, and its stop has yet to arrive.
	store := func(m *model.Machine, resetTypes ...redfish.ResetType) {
		for i, resetType := range resetTypes {
			in := ResetInput{Allowed: PowerPermissions{Stop: true}, Now: modeltest.Noon, TaskID: strconv.Itoa(i)}
			m.PendingStart = Reset(m, resetType, in).Calls[0].PendingStart
		}
	}
	arrive := func(m *model.Machine) {
		m.VMI.Hardware.GracePeriod = 0
		m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStop, UID: m.VMI.UID}}
		m.TrackHistory()
	}
	for name, resetTypes := range map[string][]redfish.ResetType{
		"On":       {redfish.ResetForceRestart, redfish.ResetGracefulShutdown, redfish.ResetOn},
		"On twice": {redfish.ResetForceRestart, redfish.ResetGracefulShutdown, redfish.ResetOn, redfish.ResetGracefulShutdown, redfish.ResetOn},
	} {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(model.Halted, "stopping")
			store(m, resetTypes...)
			arrive(m)
			require.True(t, m.IsStartPending())
		})
	}
	t.Run("BootImage", func(t *testing.T) {
		m := modeltest.Machine(model.Halted, "stopping")
		store(m, redfish.ResetForceRestart, redfish.ResetGracefulShutdown)
		action := model.NewBootAction(m, "b", &model.Medium{Since: modeltest.Noon})
		arrive(m)
		require.False(t, hasPowerChanged(m, action.Previous))
	})
}

// KubeVirt removes the VMI before it updates the VM's status.
func TestStartIsNotPendingBetweenTheEndOfItsGuestAndTheNextStatus(t *testing.T) {
	m := modeltest.Machine(model.Manual, "pending", func(m *model.Machine) {
		m.PendingStart.LastRun = modeltest.Noon.Format(time.RFC3339)
		m.VM.Conditions = model.PackConditions(model.Condition{Kind: "Ready", Status: "False", Reason: "PodTerminating", Since: modeltest.Noon})
	})
	require.Equal(t, record.Off, m.Intent().Power)
}

func TestForceRestartDuringARestartIsNotPlannedAgainIfItsStopFails(t *testing.T) {
	in := ResetInput{Allowed: PowerPermissions{Stop: true}, Now: modeltest.Noon, TaskID: "a"}
	p := Reset(modeltest.Machine(model.Manual, "restarting"), redfish.ResetForceRestart, in)
	require.Contains(t, p.Calls, Call{Verb: Stop, Force: true, Optional: true})
}
