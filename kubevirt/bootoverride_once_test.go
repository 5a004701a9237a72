package kubevirt

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// triggerGuestAction makes the guest of node-0 reboot or shut down.
func (b *Backend) triggerGuestAction(t *testing.T, action string) {
	t.Helper()
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, guest.KeyDo, action)
	_, err := b.client.Virt.KubevirtV1().VirtualMachineInstances("cp1").Patch(t.Context(), "node-0", types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(t, err)
}

// bootFromCD restarts node-0 from a CD and waits until a one-time override is consumed.
func (b *Backend) bootFromCD(t *testing.T, enabled redfish.BootOverrideEnabled) *model.Machine {
	t.Helper()
	b.patchVM(t, `{"spec":{"template":{"metadata":{"annotations":null}}}}`) // no shutdown delay
	b.reset(t, redfish.ResetForceOff)
	b.waitForNode0(t, isStopped)
	b.insert(t, "node-0", startImageServer(t).URL+"/a.iso")
	b.configure(t, modeltest.BootOverride(enabled, redfish.BootCd))
	b.reset(t, redfish.ResetOn)
	return b.waitForNode0(t, func(m *model.Machine) bool {
		return hasRun(m) && m.VM.RunStrategy != model.Halted && !m.IsOverrideConsumed() && !m.PendingStart.IsWaiting() && len(m.VM.Requests) == 0
	})
}

func (b *Backend) requireBootFromDiskAfter(t *testing.T, installer *model.Machine) {
	t.Helper()
	m := b.waitForNextGuest(t, installer.VMI.UID)
	require.Equal(t, redfish.BootHdd, m.VMI.Hardware.BootSequence()[0].Source)
	require.Equal(t, installer.VM.RunStrategy, m.VM.RunStrategy)
}

// requireStaysOff checks that the current VMI is the last one.
func (b *Backend) requireStaysOff(t *testing.T, last *model.Machine) {
	t.Helper()
	m := b.waitForNode0(t, func(m *model.Machine) bool { return isOff(m) && !strings.Contains(m.VM.Annotations.Boot, "restart") })
	require.Equal(t, last.PendingStart, m.PendingStart, "no further start was queued")
}

func TestRebootAfterOnceEndsOnDisk(t *testing.T) {
	t.Parallel()
	for name, spec := range map[string]string{
		"Manual":                       `{"runStrategy":"Manual"}`,
		"RerunOnFailure":               `{"runStrategy":"RerunOnFailure"}`,
		"Once":                         `{"runStrategy":"Once"}`,
		"Manual with user's Terminate": `{"runStrategy":"Manual","template":{"spec":{"domain":{"rebootPolicy":"Terminate"}}}}`,
	} {
		for _, outage := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, service down: %t", name, outage), func(t *testing.T) {
				t.Parallel()
				s := startCluster(t)
				b, stop := s.startReplicaWith(t, loopbackMedia)
				b.patchVM(t, `{"spec":`+spec+`}`)
				installer := b.bootFromCD(t, redfish.BootOnce)
				if outage {
					stop()
				}
				b.triggerGuestAction(t, "reboot")
				b, _ = s.startReplicaWith(t, loopbackMedia)
				b.requireBootFromDiskAfter(t, installer)
				installed := b.store.Get(modeltest.Node0)
				b.triggerGuestAction(t, "shutdown")
				b.requireStaysOff(t, installed)
			})
		}
	}
}

