package kubevirt

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// Capabilities are detected before the first request, by dry runs only.
func TestCapabilitiesByReleaseAndFeatureGate(t *testing.T) {
	t.Parallel()
	on, off := map[string]bool{"RebootPolicy": true, "DeclarativeHotplugVolumes": true}, map[string]bool{"RebootPolicy": false, "DeclarativeHotplugVolumes": false}
	tests := map[string]struct {
		release string
		gates   map[string]bool
		want    model.Capabilities
	}{
		"newest":            {"", nil, model.Capabilities{RebootPolicy: true, EmptyTray: true}},
		"newest, gates off": {"", off, model.Capabilities{}},
		"1.8":               {"1.8", nil, model.Capabilities{}},
		"1.8, gates on":     {"1.8", on, model.Capabilities{RebootPolicy: true, EmptyTray: true}},
		"1.7 silently drops rebootPolicy": {
			"1.7", map[string]bool{"DeclarativeHotplugVolumes": true}, model.Capabilities{EmptyTray: true},
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := startClusterWith(t, sim.Options{KubeVirt: tc.release, Gates: tc.gates, Delays: noDelays()})
			b, _ := s.startReplica(t)
			tc.want.ConsoleLog, tc.want.ReadLogs = true, true
			require.Equal(t, tc.want, b.waitForCapabilities(t))
			require.Empty(t, s.takeWrites())
		})
	}
}

const disableRebootPolicy = `{"spec":{"configuration":{"developerConfiguration":{"disabledFeatureGates":["RebootPolicy"]}}}}`

// The first rejected patch corrects the capabilities. The client sees no error.
// The risks of a new installation's first boot depend on them.
func TestCapabilitiesAreDetectedWhenTheFirstVMAppears(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	for _, name := range []string{"node-0", "node-1", "node-2"} {
		require.NoError(t, s.vmClient("cp1").Delete(t.Context(), name, metav1.DeleteOptions{}))
	}
	poll.Until(t, func() bool {
		vms, err := s.vmClient("cp1").List(t.Context(), metav1.ListOptions{})
		return err == nil && len(vms.Items) == 0
	}, poll.Timeout, 5*time.Millisecond)
	b, _ := s.startReplica(t)
	poll.Until(t, b.reconciler.awaitsFirstVM.Load, poll.Timeout, 5*time.Millisecond)
	s.createMember(t, newControlPlane("cp1"), 0)
	poll.Until(t, func() bool { return b.client.KnownCapabilities("cp1") != nil }, poll.Timeout, 5*time.Millisecond)
}

func TestFeatureGateDisabledAfterDetection(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, _ := s.startReplica(t)
	require.True(t, b.waitForCapabilities(t).RebootPolicy)
	s.patchExternally(t, "KubeVirt", disableRebootPolicy)
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe))
	require.Empty(t, b.store.Get(modeltest.Node0).VM.Template.RebootPolicy)
	require.Equal(t, redfish.BootPxe, b.store.Get(modeltest.Node0).VM.Template.BootSequence()[0].Source)
}

// Once the gate is disabled, KubeVirt rejects every update of a VM that has Terminate. A pending start must still
// succeed.
func TestFeatureGateDisabledWhileAnOverrideIsArmed(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, _ := s.startReplica(t)
	b.waitForCapabilities(t)
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe))
	require.Equal(t, "Terminate", b.store.Get(modeltest.Node0).VM.Template.RebootPolicy)
	finishShutdown := s.blockShutdown(t)
	b.reset(t, redfish.ResetGracefulShutdown)
	require.NotEmpty(t, b.reset(t, redfish.ResetOn))
	s.patchExternally(t, "KubeVirt", disableRebootPolicy)
	finishShutdown()
	m := b.waitForNode0(t, func(m *model.Machine) bool { return m.IsActive() && !m.IsStopping() && m.Boot == nil })
	require.Equal(t, redfish.BootPxe, m.VMI.Hardware.BootSequence()[0].Source)
	require.Empty(t, m.VMI.Hardware.RebootPolicy)
}

// KubeVirt rejects every update of a VM that uses a disabled feature. No VM event signals that, so the periodic check
// must find it.
func TestGatedFieldsAreRemovedWhenTheGateIsDisabled(t *testing.T) {
	t.Parallel()
	tests := map[string]struct {
		gate      string
		add       func(*testing.T, *Backend)
		isPresent func(*model.Machine) bool
	}{
		"empty drive": {"DeclarativeHotplugVolumes", func(t *testing.T, b *Backend) {
			t.Helper()
			m := b.waitForNode0(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.Phase == model.PhaseRunning })
			patch := plan.Template(m, nil, []model.DesiredDrive{{Device: redfish.MediaCd}}, model.Capabilities{EmptyTray: true})
			patch.SetAnnotation(m, markers.MediaCd, modeltest.Medium("empty").String())
			require.NoError(t, b.client.PatchVM(t.Context(), m, patch))
		}, func(m *model.Machine) bool { return m.Drive(redfish.MediaCd) != nil }},
		"reboot policy": {"RebootPolicy", func(t *testing.T, b *Backend) {
			t.Helper()
			b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe))
		}, func(m *model.Machine) bool { return m.VM.Template.RebootPolicy != "" }},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := startCluster(t)
			b, _ := s.startReplica(t)
			b.waitForCapabilities(t)
			tc.add(t, b)
			require.True(t, tc.isPresent(b.store.Get(modeltest.Node0)))
			s.patchExternally(t, "KubeVirt", strings.ReplaceAll(disableRebootPolicy, "RebootPolicy", tc.gate))
			b.reconciler.queue.Add(clusterKey) // as the timer does
			b.waitForNode0(t, func(m *model.Machine) bool { return !tc.isPresent(m) })
			s.patchExternally(t, "VM", `[{"op":"add","path":"/metadata/annotations/any","value":"change"}]`)
		})
	}
}

func TestHotplugVolumesGateRulesOutEmptyDrives(t *testing.T) {
	t.Parallel()
	b, _ := startClusterWith(t, sim.Options{Delays: noDelays(), Gates: map[string]bool{"HotplugVolumes": true}}).startReplica(t)
	require.Equal(t, model.Capabilities{RebootPolicy: true, ConsoleLog: true, ReadLogs: true}, b.waitForCapabilities(t))
}
