package plan

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// The header of reset.txt explains the notation of both tables.
//
//go:embed testdata/reset.txt
var resetTable string

//go:embed testdata/reset-denied.txt
var resetDeniedTable string

// resetColumns lists the reset types of the tables. The other types are aliases of these.
var resetColumns = []redfish.ResetType{
	redfish.ResetOn, redfish.ResetForceOff, redfish.ResetGracefulShutdown, redfish.ResetGracefulRestart,
	redfish.ResetForceRestart, redfish.ResetPushPowerButton, redfish.ResetPause, redfish.ResetResume,
}

type resetRow struct {
	section string
	state   string
	cells   []string
}

func parseResetTable(t *testing.T, text string) []resetRow {
	t.Helper()
	var rows []resetRow
	var section string
	for line := range strings.Lines(text) {
		fields := strings.Fields(line)
		switch {
		case len(fields) == 0 || fields[0] == "#":
		case strings.HasPrefix(line, "["):
			section = strings.Trim(strings.TrimSpace(line), "[]")
		default:
			require.Len(t, fields, 1+len(resetColumns), line)
			rows = append(rows, resetRow{section, fields[0], fields[1:]})
		}
	}
	return rows
}

func TestResetMatchesTheTable(t *testing.T) {
	rows := parseResetTable(t, resetTable)
	require.Len(t, rows, 6*len(modeltest.States))
	for _, r := range rows {
		t.Run(r.section+" "+r.state, func(t *testing.T) {
			r.requirePlans(t, modeltest.Machine(model.RunStrategy(r.section), r.state), allPermissions)
		})
	}
}

func TestResetWithDeniedPermissionsMatchesTheTable(t *testing.T) {
	permissions := map[string]PowerPermissions{"kill": {DeletePods: true}, "none": {}}
	for _, r := range parseResetTable(t, resetDeniedTable) {
		role, run, _ := strings.Cut(r.section, " ")
		require.Contains(t, permissions, role)
		t.Run(r.section+" "+r.state, func(t *testing.T) {
			r.requirePlans(t, modeltest.Machine(model.RunStrategy(run), r.state), permissions[role])
		})
	}
}

// requirePlans compares the plan for each reset type with its cell.
func (r resetRow) requirePlans(t *testing.T, m *model.Machine, allowed PowerPermissions) {
	t.Helper()
	got := make([]string, len(resetColumns))
	for i, resetType := range resetColumns {
		got[i] = formatPlan(Reset(m, resetType, ResetInput{Allowed: allowed, Now: modeltest.Noon, TaskID: "new"}))
	}
	require.Equal(t, r.cells, got)
}

func TestResetAliasesHaveTheSamePlan(t *testing.T) {
	aliases := map[redfish.ResetType]redfish.ResetType{redfish.ResetForceOn: redfish.ResetOn, redfish.ResetPowerCycle: redfish.ResetForceRestart}
	for _, run := range modeltest.RunStrategies {
		for state := range modeltest.States {
			for alias, resetType := range aliases {
				in := defaultResetInput
				require.Equal(t, formatPlan(Reset(modeltest.Machine(run, state), resetType, in)),
					formatPlan(Reset(modeltest.Machine(run, state), alias, in)), "%s %s %s", run, state, alias)
			}
		}
	}
}

func TestSpecRunningHasTheSamePlanAsItsRunStrategy(t *testing.T) {
	for _, run := range []model.RunStrategy{model.Always, model.Halted} {
		for state := range modeltest.States {
			legacy := *modeltest.Machine(run, state)
			vm := *legacy.VM
			vm.UsesSpecRunning, legacy.VM = true, &vm
			for _, resetType := range model.ResetTypes {
				in := defaultResetInput
				require.Equal(t, formatPlan(Reset(modeltest.Machine(run, state), resetType, in)),
					formatPlan(Reset(&legacy, resetType, in)), "%s %s %s", run, state, resetType)
			}
		}
	}
}

func TestEveryListedResetIsKnown(t *testing.T) {
	for _, resetType := range model.ResetTypes {
		require.NotContains(t, Reset(modeltest.Machine(model.Always, "running"), resetType, ResetInput{Allowed: allPermissions}).Rejection.String(), "unknown")
	}
	require.Contains(t, Reset(modeltest.Machine(model.Always, "running"), redfish.ResetType("Nmi"), ResetInput{Allowed: allPermissions}).Rejection.String(), "unknown")
}

