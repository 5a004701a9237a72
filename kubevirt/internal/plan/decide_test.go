package plan

import (
	_ "embed"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// The tables of what a reset takes, for people to read; their heads explain the notation.
//
//go:embed testdata/reset.txt
var decideTable string

//go:embed testdata/reset-denied.txt
var decideRightsTable string

var allRights = PowerPermissions{Start: true, Stop: true, Restart: true, DeletePods: true}

// columns are the reset types of a table; those left out are other names of one of these.
var columns = []redfish.ResetType{
	redfish.ResetOn, redfish.ResetForceOff, redfish.ResetGracefulShutdown, redfish.ResetGracefulRestart,
	redfish.ResetForceRestart, redfish.ResetPushPowerButton, redfish.ResetPause, redfish.ResetResume,
}

// row is a line of a table.
type row struct {
	section string
	state   string
	cells   []string
}

func rowsOf(t *testing.T, text string) []row {
	t.Helper()
	var rows []row
	var section string
	for line := range strings.Lines(text) {
		fields := strings.Fields(line)
		switch {
		case len(fields) == 0 || fields[0] == "#":
		case strings.HasPrefix(line, "["):
			section = strings.Trim(strings.TrimSpace(line), "[]")
		default:
			require.Len(t, fields, 1+len(columns), line)
			rows = append(rows, row{section, fields[0], fields[1:]})
		}
	}
	return rows
}

func TestResetTakesWhatTheTableSays(t *testing.T) {
	rows := rowsOf(t, decideTable)
	require.Len(t, rows, 6*len(modeltest.States))
	for _, r := range rows {
		t.Run(r.section+" "+r.state, func(t *testing.T) {
			r.check(t, modeltest.Machine(model.RunStrategy(r.section), r.state), allRights)
		})
	}
}

func TestResetWithoutRightsTakesWhatTheTableSays(t *testing.T) {
	missing := map[string]PowerPermissions{"kill": {DeletePods: true}, "none": {}}
	for _, r := range rowsOf(t, decideRightsTable) {
		may, run, _ := strings.Cut(r.section, " ")
		require.Contains(t, missing, may)
		t.Run(r.section+" "+r.state, func(t *testing.T) {
			r.check(t, modeltest.Machine(model.RunStrategy(run), r.state), missing[may])
		})
	}
}

// check compares what resets take with the row.
func (r row) check(t *testing.T, m *model.Machine, allowed PowerPermissions) {
	t.Helper()
	got := make([]string, len(columns))
	for i, resetType := range columns {
		got[i] = brief(Reset(m, resetType, ResetInput{Allowed: allowed, Now: modeltest.Noon, TaskID: "new"}))
	}
	require.Equal(t, r.cells, got)
}

func TestOtherNamesOfResetsTakeTheSame(t *testing.T) {
	same := map[redfish.ResetType]redfish.ResetType{redfish.ResetForceOn: redfish.ResetOn, redfish.ResetPowerCycle: redfish.ResetForceRestart}
	for _, run := range modeltest.Strategies {
		for state := range modeltest.States {
			for other, resetType := range same {
				in := ResetInput{Allowed: allRights, Now: modeltest.Noon, TaskID: "new"}
				require.Equal(t, brief(Reset(modeltest.Machine(run, state), resetType, in)), brief(Reset(modeltest.Machine(run, state), other, in)), "%s %s %s", run, state, other)
			}
		}
	}
}

func TestSpecRunningTakesTheSameCallsAsItsRunStrategy(t *testing.T) {
	for _, run := range []model.RunStrategy{model.Always, model.Halted} {
		for state := range modeltest.States {
			legacy := *modeltest.Machine(run, state)
			vm := *legacy.VM
			vm.UsesSpecRunning, legacy.VM = true, &vm
			for _, resetType := range model.ResetTypes {
				in := ResetInput{Allowed: allRights, Now: modeltest.Noon, TaskID: "new"}
				require.Equal(t, brief(Reset(modeltest.Machine(run, state), resetType, in)), brief(Reset(&legacy, resetType, in)), "%s %s %s", run, state, resetType)
			}
		}
	}
}

func TestEveryListedResetIsKnown(t *testing.T) {
	for _, resetType := range model.ResetTypes {
		require.NotContains(t, Reset(modeltest.Machine(model.Always, "running"), resetType, ResetInput{Allowed: allRights}).Rejection, "unknown")
	}
	require.Contains(t, Reset(modeltest.Machine(model.Always, "running"), redfish.ResetType("Nmi"), ResetInput{Allowed: allRights}).Rejection, "unknown")
}

func TestStartGivesBackTheStrategy(t *testing.T) {
	tests := map[string]struct {
		stopped, wished, status model.RunStrategy
		state                   string
		want                    string
	}{
		"default":                               {state: "ended", want: "start"},
		"a wish":                                {wished: model.Manual, state: "ended", want: "Manual+start"},
		"what it was wins over the wish":        {stopped: model.Once, wished: model.Manual, state: "ended", want: "Once"},
		"nonsense is ignored":                   {stopped: model.Halted, wished: "Sometimes", state: "ended", want: "start"},
		"always, over an ended instance":        {wished: model.Always, state: "succeeded", want: "start"},
		"manual, over an ended instance":        {wished: model.Manual, state: "succeeded", want: "Manual+start"},
		"failure only, never started":           {wished: model.RerunOnFailure, state: "never", want: "RerunOnFailure"},
		"failure only, seen Halted":             {wished: model.RerunOnFailure, status: model.Halted, state: "ended", want: "RerunOnFailure"},
		"failure only, not yet seen Halted":     {wished: model.RerunOnFailure, status: model.RerunOnFailure, state: "ended", want: "RerunOnFailure+start"},
		"failure only, an instance in the way":  {wished: model.RerunOnFailure, status: model.Halted, state: "succeeded", want: "~hold"},
		"failure only, a failed one in the way": {wished: model.RerunOnFailure, status: model.Halted, state: "failed", want: "~hold"},
		"once, an instance in the way":          {stopped: model.Once, state: "succeeded", want: "~hold"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(model.Halted, tc.state)
			m.VM.Annotations.StoppedRunStrategy, m.VM.Annotations.RunStrategy = tc.stopped, tc.wished
			if tc.status != "" {
				m.VM.StatusStrategy = tc.status
			}
			require.Equal(t, tc.want, brief(Reset(m, redfish.ResetOn, ResetInput{Allowed: allRights, Now: modeltest.Noon, TaskID: "new"})))
		})
	}
}

