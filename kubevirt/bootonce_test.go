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
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// patchVM applies a merge patch to node-0 and waits until the cache has it.
func (b *Backend) patchVM(t *testing.T, patch string) {
	t.Helper()
	vm, err := b.actor.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-0", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	require.NoError(t, err)
	b.becomes(t, func(m *machine) bool { return m.vm.version >= uint64(numbered(t, vm.ResourceVersion)) })
}

// tellGuest makes the guest of node-0 reboot or shut down.
func (b *Backend) tellGuest(t *testing.T, action string) {
	t.Helper()
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, guest.KeyDo, action)
	_, err := b.actor.virt.KubevirtV1().VirtualMachineInstances("cp1").Patch(t.Context(), "node-0", types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(t, err)
}

// bootFromCD restarts node-0 from a CD and waits until a one-time override is consumed.
func (b *Backend) bootFromCD(t *testing.T, enabled redfish.BootOverrideEnabled) *machine {
	t.Helper()
	b.patchVM(t, `{"spec":{"template":{"metadata":{"annotations":null}}}}`) // no shutdown delay
	b.reset(t, redfish.ResetForceOff)
	b.becomes(t, isDown)
	b.insert(t, "node-0", servesImages(t).URL+"/a.iso")
	b.configure(t, override(enabled, redfish.BootCd))
	b.reset(t, redfish.ResetOn)
	return b.becomes(t, func(m *machine) bool { return hasRun(m) && !m.spent() && !m.hold.waiting() && len(m.vm.requests) == 0 })
}

func (b *Backend) requireBootFromDiskAfter(t *testing.T, installer *machine) {
	t.Helper()
	m := b.becomes(t, func(m *machine) bool {
		return hasRun(m) && m.vmi.uid != installer.vmi.uid && !m.hold.waiting() && len(m.vm.requests) == 0
	})
	require.Equal(t, redfish.BootHdd, m.vmi.hardware.tries()[0].Source)
	require.Equal(t, installer.vm.strategy, m.vm.strategy)
}

// requireStaysOff checks that the current VMI is the last one.
func (b *Backend) requireStaysOff(t *testing.T, last *machine) {
	t.Helper()
	m := b.becomes(t, func(m *machine) bool { return isOff(m) && !strings.Contains(m.vm.annotations.Boot, "restart") })
	require.Equal(t, last.hold, m.hold, "no further start was queued")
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
				s := simulatedWith(t, sim.Options{Delays: quick()})
				b, stop := s.runWith(t, fromHere)
				b.patchVM(t, `{"spec":`+spec+`}`)
				installer := b.bootFromCD(t, redfish.BootOnce)
				if outage {
					stop()
				}
				b.tellGuest(t, "reboot")
				b, _ = s.runWith(t, fromHere)
				b.requireBootFromDiskAfter(t, installer)
				installed := b.store.get(node0)
				b.tellGuest(t, "shutdown")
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
			require.NoError(t, b.actor.virt.KubevirtV1().VirtualMachines("cp1").Stop(t.Context(), "node-0", &virtv1.StopOptions{}))
		},
		"ejected": func(t *testing.T, b *Backend) { b.eject(t, "node-0"); b.tellGuest(t, "shutdown") },
		"boot target changed": func(t *testing.T, b *Backend) {
			b.configure(t, override(redfish.BootContinuous, redfish.BootHdd))
			b.tellGuest(t, "shutdown")
		},
		"run strategy annotation": func(t *testing.T, b *Backend) {
			b.patchVM(t, `{"metadata":{"annotations":{"kubevirt-redfish.io/run-strategy":"Manual"}}}`)
			b.tellGuest(t, "shutdown")
		},
	} {
		for _, run := range []strategy{manual, rerunOnFailure} {
			t.Run(name+", "+string(run), func(t *testing.T) {
				t.Parallel()
				b, _ := simulatedWith(t, sim.Options{Delays: quick()}).runWith(t, fromHere)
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
	b, _ := simulatedWith(t, sim.Options{Delays: quick()}).runWith(t, fromHere)
	installer := b.bootFromCD(t, redfish.BootContinuous)
	b.configure(t, override(redfish.BootContinuous, redfish.BootHdd))
	b.tellGuest(t, "reboot")
	b.requireBootFromDiskAfter(t, installer)
}

// Harvester's webhook turns a start into RerunOnFailure.
func TestRebootDoesNotPowerOffOnHarvester(t *testing.T) {
	t.Parallel()
	for _, enabled := range []redfish.BootOverrideEnabled{redfish.BootOnce, redfish.BootContinuous} {
		b, _ := simulatedWith(t, sim.Options{Delays: quick(), Harvester: true}).runWith(t, fromHere)
		b.reset(t, redfish.ResetForceOff)
		b.patchVM(t, `{"metadata":{"annotations":{"harvesterhci.io/vmRunStrategy":"RerunOnFailure"}}}`)
		installer := b.bootFromCD(t, enabled)
		require.Equal(t, rerunOnFailure, installer.vm.strategy)
		if enabled == redfish.BootContinuous {
			require.Empty(t, installer.vmi.hardware.rebootPolicy)
			continue
		}
		b.tellGuest(t, "reboot")
		b.requireBootFromDiskAfter(t, installer)
	}
}

func TestTargetStandsForAllDevicesOfItsKind(t *testing.T) {
	for devices, want := range map[string]map[string]int64{
		"root=disk:1 a=nic b=nic":           {"a": 1, "b": 2, "root": 3},
		"root=disk:1 a=nic b=nic:3 c=nic:2": {"c": 1, "b": 2, "root": 3},
	} {
		d := defined(t, strings.Fields(devices))
		e, err := configure(d.machine(), override(redfish.BootOnce, redfish.BootPxe), d.can)
		require.NoError(t, err)
		d.apply(e)
		require.Equal(t, want, d.orders(), devices)
	}
}

func TestStateThatARebootLosesIsReported(t *testing.T) {
	m := equipped(machineIn(halted, "ended"))
	m.boot = &bootIntent{Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootCd}
	m.vm.template.rebootPolicy, m.vm.template.disks[0].volume = rebootPolicyTerminate, "emptyDisk"
	conditions := fmt.Sprint(described(m, nil).Status.Conditions)
	require.Contains(t, conditions, "disk root (emptyDisk)")
	require.Contains(t, conditions, "interface pod")
}

func TestGracefulResetUnpausesFirst(t *testing.T) {
	for _, how := range []redfish.ResetType{redfish.ResetGracefulShutdown, redfish.ResetGracefulRestart, redfish.ResetPushPowerButton} {
		require.Equal(t, unpause, decide(machineIn(always, "paused"), how, moment{may: allRights, now: noon}).calls[0].do, how)
	}
}

// A live read can return a VMI whose deletion the watch has delivered meanwhile.
func TestLateLiveReadDoesNotUndoAStop(t *testing.T) {
	m := machineIn(rerunOnFailure, "running")
	m.vm.annotations.Boot = `{"v":1,"enabled":"Disabled","target":"None","restart":"vmi-1"}`
	m.vmi.deleted = noon
	s := backendOn(t, "http://127.0.0.1:0", m).store
	ended := *m.vmi
	ended.phase, ended.version = phaseSucceeded, m.vmi.version+1
	s.setVMI(m.key, &ended)
	s.dropVMI(m.key, ended.version+1)
	s.looked(m.key, &ended, ended.version)
	require.False(t, s.get(m.key).restartDue())
}
