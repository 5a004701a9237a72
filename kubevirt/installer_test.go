package kubevirt

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// deploy does what Ironic does before its agent powers off.
func (b *Backend) deploy(t *testing.T) *model.Machine {
	t.Helper()
	agent := b.bootFromCD(t, redfish.BootOnce)
	b.eject(t, "node-0")
	b.configure(t, modeltest.BootOverride(redfish.BootContinuous, redfish.BootHdd))
	// KubeVirt restarts a guest that ends before it has seen the change to Manual.
	b.waitForNode0(t, func(m *model.Machine) bool { return m.VM.StatusStrategy == m.VM.RunStrategy })
	return agent
}

func (b *Backend) powerOffFromInside(t *testing.T) {
	t.Helper()
	b.triggerGuestAction(t, "shutdown")
	b.waitForNode0(t, func(m *model.Machine) bool { return !m.IsActive() && m.IsHeld() && !m.Hold().Off.IsZero() })
	require.Equal(t, redfish.PowerOff, b.node0(t).Describe().Power)
}

func (b *Backend) waitForEndOfHold(t *testing.T, strategy model.RunStrategy) *model.Machine {
	t.Helper()
	m := b.waitForNode0(t, func(m *model.Machine) bool {
		return m.VM.Annotations.Hold == "" && len(m.VM.Requests) == 0 && (hasRun(m) && !m.IsStopping() || isStopped(m))
	})
	require.Equal(t, strategy, m.VM.RunStrategy)
	require.Empty(t, m.VM.Annotations.StoppedRunStrategy)
	return m
}

func TestDeployedSystemBootsOnceUnderAlways(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ release, patch string }{
		"rebootPolicy":    {"1.9", `{}`},
		"no rebootPolicy": {"1.7", `{}`},
		"spec.running":    {"1.7", `{"spec":{"runStrategy":null,"running":true}}`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b, _ := startClusterWith(t, sim.Options{KubeVirt: tc.release, Delays: noDelays()}).startReplicaWith(t, loopbackMedia)
			b.patchVM(t, tc.patch)
			before := b.liveVM(t).Spec
			b.deploy(t)
			b.powerOffFromInside(t)

			b.reset(t, redfish.ResetOn)
			b.waitForEndOfHold(t, model.Always)
			b.waitForBoots(t, "cd root")
			after := b.liveVM(t).Spec
			require.Equal(t, before.RunStrategy, after.RunStrategy)
			require.Equal(t, before.Running, after.Running)
		})
	}
}

func TestDeployedSystemBootsOnceAfterTheAgentWasRestarted(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		release     string
		ejectsFirst bool
	}{
		"rebootPolicy":    {"1.9", false},
		"no rebootPolicy": {"1.7", false},
		"a live eject":    {"1.9", true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b, _ := startClusterWith(t, sim.Options{KubeVirt: tc.release, Delays: noDelays()}).startReplicaWith(t, loopbackMedia)
			agent := b.bootFromCD(t, redfish.BootOnce)
			b.setDiskContent(t, "blank")
			b.evict(t)
			b.waitForNextGuest(t, agent.VMI.UID)
			b.waitForBoots(t, "cd cd")
			b.setDiskContent(t, "os")
			if tc.ejectsFirst {
				b.eject(t, "node-0")
				b.waitForNode0(t, func(m *model.Machine) bool { return m.VMI.Hardware.Drive(redfish.MediaCd).PVC == "" })
			}
			require.True(t, b.selectDisk(t, "node-0"))
			b.waitForNode0(t, func(m *model.Machine) bool { return m.VM.StatusStrategy == m.VM.RunStrategy })
			b.powerOffFromInside(t)

			b.reset(t, redfish.ResetOn)
			b.waitForEndOfHold(t, model.Always)
			b.waitForBoots(t, "cd cd root")
		})
	}
}