// What was kept for a start that somebody else has done is not given to the machine after the next stop.
func TestAStopDropsTheStrategyThatIsOutOfDate(t *testing.T) {
	for resetType, want := range map[redfish.ResetType]string{redfish.ResetForceOff: "Halted+stop0", redfish.ResetGracefulShutdown: "Halted"} {
		m := modeltest.MachineWith(model.Always, "running", func(m *model.Machine) { m.VM.Annotations.StoppedRunStrategy = model.Manual })
		require.Equal(t, want, brief(Reset(m, resetType, ResetInput{Allowed: allRights, Now: modeltest.Noon, TaskID: "new"})))
	}
	c := clusterIn(model.Always, "running")
	c.vm.Annotations.StoppedRunStrategy = model.Manual
	c.tell()
	c.reset(t, redfish.ResetForceOff, allRights)
	c.settle(t, rand.New(rand.NewPCG(1, 1)))
	c.reset(t, redfish.ResetOn, allRights)
	c.settle(t, rand.New(rand.NewPCG(1, 1)))
	require.Equal(t, model.Always, c.machine().VM.RunStrategy)
}

// The worker may act as soon as a power-on is held: what comes after it would hit what the worker has done.
func TestNothingFollowsAHeldPowerOn(t *testing.T) {
	for _, run := range modeltest.Strategies {
		for state := range modeltest.States {
			for _, resetType := range model.ResetTypes {
				for _, allowed := range []PowerPermissions{allRights, {DeletePods: true}, {}} {
					calls := Reset(modeltest.Machine(run, state), resetType, ResetInput{Allowed: allowed, Now: modeltest.Noon, TaskID: "new"}).Calls
					for i, c := range calls {
						require.False(t, c.PendingStart.IsWaiting() && i < len(calls)-1, "%s %s %s %+v", run, state, resetType, allowed)
					}
				}
			}
		}
	}
}

// The watch of the instances may be ahead of the VM's: a power-off that follows has to know of the requested start.
func TestARestartIsShownWithItsStartRequest(t *testing.T) {
	for _, state := range []string{"running", "stopping"} {
		p := Reset(modeltest.Machine(model.Always, state), redfish.ResetForceRestart, ResetInput{Allowed: allRights, Now: modeltest.Noon})
		require.False(t, p.IsVisible(modeltest.Machine(model.Always, "stopping")))
		require.False(t, p.IsVisible(modeltest.Machine(model.Always, "ended")))
		require.True(t, p.IsVisible(modeltest.Machine(model.Always, "restarting")))
		next := modeltest.Machine(model.Always, "scheduling")
		next.VMI.UID = "vmi-2"
		require.True(t, p.IsVisible(next))
	}
}

func TestStartRequestThatNobodyServesIsReplaced(t *testing.T) {
	m := modeltest.MachineWith(model.Manual, "succeeded", func(m *model.Machine) { m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStart, UID: ""}} })
	in := ResetInput{Allowed: allRights, Now: modeltest.Noon, TaskID: "new"}
	require.Equal(t, "request", brief(Reset(m, redfish.ResetOn, in)))
	require.Equal(t, "unrequest", brief(Reset(m, redfish.ResetForceOff, in)), "it would act after the next stop")
}

// brief is a plan in the notation of the tables.
func brief(p Plan) string {
	if p.Rejection != "" {
		return "409"
	}
	var calls []string
	for _, c := range p.Calls {
		calls = append(calls, briefCall(c))
	}
	text := strings.Join(calls, "+")
	switch {
	case p.Pending:
		return "~" + text
	case text == "":
		return "-"
	default:
		return text
	}
}

func briefCall(c Call) string {
	text := map[Verb]string{RequestStart: "request", DeleteLauncher: "kill"}[c.Verb]
	switch {
	case text != "":
	case c.Verb == SetStrategy:
		text = string(c.RunStrategy)
	case c.Verb == Annotate && c.PendingStart.IsWaiting():
		return "hold"
	case c.Verb == Annotate && c.PendingStart != nil:
		return map[model.StartState]string{model.StartCancelled: "cancel", model.StartDone: "done", model.StartFailed: "fail"}[c.PendingStart.State]
	case c.Verb == ClearRequests:
		text = "unrequest"
	default:
		text = string(c.Verb)
	}
	if c.Force {
		text += "0"
	}
	if c.SavedStrategy != "" {
		text += "(" + string(c.SavedStrategy) + ")"
	}
	if c.PendingStart != nil {
		text += "!"
	}
	return text
}
