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

// clusterModel models how KubeVirt handles one VM, after pkg/virt-api/rest/lifecycle.go and
// pkg/virt-controller/watch/vm/vm.go. Each component acts only when the test steps it, so any of them can lag.
type clusterModel struct {
	store     *store.Store
	vm        model.VM
	vmi       *model.VMI
	vmiCount  int
	killedUID string // the VMI whose launcher pod was deleted
	version   uint64
}

func newClusterModel(run model.RunStrategy, state string) *clusterModel {
	m := modeltest.Machine(run, state)
	c := &clusterModel{vm: *m.VM, vmi: m.VMI, vmiCount: 1, version: 100}
	c.store = store.New(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))
	c.syncStore()
	return c
}

// syncStore delivers the VM and the VMI to the store, as the watches do.
func (c *clusterModel) syncStore() {
	vm := c.vm
	c.version++
	vm.ResourceVersion = c.version
	vm.Requests = slices.Clone(vm.Requests)
	c.store.SetVM(vm.Key, &vm)
	c.syncVMI()
}

func (c *clusterModel) syncVMI() {
	var cached *model.VMI
	if c.vmi != nil {
		copied := *c.vmi
		copied.ResourceVersion = c.version
		cached = &copied
	}
	c.store.SetVMI(c.vm.Key, cached)
}

func (c *clusterModel) machine() *model.Machine { return c.store.Get(c.vm.Key) }

var (
	errConflict = errors.New("409")
	errUnderway = errors.New("500 already underway")
)

func (c *clusterModel) hasActiveVMI() bool { return c.vmi != nil && !c.vmi.IsFinal() }

// handleCall acts as the API server and virt-api.
func (c *clusterModel) handleCall(call Call) error {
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
		return c.queueRequests(c.startRequests())
	case RequestStop:
		return c.queueRequests([]model.ChangeRequest{{Action: model.ActionStop, UID: c.vmi.UID}})
	case DeleteLauncher:
		c.killedUID = c.vmi.UID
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
		return c.queueRequests([]model.ChangeRequest{{Action: model.ActionStop, UID: c.vmi.UID}, {Action: model.ActionStart}})
	case Pause:
		c.vmi.Conditions = model.PackConditions(model.Condition{Kind: "Paused", Status: "True"})
		return nil
	case Unpause:
		c.vmi.Conditions = nil
		return nil
	default:
		return errors.New("unknown verb")
	}
}

func (c *clusterModel) startRequests() []model.ChangeRequest {
	if c.vmi != nil {
		return []model.ChangeRequest{{Action: model.ActionStop, UID: c.vmi.UID}, {Action: model.ActionStart}}
	}
	return []model.ChangeRequest{{Action: model.ActionStart}}
}

func (c *clusterModel) queueRequests(changes []model.ChangeRequest) error {
	if len(c.vm.Requests) > 0 && (len(changes) > 1 || changes[0].Action != model.ActionStop) {
		return errUnderway
	}
	c.vm.Requests = changes
	return nil
}

func (c *clusterModel) start() error {
	switch {
	case c.hasActiveVMI(), c.vm.RunStrategy == model.Always, c.vm.RunStrategy == model.Once:
		return errConflict
	case c.vm.RunStrategy == model.RerunOnFailure && c.vmi != nil && c.vmi.Phase == model.PhaseFailed:
		return errConflict
	case c.vm.RunStrategy == model.Halted:
		c.vm.RunStrategy = model.Always
		return nil
	default:
		return c.queueRequests(c.startRequests())
	}
}

func (c *clusterModel) stop(force bool) error {
	var shorter bool
	if force && c.hasActiveVMI() {
		shorter = c.vmi.Hardware.GracePeriod != 0
		c.vmi.Hardware.GracePeriod = 0
	}
	switch {
	case c.vm.RunStrategy == model.Always, c.vm.RunStrategy == model.Once:
		c.vm.RunStrategy = model.Halted
		return nil
	case !c.hasActiveVMI(), c.vm.RunStrategy == model.Halted && !shorter:
		return errConflict
	default:
		return c.queueRequests([]model.ChangeRequest{{Action: model.ActionStop, UID: c.vmi.UID}})
	}
}

