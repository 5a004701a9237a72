package checker

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// These tests send every reset type in every state of plan/testdata/reset.txt, many of which no setup leads to. Nothing
// comes between the calls of a reset. The search then tries every order of the steps that follow.

var restrictedPlatforms = []*platform{
	{name: "with no power permission"},
	{name: "with only pod deletion", allowed: plan.PowerPermissions{DeletePods: true}},
	{name: "with only stop", allowed: plan.PowerPermissions{Stop: true}},
	{name: "without restart", allowed: plan.PowerPermissions{Start: true, Stop: true, DeletePods: true}},
	{name: "without stop", allowed: plan.PowerPermissions{Start: true, Restart: true, DeletePods: true}},
}

// tableWorlds returns each state under each run strategy, with all permissions and on the other platforms.
func tableWorlds(others ...*platform) (worlds []world) {
	for _, p := range slices.Concat(platforms[:1], others) {
		for _, strategy := range modeltest.RunStrategies {
			for _, state := range slices.Sorted(maps.Keys(modeltest.States)) {
				worlds = append(worlds, tableWorld(setup{platform: p, strategy: strategy, state: state}))
			}
		}
	}
	return worlds
}

func tableWorld(s setup) world {
	m := modeltest.Machine(s.strategy, s.state)
	w := world{setup: &s, cluster: newCluster(s.strategy), isRacing: true}
	w.vm.requests = m.VM.Requests
	w.vm.statusStrategy = m.VM.StatusStrategy
	if m.VMI != nil {
		w.vmiCount = 1
		w.vm.reportedVMI = 1
		w.vmi = vmiState{
			number: 1, template: w.vm.spec, generation: 1, version: 1, created: start,
			phase: m.VMI.Phase, grace: m.VMI.Hardware.GracePeriod, deleted: !m.VMI.Deleted.IsZero(), paused: m.IsPaused(),
		}
	}
	if w.vmi.isRunning() || w.vmi.isFinal() {
		w.vmi.runningSince = start
	}
	w.editVM(func(c *content) { c.annotations = m.VM.Annotations })
	if !m.VM.Deleted.IsZero() {
		w.addField("/metadata/deletionTimestamp", m.VM.Deleted)
	}
	return w
}

func (w *world) editVM(edit func(*content)) {
	c := w.vm.content
	edit(&c)
	w.vm.document = documentOf(c)
	w.touchVM()
	w.deliver()
}

func (w *world) addField(path string, value any) {
	w.editVM(func(c *content) { c.spec = c.patch([]plan.Operation{{Op: "add", Path: path, Value: value}}) })
}

// afterResets returns the state after each reset that is accepted in one of the worlds.
func afterResets(t *testing.T, worlds []world, resetTypes ...redfish.ResetType) (after []world) {
	t.Helper()
	for _, before := range worlds {
		for _, resetType := range resetTypes {
			w := before
			w.setup = new(*w.setup)
			w.setup.state += ", then " + string(resetType)
			j := &job{action: reset(resetType, wishOf(resetType, w.vmi)), planner: planReset(resetType)}
			if !w.planJob(j) {
				continue
			}
			w.sendCalls(t, j)
			w.expectOutcome(j)
			if keepsGuest := j.action.power == wishOn && w.replicas[0].HasRunningGuest(); keepsGuest {
				require.Equal(t, resetType == redfish.ResetPause, w.vmi.paused, "%s: paused", w.setup)
			}
			after = append(after, w)
		}
	}
	return after
}

func wishOf(resetType redfish.ResetType, vmi vmiState) wish {
	switch resetType {
	case redfish.ResetForceOff, redfish.ResetGracefulShutdown:
		return wishOff
	case redfish.ResetForceRestart, redfish.ResetPowerCycle, redfish.ResetGracefulRestart:
		return wishRestart
	case redfish.ResetPushPowerButton:
		if vmi.isActive() {
			return wishOff
		}
	}
	return wishOn
}

