package store

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// watches gives the store what the watches bring, one object after the other.
type watches struct {
	*Store
	version uint64
}

func newWatches() *watches {
	return &watches{Store: New(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))}
}

// vm brings the VM of a machine.
func (w *watches) vm(m *model.Machine) {
	w.version++
	vm := *m.VM
	vm.ResourceVersion = w.version
	w.SetVM(vm.Key, &vm)
}

// vmi brings the instance of a machine, or that it is gone.
func (w *watches) vmi(m *model.Machine) {
	w.version++
	if m.VMI == nil {
		w.SetVMI(m.Key, nil)
		return
	}
	vmi := *m.VMI
	vmi.ResourceVersion = w.version
	w.SetVMI(vmi.Key, &vmi)
}

func (w *watches) power() redfish.PowerState {
	power, _ := render.PowerState(w.Get(model.Key{Namespace: "cp1", Name: "node-0"}), modeltest.Noon)
	return power
}

func (w *watches) health() redfish.Health {
	_, status := render.PowerState(w.Get(model.Key{Namespace: "cp1", Name: "node-0"}), modeltest.Noon)
	return status.Health
}

func TestPowerStateNeverJumpsBackWhileStopping(t *testing.T) {
	running, stopping, off := modeltest.Machine(model.Manual, "running"), modeltest.Machine(model.Manual, "stopping"), modeltest.Machine(model.Manual, "ended")
	w := newWatches()
	w.vm(running)
	w.vmi(running)
	require.Equal(t, redfish.PowerOn, w.power())
	w.vm(stopping)
	require.Equal(t, redfish.PowerPoweringOff, w.power())

	// virt-controller takes the request away once the instance is gone; that is seen before the instance goes.
	older := *modeltest.VMI(model.PhaseRunning)
	older.ResourceVersion = w.version // an older state of the instance is still on its way
	w.vm(off)
	require.Equal(t, redfish.PowerPoweringOff, w.power(), "the request is gone, the instance is not")
	w.SetVMI(older.Key, &older)
	require.Equal(t, redfish.PowerPoweringOff, w.power(), "an older state of the instance came late")
	w.vmi(stopping)
	require.Equal(t, redfish.PowerPoweringOff, w.power())
	w.vmi(off)
	require.Equal(t, redfish.PowerOff, w.power())

	again := modeltest.Machine(model.Manual, "running")
	again.VMI.UID = "vmi-2"
	w.vmi(again)
	require.Equal(t, redfish.PowerOn, w.power(), "the next instance is not stopping")
}

func TestWithdrawnStopRequestIsForgotten(t *testing.T) {
	running, stopping := modeltest.Machine(model.Manual, "running"), modeltest.Machine(model.Manual, "stopping")
	w := newWatches()
	w.vmi(running)
	w.vm(stopping)
	require.Equal(t, redfish.PowerPoweringOff, w.power())
	w.vm(running) // somebody withdrew it
	w.vmi(running)
	require.Equal(t, redfish.PowerOn, w.power(), "an instance that is newer than the withdrawal is not deleted")
}

func TestFailingProbeMattersOnceItHasPassed(t *testing.T) {
	notReady := modeltest.MachineWith(model.Always, "running", modeltest.WithVMICondition("Ready", "False", "ContainersNotReady", ""))
	ready := modeltest.MachineWith(model.Always, "running", modeltest.WithVMICondition("Ready", "True", "", ""))
	w := newWatches()
	w.vm(ready)
	w.vmi(notReady)
	require.Equal(t, redfish.HealthOK, w.health())
	w.vmi(ready)
	require.Equal(t, redfish.HealthOK, w.health())
	w.vmi(notReady)
	require.Equal(t, redfish.HealthWarning, w.health())
	w.vm(ready)
	require.Equal(t, redfish.HealthWarning, w.health(), "a change of the VM does not forget it")

	next := modeltest.MachineWith(model.Always, "running", modeltest.WithVMICondition("Ready", "False", "ContainersNotReady", ""))
	next.VMI.UID = "vmi-2"
	w.vmi(next)
	require.Equal(t, redfish.HealthOK, w.health(), "the next instance has not passed yet")
}

// An instance that is seen before the start that made it belongs to a machine that is starting, not to one that
// shuts down; once the VM's own watch says Halted again, it shuts down.
func TestAnInstanceSeenBeforeItsStartIsStarting(t *testing.T) {
	k := model.Key{Namespace: "ns", Name: "vm"}
	s := New(auth.NewExposure([]auth.Chassis{{Name: "c", Namespace: "ns"}}))
	halt := func(version uint64) *model.VM {
		return &model.VM{Meta: model.Meta{Key: k, UID: "vm-uid", ResourceVersion: version}, RunStrategy: model.Halted}
	}
	state := func() redfish.PowerState {
		power, _ := render.PowerState(s.Get(k), time.Time{})
		return power
	}
	s.SetVM(k, halt(10))
	s.SetVMI(k, &model.VMI{Meta: model.Meta{Key: k, UID: "u", ResourceVersion: 12}, Phase: "Pending"})
	require.Equal(t, redfish.PowerPoweringOn, state())
	started := halt(11)
	started.RunStrategy = model.Always
	s.SetVM(k, started)
	require.Equal(t, redfish.PowerPoweringOn, state())
	s.SetVM(k, halt(13))
	require.Equal(t, redfish.PowerPoweringOff, state())

	s.SetVMI(k, nil)
	s.SetVMI(k, &model.VMI{Meta: model.Meta{Key: k, UID: "older", ResourceVersion: 12}, Phase: "Running"})
	require.Equal(t, redfish.PowerPoweringOff, state(), "an instance that is older than the Halted VM is on its way down")
}