// stepController runs one reconcile of virt-controller and reports whether it changed anything.
func (c *clusterModel) stepController() bool {
	before, oldVMI := c.vm, c.vmi
	deleted := oldVMI != nil && !oldVMI.Deleted.IsZero()
	failed := oldVMI != nil && oldVMI.Phase == model.PhaseFailed
	switch {
	case c.vm.RunStrategy == model.Halted && c.vmi == nil && c.isNextRequest(model.ActionStart):
		c.vm.RunStrategy = model.Always
		return true // the status follows in the next reconcile
	case c.vm.RunStrategy == model.Halted && c.vmi != nil,
		c.vm.RunStrategy == model.Always && c.vmi != nil && (c.isStopRequested() || c.vmi.IsFinal()),
		c.vm.RunStrategy == model.RerunOnFailure && c.vmi != nil && (c.isStopRequested() || c.vmi.IsFinal()),
		c.vm.RunStrategy == model.Manual && c.vmi != nil && c.isStopRequested():
		c.deleteVMI()
		if c.vm.RunStrategy == model.RerunOnFailure && failed && !deleted {
			c.vm.Requests = append(c.vm.Requests, model.ChangeRequest{Action: model.ActionStart})
		}
	case c.vmi == nil && c.shouldCreateVMI():
		c.vmiCount++
		c.vmi = &model.VMI{Meta: model.Meta{Key: c.vm.Key, UID: "vmi-" + strconv.Itoa(c.vmiCount), Created: modeltest.Noon}, Phase: "Scheduling"}
		c.vmi.Hardware.GracePeriod = 180
	}
	if c.vm.StatusStrategy != "" || oldVMI != nil {
		c.vm.StatusStrategy = c.vm.RunStrategy
	}
	c.dropFinishedRequest()
	return oldVMI != c.vmi || c.vm.StatusStrategy != before.StatusStrategy || len(before.Requests) != len(c.vm.Requests) ||
		oldVMI != nil && deleted == oldVMI.Deleted.IsZero()
}

func (c *clusterModel) shouldCreateVMI() bool {
	switch c.vm.RunStrategy {
	case model.Always, model.Once:
		return true
	case model.RerunOnFailure:
		return c.isNextRequest(model.ActionStart) || c.vm.StatusStrategy != model.RerunOnFailure
	case model.Manual:
		return c.isNextRequest(model.ActionStart)
	default:
		return false
	}
}

// isNextRequest reports whether the first state change request has this action. KubeVirt ignores the others.
func (c *clusterModel) isNextRequest(action string) bool {
	return len(c.vm.Requests) > 0 && c.vm.Requests[0].Action == action
}

func (c *clusterModel) isStopRequested() bool {
	return c.isNextRequest(model.ActionStop) && c.vm.Requests[0].UID == c.vmi.UID
}

func (c *clusterModel) deleteVMI() {
	if c.vmi.Deleted.IsZero() {
		copied := *c.vmi
		copied.Deleted = modeltest.Noon
		*c.vmi = copied
	}
}

func (c *clusterModel) dropFinishedRequest() {
	switch {
	case c.isNextRequest(model.ActionStop) && (c.vmi == nil || c.vm.Requests[0].UID != c.vmi.UID),
		c.isNextRequest(model.ActionStart) && c.vmi != nil && c.vmi.Deleted.IsZero() && !c.vmi.IsFinal():
		c.vm.Requests = c.vm.Requests[1:]
	}
}