// virt-handler reports a clean power-off as Failed if its update of the VMI's status conflicts.
func TestDeployedSystemBootsOnceAfterAFailedVMI(t *testing.T) {
	t.Parallel()
	b, _ := startCluster(t).startReplicaWith(t, loopbackMedia)
	agent := b.deploy(t)
	b.triggerGuestAction(t, "crash")
	m := b.waitForNode0(t, func(m *model.Machine) bool { return !m.IsHeld() || !m.Hold().Off.IsZero() })
	require.True(t, m.IsHeld(), "KubeVirt has replaced VMI %s", agent.VMI.UID)
	require.Equal(t, redfish.PowerOff, b.node0(t).Describe().Power)

	b.reset(t, redfish.ResetOn)
	b.waitForEndOfHold(t, model.Always)
	b.waitForBoots(t, "cd root")
}

func TestHoldEndsWithoutItsClient(t *testing.T) {
	t.Parallel()
	for _, ended := range []bool{true, false} {
		s := startCluster(t)
		b, stop := s.startReplicaWith(t, loopbackMedia)
		agent := b.deploy(t)
		if ended {
			b.powerOffFromInside(t)
		}
		stop()

		var later offsetClock
		later.offset.Store(int64(time.Hour))
		b, _ = s.startReplicaWith(t, loopbackMedia, later.install)
		m := b.waitForEndOfHold(t, model.Always)
		require.Equal(t, ended, m.VMI.UID != agent.VMI.UID, "a running installer is left alone, and a stopped VM starts")
	}
}

func TestHeldVMBehavesAsUnderAlways(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		act  func(*testing.T, *Backend)
		want model.RunStrategy
	}{
		"ForceOff":         {func(t *testing.T, b *Backend) { b.reset(t, redfish.ResetForceOff) }, model.Halted},
		"GracefulShutdown": {func(t *testing.T, b *Backend) { b.reset(t, redfish.ResetGracefulShutdown) }, model.Halted},
		"ForceRestart":     {func(t *testing.T, b *Backend) { b.reset(t, redfish.ResetForceRestart) }, model.Always},
		"crash": {func(t *testing.T, b *Backend) {
			tier.Full(t, "waits for the end of the hold")
			b.triggerGuestAction(t, "crash")
		}, model.Always},
		"ForceOff when off": {func(t *testing.T, b *Backend) {
			b.powerOffFromInside(t)
			b.reset(t, redfish.ResetForceOff)
		}, model.Halted},
		"virtctl stop": {func(t *testing.T, b *Backend) {
			require.NoError(t, b.client.Virt.KubevirtV1().VirtualMachines("cp1").Stop(t.Context(), "node-0", &virtv1.StopOptions{}))
		}, model.Halted},
		"VMI is deleted": {func(t *testing.T, b *Backend) {
			tier.Full(t, "waits for the end of the hold")
			require.NoError(t, b.client.Virt.KubevirtV1().VirtualMachineInstances("cp1").Delete(t.Context(), "node-0", metav1.DeleteOptions{}))
		}, model.Always},
		"user's run strategy": {func(t *testing.T, b *Backend) { b.patchVM(t, `{"spec":{"runStrategy":"RerunOnFailure"}}`) }, model.RerunOnFailure},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b, _ := startCluster(t).startReplicaWith(t, loopbackMedia)
			b.deploy(t)
			require.True(t, b.store.Get(modeltest.Node0).IsHeld())
			tc.act(t, b)
			m := b.waitForEndOfHold(t, tc.want)
			require.Equal(t, tc.want != model.Halted, m.IsActive())
		})
	}
}

// The end of the VMI causes a live read, which finds the VM after KubeVirt has removed the requests from it.
func TestHoldFollowsRequestsThatOnlyALateWatchShows(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	b.deploy(t)
	s.Faults().Add(sim.Rule{Resource: "virtualmachineinstances", WatchLag: 500 * time.Millisecond})
	s.Faults().Add(sim.Rule{Resource: "virtualmachines", WatchLag: 2 * time.Second})
	require.NoError(t, b.client.Virt.KubevirtV1().VirtualMachines("cp1").Stop(t.Context(), "node-0", &virtv1.StopOptions{}))
	b.waitForEndOfHold(t, model.Halted)
}