func TestExpectedPowerOffAfterOnceStaysOff(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*testing.T, *Backend){
		"ForceOff":         func(t *testing.T, b *Backend) { b.reset(t, redfish.ResetForceOff) },
		"GracefulShutdown": func(t *testing.T, b *Backend) { b.reset(t, redfish.ResetGracefulShutdown) },
		"virtctl stop": func(t *testing.T, b *Backend) {
			require.NoError(t, b.client.Virt.KubevirtV1().VirtualMachines("cp1").Stop(t.Context(), "node-0", &virtv1.StopOptions{}))
		},
		"boot target changed after an eject": func(t *testing.T, b *Backend) {
			b.eject(t, "node-0")
			b.configure(t, modeltest.BootOverride(redfish.BootContinuous, redfish.BootHdd))
			b.triggerGuestAction(t, "shutdown")
		},
		"boot target changed": func(t *testing.T, b *Backend) {
			b.configure(t, modeltest.BootOverride(redfish.BootContinuous, redfish.BootHdd))
			b.triggerGuestAction(t, "shutdown")
		},
		"run strategy annotation": func(t *testing.T, b *Backend) {
			b.patchVM(t, `{"metadata":{"annotations":{"kubevirt-redfish.io/run-strategy":"Manual"}}}`)
			b.triggerGuestAction(t, "shutdown")
		},
	} {
		for _, run := range []model.RunStrategy{model.Manual, model.RerunOnFailure} {
			t.Run(name+", "+string(run), func(t *testing.T) {
				t.Parallel()
				b, _ := startCluster(t).startReplicaWith(t, loopbackMedia)
				b.patchVM(t, `{"spec":{"runStrategy":"`+string(run)+`"}}`)
				installer := b.bootFromCD(t, redfish.BootOnce)
				end(t, b)
				b.requireStaysOff(t, installer)
			})
		}
	}
}

func TestRebootFollowsAChangedContinuousOverride(t *testing.T) {
	t.Parallel()
	var clock offsetClock
	b, _ := startCluster(t).startReplicaWith(t, loopbackMedia, clock.install)
	installer := b.bootFromCD(t, redfish.BootContinuous)
	require.True(t, b.selectDisk(t, "node-0"))
	b.waitForNode0(t, func(m *model.Machine) bool { return m.VM.StatusStrategy == m.VM.RunStrategy })
	b.triggerGuestAction(t, "reboot")
	b.waitForNode0(t, func(m *model.Machine) bool { return m.IsHeld() && !m.Hold().Off.IsZero() }) // it looks like a power-off
	clock.expireTimeouts(b)
	b.requireBootFromDiskAfter(t, installer)
}

// Harvester's webhook turns a start into RerunOnFailure.
func TestRebootDoesNotPowerOffOnHarvester(t *testing.T) {
	t.Parallel()
	for _, enabled := range []redfish.BootOverrideEnabled{redfish.BootOnce, redfish.BootContinuous} {
		b, _ := startClusterWith(t, sim.Options{Delays: noDelays(), Harvester: true}).startReplicaWith(t, loopbackMedia)
		b.reset(t, redfish.ResetForceOff)
		b.patchVM(t, `{"metadata":{"annotations":{"harvesterhci.io/vmRunStrategy":"RerunOnFailure"}}}`)
		installer := b.bootFromCD(t, enabled)
		require.Equal(t, model.RerunOnFailure, installer.VM.RunStrategy)
		if enabled == redfish.BootContinuous {
			require.Empty(t, installer.VMI.Hardware.RebootPolicy)
			continue
		}
		b.triggerGuestAction(t, "reboot")
		b.requireBootFromDiskAfter(t, installer)
	}
}

func TestDiskFirstAnnotationAppliesToAnArmedOverride(t *testing.T) {
	t.Parallel()
	b, _ := startClusterWith(t, sim.Options{KubeVirt: "1.8", Delays: noDelays()}).startReplicaWith(t, loopbackMedia)
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	b.patchVM(t, `{"metadata":{"annotations":{"kubevirt-redfish.io/boot-disk-first":"true"}}}`)
	m := b.bootFromCD(t, redfish.BootOnce)
	require.Equal(t,
		[]redfish.BootDevice{{ID: "root", Source: redfish.BootHdd}, {ID: model.DiskNames[redfish.MediaCd], Source: redfish.BootCd}},
		m.VMI.Hardware.BootSequence())
	require.Equal(t, redfish.BootDisabled, render.Boot(m).Enabled)
}

func TestTemplateFollowsTheDiskFirstAnnotation(t *testing.T) {
	t.Parallel()
	b, _ := startClusterWith(t, sim.Options{KubeVirt: "1.8", Delays: noDelays()}).startReplica(t)
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe))
	for _, step := range []struct {
		value string
		first redfish.BootSource
	}{{`"true"`, redfish.BootHdd}, {"null", redfish.BootPxe}} {
		b.patchVM(t, `{"metadata":{"annotations":{"kubevirt-redfish.io/boot-disk-first":`+step.value+`}}}`)
		b.waitForNode0(t, func(m *model.Machine) bool { return m.VM.Template.BootSequence()[0].Source == step.first })
	}
}