func TestStartRestoresTheRunStrategy(t *testing.T) {
	tests := map[string]struct {
		saved, preferred, status model.RunStrategy
		state                    string
		want                     string
	}{
		"default":                             {state: "ended", want: "start"},
		"preferred strategy":                  {preferred: model.Manual, state: "ended", want: "Manual+start"},
		"saved wins over preferred":           {saved: model.Once, preferred: model.Manual, state: "ended", want: "Once"},
		"invalid values are ignored":          {saved: model.Halted, preferred: "Sometimes", state: "ended", want: "start"},
		"Always, finished VMI":                {preferred: model.Always, state: "succeeded", want: "start"},
		"Manual, finished VMI":                {preferred: model.Manual, state: "succeeded", want: "Manual+start"},
		"RerunOnFailure, never started":       {preferred: model.RerunOnFailure, state: "never", want: "RerunOnFailure"},
		"RerunOnFailure, Halted observed":     {preferred: model.RerunOnFailure, status: model.Halted, state: "ended", want: "RerunOnFailure"},
		"RerunOnFailure, Halted not observed": {preferred: model.RerunOnFailure, status: model.RerunOnFailure, state: "ended", want: "RerunOnFailure+start"},
		"RerunOnFailure, finished VMI":        {preferred: model.RerunOnFailure, status: model.Halted, state: "succeeded", want: "~pending"},
		"RerunOnFailure, failed VMI":          {preferred: model.RerunOnFailure, status: model.Halted, state: "failed", want: "~pending"},
		"Once, finished VMI":                  {saved: model.Once, state: "succeeded", want: "~pending"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(model.Halted, tc.state)
			m.VM.Annotations.StoppedRunStrategy, m.VM.Annotations.RunStrategy = tc.saved, tc.preferred
			if tc.status != "" {
				m.VM.StatusStrategy = tc.status
			}
			require.Equal(t, tc.want, formatPlan(Reset(m, redfish.ResetOn, defaultResetInput)))
		})
	}
}

// A saved strategy is stale once another client has started the VM. The next start must not restore it.
func TestStopDropsAStaleSavedStrategy(t *testing.T) {
	for resetType, want := range map[redfish.ResetType]string{redfish.ResetForceOff: "Halted+stop0", redfish.ResetGracefulShutdown: "Halted"} {
		m := modeltest.Machine(model.Always, "running", func(m *model.Machine) { m.VM.Annotations.StoppedRunStrategy = model.Manual })
		require.Equal(t, want, formatPlan(Reset(m, resetType, defaultResetInput)))
	}
}

// A failure after the first call must not lose the start, and the reconciler must not act before the last one.
func TestPendingStartIsStoredFirstAndLockedUntilTheLastCall(t *testing.T) {
	for _, run := range modeltest.RunStrategies {
		for state := range modeltest.States {
			for _, resetType := range model.ResetTypes {
				for _, allowed := range []PowerPermissions{allPermissions, {DeletePods: true}, {}} {
					m := modeltest.WithCD(modeltest.Machine(run, state), modeltest.Medium("importing"))
					p := Reset(m, resetType, ResetInput{Allowed: allowed, Now: modeltest.Noon, TaskID: "new"})
					calls := slices.DeleteFunc(p.Calls, func(c Call) bool { return c.Verb == Unpause })
					if p.Task == "" || len(calls) == 0 {
						continue
					}
					first, last := calls[0].PendingStart, calls[len(calls)-1].PendingStart
					name := fmt.Sprint(run, state, resetType, allowed)
					require.True(t, first.IsWaiting(), name)
					require.Equal(t, len(calls) > 1, first.IsStopInFlight(modeltest.Noon), name)
					require.True(t, last.IsWaiting() && !last.IsStopInFlight(modeltest.Noon), name)
				}
			}
		}
	}
}

// The VMI watch may be ahead of the VM watch. A subsequent power-off must see the start request.
func TestRestartIsVisibleOnlyWithItsStartRequest(t *testing.T) {
	for _, state := range []string{"running", "stopping"} {
		p := Reset(modeltest.Machine(model.Always, state), redfish.ResetForceRestart, ResetInput{Allowed: allPermissions, Now: modeltest.Noon})
		require.False(t, p.IsVisible(modeltest.Machine(model.Always, "stopping")))
		require.False(t, p.IsVisible(modeltest.Machine(model.Always, "ended")))
		require.True(t, p.IsVisible(modeltest.Machine(model.Always, "restarting")))
		next := modeltest.Machine(model.Always, "scheduling")
		next.VMI.UID = "vmi-2"
		require.True(t, p.IsVisible(next))
	}
}

func TestStuckStartRequestIsReplaced(t *testing.T) {
	m := modeltest.Machine(model.Manual, "succeeded", func(m *model.Machine) { m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStart}} })
	in := defaultResetInput
	require.Equal(t, "request", formatPlan(Reset(m, redfish.ResetOn, in)))
	require.Equal(t, "withdraw", formatPlan(Reset(m, redfish.ResetForceOff, in)), "the request would start the VM after the next stop")
}

