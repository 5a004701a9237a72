package plan

import (
	"errors"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// cluster is a model of what KubeVirt makes of one machine: of virt-api as pkg/virt-api/rest/lifecycle.go, of
// virt-controller as pkg/virt-controller/watch/vm/vm.go has it. Each part acts when the test lets it, so that
// any of them can be late.
type cluster struct {
	store   *store.Store
	vm      model.VM
	vmi     *model.VMI
	made    int
	killed  string // UID of the instance whose launcher pod is deleted
	version uint64
}

func clusterIn(run model.RunStrategy, state string) *cluster {
	m := modeltest.Machine(run, state)
	c := &cluster{vm: *m.VM, vmi: m.VMI, made: 1, version: 100}
	c.store = store.New(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))
	c.tell()
	return c
}

// tell brings the state of both objects to the store, as the watches do.
func (c *cluster) tell() {
	vm := c.vm
	c.version++
	vm.ResourceVersion = c.version
	vm.Requests = slices.Clone(vm.Requests)
	c.store.SetVM(vm.Key, &vm)
	c.tellInstance()
}

func (c *cluster) tellInstance() {
	var seen *model.VMI
	if c.vmi != nil {
		copied := *c.vmi
		copied.ResourceVersion = c.version
		seen = &copied
	}
	c.store.SetVMI(c.vm.Key, seen)
}

func (c *cluster) machine() *model.Machine { return c.store.Get(c.vm.Key) }

var (
	errConflict = errors.New("409")
	errUnderway = errors.New("500 already underway")
)

func (c *cluster) live() bool { return c.vmi != nil && !c.vmi.IsFinal() }

// do is the API server with virt-api.
func (c *cluster) do(call Call) error {
	if call.PendingStart != nil {
		c.vm.Annotations.PowerOn, c.vm.HasAnnotations = call.PendingStart.String(), true
	}
	if call.SavedStrategy != "" {
		c.vm.Annotations.StoppedRunStrategy, c.vm.HasAnnotations = call.SavedStrategy, true
	}
	switch call.Verb {
	case Annotate:
		return nil
	case SetStrategy:
		c.vm.RunStrategy = call.RunStrategy
		if call.SavedStrategy == "" {
			c.vm.Annotations.StoppedRunStrategy = ""
		}
		return nil
	case ClearRequests:
		c.vm.Requests = nil
		return nil
	case RequestStart:
		c.vm.Requests = nil
		return c.ask(c.startRequests())
	case DeleteLauncher:
		c.killed = c.vmi.UID
		return nil
	case Start:
		return c.start()
	case Stop:
		return c.stop(call.Force)
	case Restart:
		if c.vmi == nil || c.vm.RunStrategy == model.Halted || c.vm.RunStrategy == model.Once {
			return errConflict
		}
		if call.Force {
			c.vmi.Hardware.GracePeriod = 1
		}
		return c.ask([]model.ChangeRequest{{Action: model.ActionStop, UID: c.vmi.UID}, {Action: model.ActionStart, UID: ""}})
	case Pause:
		c.vmi.Conditions = model.PackConditions(model.Condition{Kind: "Paused", Status: "True"})
		return nil
	case Unpause:
		c.vmi.Conditions = nil
		return nil
	default:
		return errors.New("no such call")
	}
}

func (c *cluster) startRequests() []model.ChangeRequest {
	if c.vmi != nil {
		return []model.ChangeRequest{{Action: model.ActionStop, UID: c.vmi.UID}, {Action: model.ActionStart, UID: ""}}
	}
	return []model.ChangeRequest{{Action: model.ActionStart, UID: ""}}
}

func (c *cluster) ask(changes []model.ChangeRequest) error {
	if len(c.vm.Requests) > 0 && (len(changes) > 1 || changes[0].Action != model.ActionStop) {
		return errUnderway
	}
	c.vm.Requests = changes
	return nil
}

func (c *cluster) start() error {
	switch {
	case c.live(), c.vm.RunStrategy == model.Always, c.vm.RunStrategy == model.Once:
		return errConflict
	case c.vm.RunStrategy == model.RerunOnFailure && c.vmi != nil && c.vmi.Phase == model.PhaseFailed:
		return errConflict
	case c.vm.RunStrategy == model.Halted:
		c.vm.RunStrategy = model.Always
		return nil
	default:
		return c.ask(c.startRequests())
	}
}