// sendCalls checks that KubeVirt accepts each call, and that the response would wait neither in vain nor too little.
func (w *world) sendCalls(t *testing.T, j *job) {
	t.Helper()
	for _, call := range j.plan.Calls {
		require.NoError(t, w.write(j, noFault), "%s: %s", w.setup, call.Verb)
	}
	if len(j.plan.Calls) == 0 || j.plan.IsVisible == nil {
		return
	}
	require.True(t, j.plan.IsVisible(w.replicas[0].Machine), "%s: not visible after the calls", w.setup)
	before, _ := render.PowerState(j.planned.Machine, w.now)
	after, _ := render.PowerState(w.replicas[0].Machine, w.now)
	if before != after {
		require.False(t, j.plan.IsVisible(j.planned.Machine), "%s: visible before the calls", w.setup)
	}
}

// expectOutcome gives the world an observer that knows only of this reset.
func (w *world) expectOutcome(j *job) {
	w.observer = observer{strategy: w.setup.strategy, starts: 1}
	if w.setup.strategy == model.Halted {
		w.observer.strategy = model.Always
	}
	w.observeResponse(j, true, j.plan.Task)
	if j.action.power == wishRestart && w.vmi.isActive() {
		w.replaced = w.vmi.uid()
	}
}

func requireInvariants(t *testing.T, worlds []world) {
	t.Helper()
	require.NotEmpty(t, worlds)
	s := search{initial: worlds}
	s.check(t)
}

func TestEveryResetReachesItsPowerState(t *testing.T) {
	requireInvariants(t, afterResets(t, tableWorlds(restrictedPlatforms...), model.ResetTypes...))
}

func TestOnOrOffAfterAnyResetWins(t *testing.T) {
	var interrupted []world
	var keys keyWriter
	seen := map[uint64]bool{}
	for _, w := range afterResets(t, tableWorlds(), model.ResetTypes...) {
		first := *w.setup
		for taken := 0; !seen[w.key(&keys)]; taken++ {
			seen[w.key(&keys)] = true
			w.setup = new(first)
			w.setup.state += fmt.Sprintf(" and %d steps", taken)
			interrupted = append(interrupted, w)
			if steps := w.steps(); len(steps) > 0 {
				w = *steps[0].world
			}
		}
	}
	requireInvariants(t, afterResets(t, interrupted, redfish.ResetOn, redfish.ResetForceOff, redfish.ResetGracefulShutdown))
}

func TestNoResetStartsAVMDuringAnImport(t *testing.T) {
	var importing []world
	for _, w := range tableWorlds() {
		m := w.replicas[0].Machine
		startsByItself := m.WillRestart() || !m.IsActive() && m.WillStart()
		if !startsByItself && m.VM.Deleted.IsZero() { // the import of a deleted VM never ends
			importing = append(importing, *w.act(insert, 0, noFault))
		}
	}
	requireInvariants(t, afterResets(t, importing, model.ResetTypes...))
}

func TestStopDuringASnapshotIsPostponedOrFinal(t *testing.T) {
	worlds := tableWorlds(restrictedPlatforms...)
	for i := range worlds {
		worlds[i].addField("/status/snapshotInProgress", "nightly")
	}
	stopped := afterResets(t, worlds, redfish.ResetForceOff)
	for _, w := range stopped {
		require.Equal(t, w.setup.strategy, w.cluster.strategy(), "%s: KubeVirt would refuse the change", w.setup)
	}
	requireInvariants(t, stopped)
}

func TestStaleSavedStrategyDoesNotReturn(t *testing.T) {
	w := tableWorld(setup{platform: platforms[0], strategy: model.Always, state: "running"})
	w.editVM(func(c *content) { c.annotations.StoppedRunStrategy = model.Manual })
	off := afterResets(t, []world{w}, redfish.ResetForceOff)[0].settle()
	requireInvariants(t, afterResets(t, []world{*off}, redfish.ResetOn))
}