// Otherwise the next VMI would start without the medium.
func TestRestartDuringAnImportDelaysTheNextVMI(t *testing.T) {
	for name, tc := range map[string]struct {
		run       model.RunStrategy
		state     string
		resetType redfish.ResetType
		want      string
	}{
		"between VMIs":           {model.Always, "ended", redfish.ResetForceRestart, "~Halted!"},
		"between VMIs, graceful": {model.Always, "succeeded", redfish.ResetGracefulRestart, "~Halted!"},
		"restarting":             {model.Always, "stopping", redfish.ResetForceRestart, "~Halted!+stop0+release"},
		"restarting, graceful":   {model.Always, "stopping", redfish.ResetGracefulRestart, "~Halted!"},
		"once":                   {model.Once, "never", redfish.ResetForceRestart, "~Halted(Once)!"},
		"start requested":        {model.Manual, "request", redfish.ResetForceRestart, "~pending+withdraw+Halted(Manual)!"},
		"stopping":               {model.Halted, "stopping", redfish.ResetForceRestart, "~pending+stop0+release"},
		"off":                    {model.Halted, "ended", redfish.ResetForceRestart, "~pending"},
		"start pending":          {model.Halted, "pending", redfish.ResetForceRestart, "~"},
		"On is not a restart":    {model.Always, "ended", redfish.ResetOn, "-"},
		"running":                {model.Always, "running", redfish.ResetForceRestart, "~Halted!+stop0+release"},
	} {
		m := modeltest.WithCD(modeltest.Machine(tc.run, tc.state), modeltest.Medium("importing"))
		require.Equal(t, tc.want, formatPlan(Reset(m, tc.resetType, defaultResetInput)), name)
	}
}

// The import can fail before an installer sends its power-on request.
func TestStartFromAFailedCDIsRejected(t *testing.T) {
	isRejected := func(m *model.Machine, target redfish.BootSource, resetType redfish.ResetType) bool {
		m = modeltest.WithCD(m, modeltest.Medium("failed"))
		m.Boot = &model.BootState{Version: model.BootStateVersion, Enabled: redfish.BootOnce, Target: target}
		return Reset(m, resetType, defaultResetInput).Rejection.Exists()
	}
	require.True(t, isRejected(modeltest.Machine(model.Halted, "ended"), redfish.BootCd, redfish.ResetOn))
	require.True(t, isRejected(modeltest.Machine(model.Halted, "stopping"), redfish.BootCd, redfish.ResetOn))
	require.True(t, isRejected(modeltest.Machine(model.Always, "running"), redfish.BootCd, redfish.ResetForceRestart))
	require.False(t, isRejected(modeltest.Machine(model.Always, "running"), redfish.BootCd, redfish.ResetForceOff))
	require.False(t, isRejected(modeltest.Machine(model.Always, "running"), redfish.BootCd, redfish.ResetOn), "already on")
	require.False(t, isRejected(modeltest.Machine(model.Halted, "ended"), redfish.BootHdd, redfish.ResetOn))
}

// KubeVirt ignores a lone start request while a finished VMI exists. A power-on replaces the request.
func TestStuckStartRequestDoesNotReportPoweringOn(t *testing.T) {
	m := &model.Machine{
		Key: model.Key{Namespace: "ns", Name: "vm"},
		VM:  &model.VM{RunStrategy: model.Manual, Requests: []model.ChangeRequest{{Action: model.ActionStart}}},
		VMI: &model.VMI{Meta: model.Meta{UID: "u"}, Phase: model.PhaseSucceeded},
	}
	state, _ := render.PowerState(m, time.Time{})
	require.Equal(t, redfish.PowerOff, state)
	p := Reset(m, redfish.ResetOn, ResetInput{Allowed: PowerPermissions{Start: true, Stop: true, Restart: true}})
	require.Equal(t, []Call{{Verb: RequestStart}}, p.Calls)
	m.StoppingUID = "u" // with a stop request, the finished VMI is deleted and the start follows
	state, _ = render.PowerState(m, time.Time{})
	require.Equal(t, redfish.PowerPoweringOn, state)
}

