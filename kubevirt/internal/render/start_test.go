package render

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// deliverAfter delivers the VM and the VMI some time after noon, and returns the cached machine.
func (w *fakeWatches) deliverAfter(d time.Duration, m *model.Machine) *model.Machine {
	w.Now = func() time.Time { return modeltest.Noon.Add(d) }
	w.deliverVM(m)
	w.deliverVMI(m)
	return w.Get(modeltest.Node0)
}

func startingIn(phase string) *model.Machine {
	return modeltest.Machine(model.Always, "scheduling", func(m *model.Machine) { m.VMI.Phase = phase })
}

func TestStartThatStallsForAnUnknownCauseHasAWarning(t *testing.T) {
	neverRan := func(m *model.Machine) { m.VMI.Phase = "Scheduling" }
	for name, tc := range map[string]struct {
		m    *model.Machine
		want string
	}{
		"no phase":              {startingIn(""), "phase Pending"},
		"no pod":                {startingIn("Pending"), "phase Pending"},
		"pod is not ready":      {startingIn("Scheduling"), "phase Scheduling"},
		"no domain":             {startingIn("Scheduled"), "phase Scheduled"},
		"no VMI":                {modeltest.Machine(model.Always, "ended"), "has no VMI"},
		"start request":         {modeltest.Machine(model.Manual, "request"), "has no VMI"},
		"pending start":         {modeltest.Machine(model.Halted, "pending"), "has no VMI"},
		"finished VMI stays":    {modeltest.Machine(model.Always, "succeeded"), "previous VMI"},
		"terminating VMI stays": {modeltest.Machine(model.Halted, "pending+vmi", neverRan), "previous VMI"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFakeWatches()
			w.deliverAfter(0, tc.m)
			m := w.deliverAfter(30*time.Second, tc.m) // an update is no progress
			require.Empty(t, renderSystemAfter(m, model.StallAfter-time.Second).Status.Conditions)

			s := renderSystemAfter(m, model.StallAfter)
			require.Equal(t, redfish.PowerPoweringOn, s.Power)
			require.Equal(t, redfish.HealthWarning, s.Status.Health)
			require.Regexp(t, tc.want+".*kubectl get events -n cp1", s.Status.Conditions[0].Message)
			for _, task := range s.Tasks {
				require.Contains(t, task.Message, tc.want)
			}
			require.NotEqual(t, m.DeadlinesPassed(modeltest.Noon), m.DeadlinesPassed(modeltest.Noon.Add(model.StallAfter)), "cached responses expire")
		})
	}
}

func TestEachStepOfAStartHasItsOwnTime(t *testing.T) {
	filling := startingIn("Pending")
	filling.VM.PrintableStatus = "Provisioning"
	w := newFakeWatches()
	for i, step := range []*model.Machine{
		modeltest.Machine(model.Halted, "ended"), modeltest.Machine(model.Always, "ended"),
		filling, startingIn("Pending"), startingIn("Scheduling"), startingIn("Scheduled"), startingIn("Running"),
		modeltest.Machine(model.Always, "succeeded"),
	} {
		begin := time.Duration(i) * time.Hour
		m := w.deliverAfter(begin, step)
		require.Equal(t, redfish.HealthOK, renderSystemAfter(m, begin+model.StallAfter/2).Status.Health, "step %d", i)
	}
}

func TestLongImportOfADiskIsNoStall(t *testing.T) {
	for _, state := range []string{"ended", "scheduling"} {
		m := newFakeWatches().deliverAfter(0, modeltest.Machine(model.Always, state, withPrintableStatus("Provisioning")))
		status := renderSystemAfter(m, time.Hour).Status
		require.Equal(t, redfish.HealthOK, status.Health, state)
		require.Contains(t, fmt.Sprint(status.Conditions), "DataVolumes", state)
	}
}