func (c *cluster) stop(now bool) error {
	var shorter bool
	if now && c.live() {
		shorter = c.vmi.Hardware.GracePeriod != 0
		c.vmi.Hardware.GracePeriod = 0
	}
	switch {
	case c.vm.RunStrategy == model.Always, c.vm.RunStrategy == model.Once:
		c.vm.RunStrategy = model.Halted
		return nil
	case !c.live(), c.vm.RunStrategy == model.Halted && !shorter:
		return errConflict
	default:
		return c.ask([]model.ChangeRequest{{Action: model.ActionStop, UID: c.vmi.UID}})
	}
}

// control is one round of virt-controller; it reports whether it did anything.
func (c *cluster) control() bool {
	before, had := c.vm, c.vmi
	deleted := had != nil && !had.Deleted.IsZero()
	failed := had != nil && had.Phase == model.PhaseFailed
	switch {
	case c.vm.RunStrategy == model.Halted && c.vmi == nil && c.heads(model.ActionStart):
		c.vm.RunStrategy = model.Always
		return true // the status follows in the next round
	case c.vm.RunStrategy == model.Halted && c.vmi != nil,
		c.vm.RunStrategy == model.Always && c.vmi != nil && (c.stopAsked() || c.vmi.IsFinal()),
		c.vm.RunStrategy == model.RerunOnFailure && c.vmi != nil && (c.stopAsked() || c.vmi.IsFinal()),
		c.vm.RunStrategy == model.Manual && c.vmi != nil && c.stopAsked():
		c.delete()
		if c.vm.RunStrategy == model.RerunOnFailure && failed && !deleted {
			c.vm.Requests = append(c.vm.Requests, model.ChangeRequest{Action: model.ActionStart, UID: ""})
		}
	case c.vmi == nil && c.starts():
		c.made++
		c.vmi = &model.VMI{Meta: model.Meta{Key: c.vm.Key, UID: "vmi-" + strconv.Itoa(c.made), Created: modeltest.Noon}, Phase: "Scheduling"}
		c.vmi.Hardware.GracePeriod = 180
	}
	if c.vm.StatusStrategy != "" || had != nil {
		c.vm.StatusStrategy = c.vm.RunStrategy
	}
	c.trim()
	return had != c.vmi || c.vm.StatusStrategy != before.StatusStrategy || len(before.Requests) != len(c.vm.Requests) ||
		had != nil && deleted == had.Deleted.IsZero()
}

func (c *cluster) starts() bool {
	switch c.vm.RunStrategy {
	case model.Always, model.Once:
		return true
	case model.RerunOnFailure:
		return c.heads(model.ActionStart) || c.vm.StatusStrategy != model.RerunOnFailure
	case model.Manual:
		return c.heads(model.ActionStart)
	default:
		return false
	}
}

// heads reports whether the first request, the only one that counts, is this.
func (c *cluster) heads(action string) bool {
	return len(c.vm.Requests) > 0 && c.vm.Requests[0].Action == action
}

func (c *cluster) stopAsked() bool {
	return c.heads(model.ActionStop) && c.vm.Requests[0].UID == c.vmi.UID
}

func (c *cluster) delete() {
	if c.vmi.Deleted.IsZero() {
		copied := *c.vmi
		copied.Deleted = modeltest.Noon
		*c.vmi = copied
	}
}

// trim takes away a request that is done.
func (c *cluster) trim() {
	switch {
	case c.heads(model.ActionStop) && (c.vmi == nil || c.vm.Requests[0].UID != c.vmi.UID),
		c.heads(model.ActionStart) && c.vmi != nil && c.vmi.Deleted.IsZero() && !c.vmi.IsFinal():
		c.vm.Requests = c.vm.Requests[1:]
	}
}