// The VM watch can report a completed start before the VMI watch delivers the VMI. A power-off in between must still
// stop the VM.
func TestVMIsPoweringOnUntilItsVMIIsCached(t *testing.T) {
	requested := func(vm *model.VM) { vm.Requests = []model.ChangeRequest{{Action: model.ActionStart}} }
	tests := map[string]struct {
		run          model.RunStrategy
		start        func(vm *model.VM) // the state before the VMI is created
		wantForceOff string
	}{
		"by a request":             {model.Manual, requested, "Halted(Manual)"},
		"by the run strategy":      {model.RerunOnFailure, func(vm *model.VM) { vm.StatusStrategy = model.Halted }, "Halted(RerunOnFailure)"},
		"by both, after a failure": {model.RerunOnFailure, requested, "Halted(RerunOnFailure)"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(tc.run, "ended")
			s := store.New(auth.NewExposure([]auth.Chassis{{Name: "c", Namespace: "cp1"}}))
			vm := func(change func(vm *model.VM)) {
				next := *m.VM
				next.ResourceVersion++
				next.HasVMI, next.Requests, next.StatusStrategy = false, nil, tc.run
				change(&next)
				m.VM = &next
				s.SetVM(m.Key, m.VM)
			}
			state := func() redfish.PowerState { power, _ := render.PowerState(s.Get(m.Key), modeltest.Noon); return power }
			vm(func(*model.VM) {})
			require.Equal(t, redfish.PowerOff, state())
			vm(tc.start)
			require.Equal(t, redfish.PowerPoweringOn, state())
			for range 2 {
				vm(func(vm *model.VM) { vm.HasVMI = true })
				require.Equal(t, redfish.PowerPoweringOn, state())
				require.Equal(t, tc.wantForceOff,
					formatPlan(Reset(s.Get(m.Key), redfish.ResetForceOff, ResetInput{Allowed: allPermissions, Now: modeltest.Noon})))
			}
			s.SetVMI(m.Key, modeltest.VMI(model.PhaseRunning))
			require.Equal(t, redfish.PowerOn, state())
			s.SetVMI(m.Key, nil)
			require.Equal(t, redfish.PowerOff, state(), "the VMI was observed and deleted")
			vm(tc.start)
			vm(func(*model.VM) {})
			require.Equal(t, redfish.PowerOff, state(), "the start was withdrawn")
		})
	}
}

// A plan that creates a VMI patches the template in its first call. Other plans do not patch it.
func TestOnlyStartsPatchTheTemplate(t *testing.T) {
	templatePatch := Patch{Spec: []Operation{{Op: "add", Path: PolicyPath, Value: model.RebootPolicyTerminate}}}
	for _, run := range modeltest.RunStrategies {
		for state := range modeltest.States {
			for _, resetType := range model.ResetTypes {
				in := defaultResetInput
				bare := Reset(modeltest.Machine(run, state), resetType, in)
				in.TemplatePatch = templatePatch
				p := Reset(modeltest.Machine(run, state), resetType, in)
				starts := strings.Contains(formatPlan(bare), "start") || strings.Contains(formatPlan(bare), "request") && !strings.Contains(formatPlan(bare), "withdraw")
				if starts {
					require.True(t, p.Calls[0].Verb == PatchTemplate || p.Calls[0].Verb == SetStrategy, "%s %s %s: %s", run, state, resetType, formatPlan(bare))
					require.Equal(t, templatePatch.Spec, p.Calls[0].Patch.Spec)
				}
				if starts && p.Calls[0].Verb == PatchTemplate {
					require.NotEqual(t, model.Halted, run, "a start by run strategy must carry the patch: %s %s", state, resetType)
					p.Calls = p.Calls[1:]
				}
				if !strings.Contains(formatPlan(bare), string(run)) && !starts {
					require.Equal(t, formatPlan(bare), formatPlan(p), "%s %s %s", run, state, resetType)
				}
			}
		}
	}
}

// The stop subresource has no precondition, so it would miss a pending start that the abort of a stuck start has just
// written.
func TestPowerOffOfAVMIWaitingForItsMediumTestsTheRunStrategy(t *testing.T) {
	for run, want := range map[model.RunStrategy]string{model.Always: "Halted+stop0", model.Manual: "withdraw+Halted(Manual)+stop0"} {
		m := modeltest.Machine(run, "running")
		m.VMI.Phase, m.VMI.RunningSince, m.VMI.Node = model.PhasePending, time.Time{}, ""
		m.VMI.Hardware.Drives = []model.Drive{{Device: redfish.MediaCd, PVC: "image"}}
		if run == model.Manual {
			m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStart}}
		}
		require.Equal(t, want, formatPlan(Reset(m, redfish.ResetForceOff, defaultResetInput)))
	}
}

func TestGracefulResetUnpausesFirst(t *testing.T) {
	for _, resetType := range []redfish.ResetType{redfish.ResetGracefulShutdown, redfish.ResetGracefulRestart, redfish.ResetPushPowerButton} {
		require.Equal(t, Unpause,
			Reset(modeltest.Machine(model.Always, "paused"), resetType, ResetInput{Allowed: allPermissions, Now: modeltest.Noon}).Calls[0].Verb,
			resetType)
	}
}
