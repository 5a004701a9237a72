package render

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// fakeWatches delivers objects to a store with increasing resourceVersions.
type fakeWatches struct {
	*store.Store
	version uint64
}

func newFakeWatches() *fakeWatches {
	return &fakeWatches{Store: store.New(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))}
}

func (w *fakeWatches) deliverVM(m *model.Machine) {
	w.version++
	vm := *m.VM
	vm.ResourceVersion = w.version
	w.SetVM(vm.Key, &vm)
}

// deliverVMI delivers the VMI of m, or a deletion if it has none.
func (w *fakeWatches) deliverVMI(m *model.Machine) {
	w.version++
	if m.VMI == nil {
		w.SetVMI(m.Key, nil)
		return
	}
	vmi := *m.VMI
	vmi.ResourceVersion = w.version
	w.SetVMI(vmi.Key, &vmi)
}

func (w *fakeWatches) power() redfish.PowerState { return detailedPower(w.Get(modeltest.Node0)) }

const shuttingDown = redfish.PowerState("On, shutting down")

// detailedPower distinguishes a guest that is shutting down from others that are on.
func detailedPower(m *model.Machine) redfish.PowerState {
	power, status := PowerState(m, modeltest.Noon)
	if power == redfish.PowerOn && len(status.Conditions) > 0 && strings.Contains(status.Conditions[0].Message, "shutting down") {
		return shuttingDown
	}
	return power
}

func (w *fakeWatches) health() redfish.Health {
	_, status := PowerState(w.Get(modeltest.Node0), modeltest.Noon)
	return status.Health
}

func TestPowerStateNeverJumpsBackWhileStopping(t *testing.T) {
	running, stopping, off := modeltest.Machine(model.Manual, "running"), modeltest.Machine(model.Manual, "stopping"), modeltest.Machine(model.Manual, "ended")
	w := newFakeWatches()
	w.deliverVM(running)
	w.deliverVMI(running)
	require.Equal(t, redfish.PowerOn, w.power())
	w.deliverVM(stopping)
	require.Equal(t, shuttingDown, w.power())

	// virt-controller removes the request once the VMI is gone. The VM watch may deliver that first.
	older := *modeltest.VMI(model.PhaseRunning)
	older.ResourceVersion = w.version // a VMI update that is still in flight
	w.deliverVM(off)
	require.Equal(t, shuttingDown, w.power(), "the request is gone, but the VMI is still cached")
	w.SetVMI(older.Key, &older)
	require.Equal(t, shuttingDown, w.power(), "a stale VMI update arrived")
	w.deliverVMI(stopping)
	require.Equal(t, shuttingDown, w.power())
	w.deliverVMI(off)
	require.Equal(t, redfish.PowerOff, w.power())

	next := modeltest.Machine(model.Manual, "running")
	next.VMI.UID = "vmi-2"
	w.deliverVMI(next)
	require.Equal(t, redfish.PowerOn, w.power(), "the next VMI is not stopping")
}

func TestWithdrawnStopRequestIsForgotten(t *testing.T) {
	running, stopping := modeltest.Machine(model.Manual, "running"), modeltest.Machine(model.Manual, "stopping")
	w := newFakeWatches()
	w.deliverVMI(running)
	w.deliverVM(stopping)
	require.Equal(t, shuttingDown, w.power())
	w.deliverVM(running) // the request is withdrawn
	w.deliverVMI(running)
	require.Equal(t, redfish.PowerOn, w.power(), "the VMI is not terminating after the withdrawal")
}

func TestFailingProbeMattersOnceItHasPassed(t *testing.T) {
	notReady := modeltest.Machine(model.Always, "running", modeltest.WithVMICondition("Ready", "False", "ContainersNotReady", ""))
	ready := modeltest.Machine(model.Always, "running", modeltest.WithVMICondition("Ready", "True", "", ""))
	w := newFakeWatches()
	w.deliverVM(ready)
	w.deliverVMI(notReady)
	require.Equal(t, redfish.HealthOK, w.health())
	w.deliverVMI(ready)
	require.Equal(t, redfish.HealthOK, w.health())
	w.deliverVMI(notReady)
	require.Equal(t, redfish.HealthWarning, w.health())
	w.deliverVM(ready)
	require.Equal(t, redfish.HealthWarning, w.health(), "a VM update keeps the history")

	next := modeltest.Machine(model.Always, "running", modeltest.WithVMICondition("Ready", "False", "ContainersNotReady", ""))
	next.VMI.UID = "vmi-2"
	w.deliverVMI(next)
	require.Equal(t, redfish.HealthOK, w.health(), "the next VMI has not been ready yet")
}

// KubeVirt replaces the reason of the Ready condition when the pod is evicted or deleted.
func TestLostNodeIsReportedWhileThePodTerminates(t *testing.T) {
	withReady := func(status, reason string) *model.Machine {
		m := modeltest.Machine(model.Always, "running")
		m.VMI.Hardware.GracePeriod = 300
		m.VMI.Conditions = model.PackConditions(model.Condition{Kind: "Ready", Status: status, Reason: reason, Since: modeltest.Noon})
		return m
	}
	w := newFakeWatches()
	w.deliverVM(withReady("True", ""))
	w.deliverVMI(withReady("False", ""))
	w.deliverVMI(withReady("False", "PodTerminating"))
	require.Equal(t, redfish.HealthCritical, w.health())
	w.deliverVMI(withReady("True", ""))
	require.Equal(t, redfish.HealthOK, w.health())

	// A replica that has not seen the node fail concludes it from the overdue termination.
	w.deliverVMI(withReady("False", "PodTerminating"))
	m, overdue := w.Get(modeltest.Node0), modeltest.Noon.Add(6*time.Minute)
	_, status := PowerState(m, overdue.Add(-time.Second))
	require.Equal(t, redfish.StateEnabled, status.State)
	_, status = PowerState(m, overdue)
	require.Equal(t, redfish.StateUnavailableOffline, status.State)
	require.NotEqual(t, m.DeadlinesPassed(overdue.Add(-time.Second)), m.DeadlinesPassed(overdue), "cached responses expire")
}

// A VMI that is newer than the cached Halted VM means a start. Only a newer Halted VM means a shutdown.
func TestVMICachedBeforeItsStartIsPoweringOn(t *testing.T) {
	k := model.Key{Namespace: "ns", Name: "vm"}
	s := store.New(auth.NewExposure([]auth.Chassis{{Name: "c", Namespace: "ns"}}))
	haltedVM := func(version uint64) *model.VM {
		return &model.VM{Meta: model.Meta{Key: k, UID: "vm-uid", ResourceVersion: version}, RunStrategy: model.Halted}
	}
	state := func() redfish.PowerState { return detailedPower(s.Get(k)) }
	s.SetVM(k, haltedVM(10))
	s.SetVMI(k, &model.VMI{Meta: model.Meta{Key: k, UID: "u", ResourceVersion: 12}, Phase: "Pending"})
	require.Equal(t, redfish.PowerPoweringOn, state())
	started := haltedVM(11)
	started.RunStrategy = model.Always
	s.SetVM(k, started)
	require.Equal(t, redfish.PowerPoweringOn, state())
	s.SetVM(k, haltedVM(13))
	require.Equal(t, shuttingDown, state())

	s.SetVMI(k, nil)
	s.SetVMI(k, &model.VMI{Meta: model.Meta{Key: k, UID: "older", ResourceVersion: 12}, Phase: "Running"})
	require.Equal(t, shuttingDown, state(), "a VMI older than the Halted VM is stopping")
}