// compute is the node: it runs what is scheduled, ends what is deleted and lets go of what has ended.
func (c *cluster) compute() bool {
	switch {
	case c.vmi == nil:
		return false
	case c.vmi.IsFinal() && !c.vmi.Deleted.IsZero():
		c.vmi = nil
	case !c.vmi.IsFinal() && c.vmi.UID == c.killed:
		c.vmi.Phase = model.PhaseFailed
	case !c.vmi.IsFinal() && !c.vmi.Deleted.IsZero():
		c.vmi.Phase = model.PhaseSucceeded
	case c.vmi.Phase == "Scheduling":
		c.vmi.Phase = model.PhaseRunning
	default:
		return false
	}
	return true
}

// work is our own worker.
func (c *cluster) work(t *testing.T) bool {
	m := c.machine()
	if m == nil || !m.PendingStart.IsWaiting() {
		return false
	}
	step, ok := NextStartCall(m, modeltest.Noon)
	if !ok {
		return false
	}
	old := c.live() && c.vmi.Deleted.IsZero()
	require.NoError(t, c.do(step), briefCall(step))
	require.False(t, old && m.VM.RunStrategy == model.Halted && step.Verb == SetStrategy, "Halted is left before the old instance goes")
	return true
}

// settle lets all parts act in any order until none has anything to do.
func (c *cluster) settle(t *testing.T, random *rand.Rand) {
	t.Helper()
	for idle, steps := 0, 0; idle < 30; steps++ {
		require.Less(t, steps, 2000, "it never comes to rest")
		acted := []func() bool{c.control, c.compute, func() bool { return c.work(t) }}[random.IntN(3)]()
		if idle++; acted {
			idle = 0
			c.tell()
		}
	}
}

// reset decides and does a reset, with each of the calls being accepted, and looks at what the answer waits for.
func (c *cluster) reset(t *testing.T, resetType redfish.ResetType, allowed PowerPermissions) Plan {
	t.Helper()
	before := c.machine()
	p := Reset(before, resetType, ResetInput{Allowed: allowed, Now: modeltest.Noon, TaskID: "new"})
	waits := len(p.Calls) > 0 && p.IsVisible != nil
	wasShown := waits && p.IsVisible(before)
	old, _ := render.PowerState(before, modeltest.Noon)
	for _, call := range p.Calls {
		require.NoError(t, c.do(call), "%s: %s", resetType, briefCall(call))
		c.tell()
	}
	if waits {
		next, _ := render.PowerState(c.machine(), modeltest.Noon)
		require.True(t, p.IsVisible(c.machine()), "%s: %s is not shown after the calls", resetType, brief(p))
		require.False(t, wasShown && old != next, "%s: %s is shown in the old state", resetType, brief(p))
	}
	return p
}

// eachCase runs a check for every reset in every state with many orders of events.
func eachCase(t *testing.T, check func(t *testing.T, c *cluster, resetType redfish.ResetType, random *rand.Rand)) {
	for _, run := range modeltest.Strategies {
		for state := range modeltest.States {
			t.Run(string(run)+" "+state, func(t *testing.T) {
				for seed := range tier.Size[uint64](2, 8) {
					for _, resetType := range model.ResetTypes {
						check(t, clusterIn(run, state), resetType, rand.New(rand.NewPCG(seed, 1)))
					}
				}
			})
		}
	}
}

func TestEveryResetEndsAsAsked(t *testing.T) {
	eachCase(t, func(t *testing.T, c *cluster, resetType redfish.ResetType, random *rand.Rand) {
		before := c.machine()
		user := before.VM.RunStrategy
		if before.VM.RunStrategy == model.Halted {
			user = model.Always
		}
		p := c.reset(t, resetType, allRights)
		c.settle(t, random)
		if p.Rejection != "" {
			return
		}
		after := c.machine()
		require.False(t, after.PendingStart.IsWaiting(), "%s: the power-on is still held", resetType)
		power, _ := render.PowerState(after, modeltest.Noon)
		require.Equal(t, endOf(before, resetType), power, "%s: %s", resetType, brief(p))
		if power != redfish.PowerOff {
			require.Equal(t, user, after.VM.RunStrategy, "%s", resetType)
		}
		if before.IsActive() && isRestart(resetType) {
			require.NotEqual(t, before.VMI.UID, after.VMI.UID, "%s: it is the same instance", resetType)
		}
	})
}