// stepNode advances the VMI by one phase and reports whether it changed.
func (c *clusterModel) stepNode() bool {
	switch {
	case c.vmi == nil:
		return false
	case c.vmi.IsFinal() && !c.vmi.Deleted.IsZero():
		c.vmi = nil
	case !c.vmi.IsFinal() && c.vmi.UID == c.killedUID:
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

// stepReconciler makes the service's next call for a pending start, if there is one.
func (c *clusterModel) stepReconciler(t *testing.T) bool {
	m := c.machine()
	if m == nil || !m.PendingStart.IsWaiting() {
		return false
	}
	calls := pendingStartStep(m, inputAt(0)).Calls
	if len(calls) == 0 {
		return false
	}
	oldVMIRuns := c.hasActiveVMI() && c.vmi.Deleted.IsZero()
	for _, call := range calls {
		require.NoError(t, c.handleCall(call), formatCall(call))
		require.False(t, oldVMIRuns && m.VM.RunStrategy == model.Halted && call.Verb == SetStrategy, "the VM left Halted before its old VMI was deleted")
	}
	return true
}

// converge steps the components in random order until all are idle.
func (c *clusterModel) converge(t *testing.T, random *rand.Rand) {
	t.Helper()
	for idle, steps := 0, 0; idle < 30; steps++ {
		require.Less(t, steps, 2000, "the model does not converge")
		acted := []func() bool{c.stepController, c.stepNode, func() bool { return c.stepReconciler(t) }}[random.IntN(3)]()
		if idle++; acted {
			idle = 0
			c.syncStore()
		}
	}
}

// reset plans and executes a reset. It checks that every call is accepted and that Plan.IsVisible is accurate.
func (c *clusterModel) reset(t *testing.T, resetType redfish.ResetType, allowed PowerPermissions) Plan {
	t.Helper()
	before := c.machine()
	p := Reset(before, resetType, ResetInput{Allowed: allowed, Now: modeltest.Noon, TaskID: "new"})
	waits := len(p.Calls) > 0 && p.IsVisible != nil
	visibleBefore := waits && p.IsVisible(before)
	old, _ := render.PowerState(before, modeltest.Noon)
	for _, call := range p.Calls {
		require.NoError(t, c.handleCall(call), "%s: %s", resetType, formatCall(call))
		c.syncStore()
	}
	if waits {
		next, _ := render.PowerState(c.machine(), modeltest.Noon)
		require.True(t, p.IsVisible(c.machine()), "%s: %s is not visible after the calls", resetType, formatPlan(p))
		require.False(t, visibleBefore && old != next, "%s: %s is visible before the calls", resetType, formatPlan(p))
	}
	return p
}

// forEachReset runs check for every reset type, run strategy and state, with several seeds.
func forEachReset(t *testing.T, check func(t *testing.T, c *clusterModel, resetType redfish.ResetType, random *rand.Rand)) {
	for _, run := range modeltest.RunStrategies {
		for state := range modeltest.States {
			t.Run(string(run)+" "+state, func(t *testing.T) {
				for seed := range tier.Size[uint64](2, 8) {
					for _, resetType := range model.ResetTypes {
						check(t, newClusterModel(run, state), resetType, rand.New(rand.NewPCG(seed, 1)))
					}
				}
			})
		}
	}
}

func TestEveryResetReachesItsPowerState(t *testing.T) {
	forEachReset(t, func(t *testing.T, c *clusterModel, resetType redfish.ResetType, random *rand.Rand) {
		before := c.machine()
		wantStrategy := before.VM.RunStrategy
		if before.VM.RunStrategy == model.Halted {
			wantStrategy = model.Always
		}
		p := c.reset(t, resetType, allPermissions)
		c.converge(t, random)
		if p.Rejection != "" {
			return
		}
		after := c.machine()
		require.False(t, after.PendingStart.IsWaiting(), "%s: the start is still pending", resetType)
		power, _ := render.PowerState(after, modeltest.Noon)
		require.Equal(t, finalPowerState(before, resetType), power, "%s: %s", resetType, formatPlan(p))
		if power != redfish.PowerOff {
			require.Equal(t, wantStrategy, after.VM.RunStrategy, "%s", resetType)
		}
		if before.IsActive() && isRestart(resetType) {
			require.NotEqual(t, before.VMI.UID, after.VMI.UID, "%s: the VMI was not replaced", resetType)
		}
	})
}

func finalPowerState(before *model.Machine, resetType redfish.ResetType) redfish.PowerState {
	switch resetType {
	case redfish.ResetForceOff, redfish.ResetGracefulShutdown:
		return redfish.PowerOff
	case redfish.ResetPause:
		return redfish.PowerPaused
	case redfish.ResetPushPowerButton:
		if before.IsActive() {
			return redfish.PowerOff
		}
	}
	return redfish.PowerOn
}

func isRestart(resetType redfish.ResetType) bool {
	return resetType == redfish.ResetForceRestart || resetType == redfish.ResetPowerCycle || resetType == redfish.ResetGracefulRestart
}

func TestOnAfterAnyResetIsNeverLost(t *testing.T) {
	forEachReset(t, func(t *testing.T, c *clusterModel, resetType redfish.ResetType, random *rand.Rand) {
		wantStrategy := c.machine().VM.RunStrategy
		if wantStrategy == model.Halted {
			wantStrategy = model.Always
		}
		if c.reset(t, resetType, allPermissions).Rejection != "" || !c.vm.Deleted.IsZero() {
			return
		}
		for range random.IntN(4) { // interrupt the reset at a random point
			if c.stepController() || c.stepNode() {
				c.syncStore()
			}
		}
		c.reset(t, redfish.ResetOn, allPermissions)
		c.converge(t, random)
		power, _ := render.PowerState(c.machine(), modeltest.Noon)
		require.Equal(t, redfish.PowerOn, power, resetType)
		require.Equal(t, wantStrategy, c.machine().VM.RunStrategy, "%s", resetType)
	})
}

func TestOffAfterAnyResetWins(t *testing.T) {
	forEachReset(t, func(t *testing.T, c *clusterModel, resetType redfish.ResetType, random *rand.Rand) {
		if c.reset(t, resetType, allPermissions).Rejection != "" {
			return
		}
		for range random.IntN(4) {
			if c.stepController() || c.stepNode() || c.stepReconciler(t) {
				c.syncStore()
			}
		}
		c.reset(t, []redfish.ResetType{redfish.ResetForceOff, redfish.ResetGracefulShutdown}[random.IntN(2)], allPermissions)
		c.converge(t, random)
		power, _ := render.PowerState(c.machine(), modeltest.Noon)
		require.Equal(t, redfish.PowerOff, power, resetType)
	})
}

func TestEveryResetReachesItsPowerStateWithDeniedPermissions(t *testing.T) {
	for name, allowed := range map[string]PowerPermissions{
		"nothing": {}, "kill": {DeletePods: true}, "no restart": {Start: true, Stop: true, DeletePods: true}, "no stop": {Start: true, Restart: true, DeletePods: true},
	} {
		t.Run(name, func(t *testing.T) {
			forEachReset(t, func(t *testing.T, c *clusterModel, resetType redfish.ResetType, random *rand.Rand) {
				before := c.machine()
				p := c.reset(t, resetType, allowed)
				c.converge(t, random)
				if p.Rejection != "" {
					return
				}
				power, _ := render.PowerState(c.machine(), modeltest.Noon)
				require.Equal(t, finalPowerState(before, resetType), power, "%s: %s", resetType, formatPlan(p))
			})
		})
	}
}

// Once the import has finished, the reset reaches its power state.
func TestNoResetStartsAVMDuringAnImport(t *testing.T) {
	forEachReset(t, func(t *testing.T, c *clusterModel, resetType redfish.ResetType, random *rand.Rand) {
		before := c.machine()
		if before.WillRestart() || !before.IsActive() && before.WillStart() {
			return // KubeVirt starts it by itself
		}
		c.vm.Annotations.MediaCd, c.vm.HasAnnotations = modeltest.Medium("importing").String(), true
		c.syncStore()
		if c.reset(t, resetType, allPermissions).Rejection != "" {
			return
		}
		c.converge(t, random)
		require.Equal(t, 1, c.vmiCount, "%s: the VM started without its medium", resetType)
		c.vm.Annotations.MediaCd = modeltest.Medium("ready").String()
		c.syncStore()
		c.converge(t, random)
		after := c.machine()
		require.False(t, after.PendingStart.IsWaiting(), "%s: the start is still pending", resetType)
		power, _ := render.PowerState(after, modeltest.Noon)
		require.Equal(t, finalPowerState(before, resetType), power, "%s", resetType)
		if before.IsActive() && isRestart(resetType) {
			require.NotEqual(t, before.VMI.UID, after.VMI.UID, "%s: the VMI was not replaced", resetType)
		}
	})
}