func TestSelectingTheDiskHoldsNoOtherGuest(t *testing.T) {
	t.Parallel()
	b, _ := startCluster(t).startReplica(t)
	b.configure(t, modeltest.BootOverride(redfish.BootContinuous, redfish.BootHdd))
	require.Equal(t, virtv1.RunStrategyAlways, *b.liveVM(t).Spec.RunStrategy)
}

// Harvester remembers the last run strategy other than Halted, and gives it to the VM at the next start.
func TestStopDuringTheHoldKeepsAlwaysOnHarvester(t *testing.T) {
	t.Parallel()
	for name, stop := range map[string]func(*testing.T, *Backend){
		"ForceOff": func(t *testing.T, b *Backend) { b.reset(t, redfish.ResetForceOff) },
		"virtctl stop": func(t *testing.T, b *Backend) {
			require.NoError(t, b.client.Virt.KubevirtV1().VirtualMachines("cp1").Stop(t.Context(), "node-0", &virtv1.StopOptions{}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b, _ := startClusterWith(t, sim.Options{KubeVirt: "1.7", Delays: noDelays(), Harvester: true}).startReplicaWith(t, loopbackMedia)
			b.patchVM(t, `{"metadata":{"annotations":{"harvesterhci.io/vmRunStrategy":"Always"}}}`)
			require.Equal(t, model.Always, b.deploy(t).VM.RunStrategy)
			stop(t, b)
			b.waitForEndOfHold(t, model.Halted)
			b.reset(t, redfish.ResetOn)
			b.waitForNode0(t, hasRun)
			require.Equal(t, virtv1.RunStrategyAlways, *b.liveVM(t).Spec.RunStrategy) // the cached VM can be older than the VMI
		})
	}
}

// A start during the import would spend the new override on the empty drive.
func TestHoldLastsUntilAnImportHasFinished(t *testing.T) {
	t.Parallel()
	b, _ := startCluster(t).startReplicaWith(t, loopbackMedia)
	b.deploy(t)
	b.powerOffFromInside(t)
	images := startImageServer(t)
	images.handleDownload("/slow.iso", func(_ http.ResponseWriter, r *http.Request) {
		select {
		case <-r.Context().Done():
		case <-t.Context().Done():
		}
	})
	b.insert(t, "node-0", images.URL+"/slow.iso")
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))

	m := b.waitForNode0(t, func(m *model.Machine) bool { return m.InstallerBoot().VMI == "" })
	in := b.lifeCycleInput(t.Context(), m)
	in.Now = in.Now.Add(time.Hour)
	require.Empty(t, plan.Again(plan.InstallerEndRule, m, in).Calls)
}

func TestHeldVMBootsTheNextImage(t *testing.T) {
	t.Parallel()
	for _, release := range []string{"1.9", "1.7"} {
		t.Run(release, func(t *testing.T) {
			t.Parallel()
			b, _ := startClusterWith(t, sim.Options{KubeVirt: release, Delays: noDelays()}).startReplicaWith(t, loopbackMedia)
			b.deploy(t)
			b.powerOffFromInside(t)

			b.insert(t, "node-0", startImageServer(t).URL+"/b.iso")
			b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
			b.reset(t, redfish.ResetOn)
			b.waitForEndOfHold(t, model.Always)
			b.waitForBoots(t, "cd cd")
		})
	}
}

// The template then equals that of the running VMI, so KubeVirt reports its generation as observed.
func TestOverrideThatIsSetAgainOutlastsTheRunningInstaller(t *testing.T) {
	t.Parallel()
	b, _ := startCluster(t).startReplicaWith(t, loopbackMedia)
	b.bootFromCD(t, redfish.BootOnce)
	b.configure(t, modeltest.BootOverride(redfish.BootContinuous, redfish.BootHdd))
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	b.waitForNode0(t, func(m *model.Machine) bool { return m.VM.ObservedGeneration == m.VM.Generation })
	b.powerOffFromInside(t)
	require.Equal(t, redfish.BootOnce, b.store.Get(modeltest.Node0).Override().Enabled)
	b.reset(t, redfish.ResetOn)
	b.waitForBoots(t, "cd cd")
}