// endOf is the power state that a reset ends in.
func endOf(before *model.Machine, resetType redfish.ResetType) redfish.PowerState {
	switch resetType {
	case redfish.ResetForceOff, redfish.ResetGracefulShutdown:
		return redfish.PowerOff
	case redfish.ResetPause:
		return redfish.PowerPaused
	case redfish.ResetPushPowerButton:
		if before.IsActive() && !before.IsStopping() {
			return redfish.PowerOff
		}
	}
	return redfish.PowerOn
}

func isRestart(resetType redfish.ResetType) bool {
	return resetType == redfish.ResetForceRestart || resetType == redfish.ResetPowerCycle || resetType == redfish.ResetGracefulRestart
}

func TestOnRightAfterAnOffIsNeverLost(t *testing.T) {
	eachCase(t, func(t *testing.T, c *cluster, resetType redfish.ResetType, random *rand.Rand) {
		user := c.machine().VM.RunStrategy
		if user == model.Halted {
			user = model.Always
		}
		if c.reset(t, resetType, allRights).Rejection != "" {
			return
		}
		for range random.IntN(4) { // at any point of what follows
			if c.control() || c.compute() {
				c.tell()
			}
		}
		c.reset(t, redfish.ResetOn, allRights)
		c.settle(t, random)
		power, _ := render.PowerState(c.machine(), modeltest.Noon)
		require.Equal(t, redfish.PowerOn, power, resetType)
		require.Equal(t, user, c.machine().VM.RunStrategy, "%s", resetType)
	})
}

func TestOffRightAfterAnyResetWins(t *testing.T) {
	eachCase(t, func(t *testing.T, c *cluster, resetType redfish.ResetType, random *rand.Rand) {
		if c.reset(t, resetType, allRights).Rejection != "" {
			return
		}
		for range random.IntN(4) {
			if c.control() || c.compute() || c.work(t) {
				c.tell()
			}
		}
		c.reset(t, []redfish.ResetType{redfish.ResetForceOff, redfish.ResetGracefulShutdown}[random.IntN(2)], allRights)
		c.settle(t, random)
		power, _ := render.PowerState(c.machine(), modeltest.Noon)
		require.Equal(t, redfish.PowerOff, power, resetType)
	})
}

func TestEveryResetEndsAsAskedWithoutRights(t *testing.T) {
	for name, allowed := range map[string]PowerPermissions{
		"nothing": {}, "kill": {DeletePods: true}, "no restart": {Start: true, Stop: true, DeletePods: true}, "no stop": {Start: true, Restart: true, DeletePods: true},
	} {
		t.Run(name, func(t *testing.T) {
			eachCase(t, func(t *testing.T, c *cluster, resetType redfish.ResetType, random *rand.Rand) {
				before := c.machine()
				p := c.reset(t, resetType, allowed)
				c.settle(t, random)
				if p.Rejection != "" {
					return
				}
				power, _ := render.PowerState(c.machine(), modeltest.Noon)
				require.Equal(t, endOf(before, resetType), power, "%s: %s", resetType, brief(p))
			})
		})
	}
}

// While an image is being imported nothing of ours starts the machine, and once it is there the reset ends as asked.
func TestNoResetOvertakesAnImport(t *testing.T) {
	eachCase(t, func(t *testing.T, c *cluster, resetType redfish.ResetType, random *rand.Rand) {
		before := c.machine()
		if before.WillRestart() || !before.IsActive() && before.WillStart() {
			return // KubeVirt starts it by itself
		}
		c.vm.Annotations.MediaCd, c.vm.HasAnnotations = modeltest.Medium("importing").String(), true
		c.tell()
		if c.reset(t, resetType, allRights).Rejection != "" {
			return
		}
		c.settle(t, random)
		require.Equal(t, 1, c.made, "%s: it is started without its medium", resetType)
		c.vm.Annotations.MediaCd = modeltest.Medium("ready").String()
		c.tell()
		c.settle(t, random)
		after := c.machine()
		require.False(t, after.PendingStart.IsWaiting(), "%s: the power-on is still held", resetType)
		power, _ := render.PowerState(after, modeltest.Noon)
		require.Equal(t, endOf(before, resetType), power, "%s", resetType)
		if before.IsActive() && isRestart(resetType) {
			require.NotEqual(t, before.VMI.UID, after.VMI.UID, "%s: it is the same instance", resetType)
		}
	})
}
