package render

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// describedAfter returns the system as a client reads it some time after noon.
func describedAfter(m *model.Machine, d time.Duration) *redfish.System {
	return described(m, nil, func(in *Input) { in.Now = modeltest.Noon.Add(d) })
}

func TestRunningImportIsStalledOnlyWithoutProgress(t *testing.T) {
	s, now := store.New(auth.NewExposure(nil)), modeltest.Noon
	s.Now = func() time.Time { return now }
	s.SetVM(modeltest.Node0, modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium("importing")).VM)
	healthAt := func(d time.Duration, progress string) redfish.Health {
		v := modeltest.Volume("importing")
		// With populators the target PVC is unbound until the end.
		now, v.Progress, v.Bound, v.Running = modeltest.Noon.Add(d), progress, modeltest.FalseSinceNoon("Pending", "PVC Pending"), &model.Condition{Status: "True", Since: modeltest.Noon}
		s.SetVolume(v.Key, v)
		return describedAfter(s.Get(modeltest.Node0), d).Media[0].Status.Health
	}
	require.Equal(t, redfish.HealthOK, healthAt(0, "1%"))
	require.Equal(t, redfish.HealthOK, healthAt(2*time.Minute, "2%"))
	require.Equal(t, redfish.HealthWarning, healthAt(3*time.Minute, "2%"))
}

func TestLibvirtErrorIsReportedBetweenRetries(t *testing.T) {
	m := modeltest.MachineWith(model.Always, "scheduling", func(m *model.Machine) { m.VMI.Phase, m.VMI.Node, m.VMI.Created = "Scheduled", "host-1", modeltest.Noon }, modeltest.WithVMICondition("Synchronized", "False", "", "unsupported CPU mode"))
	m.VMI.Conditions = nil
	m.TrackHistory()
	require.Equal(t, redfish.HealthOK, describedAfter(m, 5*time.Second).Status.Health)
	status := describedAfter(m, 90*time.Second).Status
	require.Equal(t, redfish.HealthWarning, status.Health)
	require.Contains(t, fmt.Sprint(status.Conditions), "unsupported CPU mode")
	m.VMI.Phase = model.PhaseRunning
	m.TrackHistory()
	require.Empty(t, describedAfter(m, 90*time.Second).Status.Conditions)
}
