package render

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

func TestGuestWithoutAGracePeriodIsWarnedOfAPowerCut(t *testing.T) {
	for name, tc := range map[string]struct {
		state string
		grace int64
		warns bool
	}{
		"none":               {"running", 0, true},
		"one second":         {"running", 1, true},
		"paused":             {"paused", 0, true},
		"KubeVirt's default": {"running", -1, false},
		"no guest yet":       {"scheduling", 0, false},
		"forced off already": {"stopping", 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(model.Always, tc.state)
			m.VM.Template.GracePeriod = 300 // only the VMI's counts, which may come from a preference
			m.VMI.Hardware.GracePeriod = tc.grace
			r := riskOf(renderSystem(m, nil), risk.ShutdownSkipped)
			require.Equal(t, tc.warns, r.ID != "")
			require.Empty(t, r.Consent)
			if tc.warns {
				require.Equal(t, []risk.Action{risk.Stop, risk.Restart, risk.BootImage}, r.Actions)
			}
		})
	}
}

func TestPowerCutAtTheEndOfTheGracePeriodIsReported(t *testing.T) {
	noon := new(metav1.NewTime(modeltest.Noon))
	for name, tc := range map[string]struct {
		deleted *metav1.Time
		grace   int64
		phase   kubevirtv1.VirtualMachineInstancePhase
		after   time.Duration
		warns   bool
	}{
		"killed":                         {noon, 30, kubevirtv1.Failed, 30 * time.Second, true},
		"shut down just in time":         {noon, 30, kubevirtv1.Succeeded, 30 * time.Second, false},
		"shutdown reported as a failure": {noon, 30, kubevirtv1.Failed, 5 * time.Second, false},
		"forced restart":                 {noon, 1, kubevirtv1.Failed, 5 * time.Second, false},
		"crash":                          {nil, 30, kubevirtv1.Failed, 30 * time.Second, false},
	} {
		t.Run(name, func(t *testing.T) {
			vmi := &kubevirtv1.VirtualMachineInstance{ObjectMeta: metav1.ObjectMeta{
				Namespace: "cp1", Name: "node-0", UID: "vmi-0", ResourceVersion: "1", DeletionTimestamp: tc.deleted,
			}}
			vmi.Spec.TerminationGracePeriodSeconds = &tc.grace
			vmi.Status.Phase = tc.phase
			vmi.Status.PhaseTransitionTimestamps = []kubevirtv1.VirtualMachineInstancePhaseTransitionTimestamp{
				{Phase: kubevirtv1.Running, PhaseTransitionTimestamp: metav1.NewTime(noon.Add(-time.Hour))},
				{Phase: tc.phase, PhaseTransitionTimestamp: metav1.NewTime(noon.Add(tc.after))},
			}
			ended := modeltest.Machine(model.Manual, "ended")
			ended.VMI = modeltest.Decode[model.WireVMI, *model.VMI](t, modeltest.ToJSON(t, vmi))

			w := newFakeWatches()
			for _, step := range []*model.Machine{ended, modeltest.Machine(model.Manual, "ended"), modeltest.Machine(model.Manual, "running")} {
				m := w.deliverAfter(time.Minute, step)
				status := renderSystemAfter(m, time.Minute).Status
				require.Equal(t, redfish.HealthOK, status.Health)
				require.Equal(t, tc.warns, len(status.Conditions) > 0, status.Conditions)
				require.Empty(t, renderSystemAfter(m, time.Hour).Status.Conditions)
				if tc.warns {
					require.Contains(t, fmt.Sprint(status.Conditions), "cut at 2026-07-01T12:00:30Z")
					require.NotEqual(t, m.DeadlinesPassed(noon.Time), m.DeadlinesPassed(noon.Add(time.Hour)), "cached responses expire")
				}
			}
		})
	}
}
