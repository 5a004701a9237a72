package e2e

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// After the installer reboots, the VM boots from disk, with or without RebootPolicy.
func TestOnceBootsTheInstallerOnceAndThenTheDisk(t *testing.T) {
	t.Parallel()
	for name, gates := range bothGates {
		t.Run(name, func(t *testing.T) {
			b, _ := serveTestVM(t, sim.Options{Gates: gates}, vmSpec{})
			runInstallOnce(t, b, gates == nil)
		})
	}
}

func TestBootWhileServerIsDownConsumesTheOverride(t *testing.T) {
	t.Parallel()
	b, restart := serveTestVM(t, sim.Options{}, vmSpec{annotations: map[string]string{guest.KeyContentOf + "iso": "installer after=1s then=poweroff"}})
	b.setOverride(t, "Once", "Cd")
	b.Stop()
	_, err := b.virt.KubevirtV1().VirtualMachines(b.namespace).Patch(t.Context(), b.name, types.MergePatchType, []byte(`{"spec":{"runStrategy":"RerunOnFailure"}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	harness.Eventually(t, func() bool { return b.bootHistory(t) == "new:iso" && !b.vm(t).Status.Created }, "the installer has ended")
	restart()
	require.Contains(t, b.overrideState(t), "Disabled None")
	b.waitTemplateRestored(t)
	b.reset(t, "On")
	b.waitBootHistory(t, "new:iso new:root")
}

// Repeating the same override takes only the reads.
func TestOverrideTakesTwoReadsAndOneWrite(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{})
	for _, want := range []int64{3, 2} {
		before := b.Calls.Load()
		require.Equal(t, http.StatusOK, b.patchBoot(t, "Enabled", "Once", "Target", "Cd").Status)
		require.Equal(t, want, b.Calls.Load()-before)
	}
}

// runInstallOnce sets a one-time CD boot, powers on and expects the disk after the installer reboots.
func runInstallOnce(t *testing.T, b *testVM, hasRebootPolicy bool) {
	t.Helper()
	b.setOverride(t, "Once", "Cd")
	b.reset(t, "On")
	b.finishInstall(t, "reboot")
	if hasRebootPolicy {
		b.waitBootHistory(t, "new:iso new:root")
	} else {
		b.waitBootHistory(t, "new:iso same:root")
	}
	harness.Eventually(t, func() bool { return strings.HasPrefix(b.overrideState(t), "Disabled None") }, "the override is consumed: "+b.overrideState(t))
	b.waitTemplateRestored(t)
	harness.Eventually(t, func() bool { return b.conditions(t) == "null" }, "the warnings about an installation end with it")
	b.waitRunning(t) // a restart needs a running VMI
	b.reset(t, "ForceRestart")
	want := "new:iso new:root new:root"
	if !hasRebootPolicy {
		want = "new:iso same:root new:root"
	}
	b.waitBootHistory(t, want)
}

// A used disk may need reinstalling, so the CD stays first. A condition warns that only a power cycle ends the loop.
func TestWithoutRebootPolicyOrLogAReinstallationIsEndedByAPowerCycle(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{Gates: bothGates["gates off"]}, vmSpec{
		annotations: map[string]string{guest.KeyContentOf + "iso": "live"},
		mutate:      func(vm *virtv1.VirtualMachine) { vm.Spec.Template.Spec.Domain.Devices.LogSerialConsole = new(false) },
	})
	b.setOverride(t, "Once", "Hdd")
	b.reset(t, "On")
	harness.Eventually(t, func() bool { return strings.HasPrefix(b.overrideState(t), "Disabled None") }, "the VM has run")
	b.setOverride(t, "Once", "Cd")
	require.Contains(t, b.conditions(t), "The installer runs again")
	b.reset(t, "ForceRestart")
	harness.Eventually(t, func() bool { return strings.HasSuffix(b.bootHistory(t), "new:iso") }, "the guest boots from the CD: "+b.bootHistory(t))
	b.waitTemplateRestored(t)
	harness.Eventually(t, func() bool { return strings.Contains(b.conditions(t), "boots from Cd again") }, "a condition warns about the loop")
	require.Equal(t, "OK", b.system(t)["Status"].(map[string]any)["Health"])
}

// Omitted properties keep their values, and invalid values are rejected.
func TestOverridesReadBackAsTheyWereSet(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{})
	for _, enabled := range []string{"Once", "Continuous", "Disabled"} {
		for _, target := range []string{"Pxe", "Hdd", "Cd"} {
			b.setOverride(t, enabled, target)
		}
	}
	b.setOverride(t, "Continuous", "Pxe")
	require.Equal(t, "Continuous Pxe Legacy", b.overrideState(t))
	b.patchBoot(t, "Mode", "UEFI")
	require.Equal(t, "Continuous Pxe UEFI", b.overrideState(t), "it reads back at once")
	b.patchBoot(t, "Target", "Cd")
	require.Equal(t, "Continuous Cd UEFI", b.overrideState(t))
	b.patchBoot(t, "Enabled", "Once")
	require.Equal(t, "Once Cd UEFI", b.overrideState(t))
	b.patchBoot(t, "Mode", "UEFI")
	require.Equal(t, "Once Cd UEFI", b.overrideState(t))
	before := b.vm(t)
	for _, parts := range [][]string{{"Target", "Floppy"}, {"Target", "cd"}, {"Enabled", "Twice"}, {"Mode", "Uefi"}} {
		require.Equal(t, http.StatusBadRequest, b.patchBoot(t, parts...).Status, parts)
	}
	after := b.vm(t)
	require.Equal(t, before.Spec, after.Spec)
	require.Equal(t, before.Annotations, after.Annotations)
	b.patchBoot(t, "Mode", "Legacy")
	b.setOverride(t, "Disabled", "None")
	require.Empty(t, b.vm(t).Annotations[markers.Boot])
}

func TestBootObjectIsCompleteWithoutAnOverride(t *testing.T) {
	t.Parallel()
	uefi := func(vm *virtv1.VirtualMachine) {
		vm.Spec.Template.Spec.Domain.Firmware = &virtv1.Firmware{Bootloader: &virtv1.Bootloader{EFI: &virtv1.EFI{SecureBoot: new(bool)}}}
	}
	for mode, change := range map[string]func(*virtv1.VirtualMachine){"UEFI": uefi, "Legacy": nil} {
		b, _ := serveTestVM(t, sim.Options{}, vmSpec{mutate: change})
		for _, state := range []string{"Off", "On"} {
			if state == "On" {
				b.reset(t, "On")
				b.WaitPower(t, Admin, b.id(), "On")
			}
			boot := b.system(t)["Boot"].(map[string]any)
			require.Equal(t, "Disabled None "+mode, b.overrideState(t))
			require.ElementsMatch(t, []any{"None", "Pxe", "Cd", "Hdd", "UefiBootNext", "UefiHttp"}, boot["BootSourceOverrideTarget@Redfish.AllowableValues"])
			require.Contains(t, boot["BootSourceOverrideMode@Redfish.AllowableValues"], mode)
		}
	}
}

func TestMissingBootTargetsAreRejected(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{mutate: func(vm *virtv1.VirtualMachine) {
		spec := &vm.Spec.Template.Spec
		spec.Domain.Devices.Interfaces, spec.Networks = nil, nil
		off := false
		spec.Domain.Devices.AutoattachPodInterface = &off
		spec.Domain.Devices.Disks = spec.Domain.Devices.Disks[1:]
		spec.Volumes = spec.Volumes[1:]
		vm.Spec.DataVolumeTemplates = nil
	}})
	before := b.vm(t).ResourceVersion
	for _, target := range []string{"Pxe", "Hdd"} {
		a := b.patchBoot(t, "Target", target, "Enabled", "Once")
		require.Equal(t, http.StatusBadRequest, a.Status, a.Text)
	}
	require.Equal(t, before, b.vm(t).ResourceVersion)
	require.Equal(t, "Disabled None Legacy", b.overrideState(t))
}

func TestContinuousHoldsUntilItIsDisabled(t *testing.T) {
	t.Parallel()
	live := map[string]string{guest.KeyContentOf + "iso": "live"}
	b, restart := serveTestVM(t, sim.Options{}, vmSpec{annotations: live})
	b.setOverride(t, "Continuous", "Cd")
	want := ""
	for _, resetType := range []string{"On", "ForceRestart", "GracefulRestart", "ForceOff", "On"} {
		b.reset(t, resetType)
		if resetType == "ForceOff" {
			b.WaitPower(t, Admin, b.id(), "Off")
			restart()
			continue
		}
		want = strings.TrimSpace(want + " new:iso")
		b.waitBootHistory(t, want)
		b.WaitPower(t, Admin, b.id(), "On")
		require.Contains(t, b.overrideState(t), "Continuous Cd")
		require.Equal(t, "root:2 iso:1 default:0 Terminate", b.bootOrders(t))
	}
	b.setOverride(t, "Disabled", "None")
	b.waitTemplateRestored(t)
}

func TestOverrideOfARunningVMWaitsForItsNextStart(t *testing.T)    { onSimulator(t, runWaitingOverride) }
func TestLabOverrideOfARunningVMWaitsForItsNextStart(t *testing.T) { onLab(t, runWaitingOverride) }

// The override also survives a server restart, and the template is restored afterwards.
func runWaitingOverride(t *testing.T, s *Space) {
	for name, restartVM := range map[string]func(*testing.T, *testVM){
		"restarted-twice": func(t *testing.T, b *testVM) {
			b.reset(t, "ForceRestart")
			b.reset(t, "ForceRestart")
		},
		"reverted-by-another-tool": func(t *testing.T, b *testVM) {
			uid := s.vmiUID(b.name)
			b.revertTemplate(t)
			b.waitRestartRequired(t, false) // the product has seen it
			require.Equal(t, uid, s.vmiUID(b.name))
			b.reset(t, "ForceRestart")
			b.waitBootHistory(t, "new:none new:iso")
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := s.serveTestVM(t, name, vmSpec{strategy: runAlways, annotations: map[string]string{guest.KeyContentOf + "iso": "live"}})
			uid := s.waitRunning(t, name).UID
			b.waitBootHistory(t, "new:none")
			b.setOverride(t, "Once", "Cd")
			b.waitRestartRequired(t, true)
			b.Stop()
			b.Product = s.Serve(t)
			b.waitCapabilities(t)
			require.Contains(t, b.overrideState(t), "Once Cd")
			require.Equal(t, uid, simcluster.VMIUID(t, b.virt, b.namespace, b.name))
			require.Equal(t, "OK", b.system(t)["Status"].(map[string]any)["Health"])
			want := "root:2 iso:1 default:0"
			if s.hasRebootPolicy(t, name) {
				want += " Terminate"
			}
			require.Equal(t, want, b.bootOrders(t))
			restartVM(t, b)
			harness.Eventually(t, func() bool { return strings.HasPrefix(b.overrideState(t), "Disabled None") }, "the override is consumed")
			b.waitTemplateRestored(t)
		})
	}
}

// A user's pending template change neither restarts the VM nor blocks requests.
func TestRestartRequiredIsHealthy(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{strategy: virtv1.RunStrategyAlways})
	b.WaitPower(t, Admin, b.id(), "On")
	uid := simcluster.VMIUID(t, b.virt, b.namespace, b.name)
	vms := b.virt.KubevirtV1().VirtualMachines(b.namespace)
	_, err := vms.Patch(t.Context(), b.name, types.MergePatchType, []byte(`{"spec":{"template":{"spec":{"hostname":"another"}}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	b.waitRestartRequired(t, true)
	status := func() any { return b.system(t)["Status"].(map[string]any)["Health"] }
	require.Equal(t, "OK", status())
	b.insertImage(t, "live")
	b.setOverride(t, "Once", "Cd")
	require.Equal(t, "OK", status())
	require.Equal(t, uid, simcluster.VMIUID(t, b.virt, b.namespace, b.name))
	b.reset(t, "ForceRestart")
	harness.Eventually(t, func() bool { return strings.HasSuffix(b.bootHistory(t), "new:kubevirt-redfish-cd") }, "it boots from the medium")
	require.Equal(t, "OK", status())
	require.Equal(t, "another", b.vm(t).Spec.Template.Spec.Hostname)
}

// The server does not fight a tool that reverts the template. It reapplies the override on the next start.
func TestOverrideSurvivesARevertedTemplate(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{})
	b.setOverride(t, "Once", "Cd")
	b.revertTemplate(t)
	b.Quiet(t)
	require.Equal(t, "root:1 iso:0 default:0", b.bootOrders(t), "the server must not reapply the override yet")
	require.Contains(t, b.overrideState(t), "Once Cd")
	b.reset(t, "On")
	b.finishInstall(t, "reboot")
	b.waitBootHistory(t, "new:iso new:root")
	b.waitTemplateRestored(t)
}

func TestRecreatedVMHasNoOverride(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{})
	b.setOverride(t, "Once", "Cd")
	vm := b.vm(t)
	vms := b.virt.KubevirtV1().VirtualMachines(b.namespace)
	require.NoError(t, vms.Delete(t.Context(), b.name, metav1.DeleteOptions{}))
	harness.Eventually(t, func() bool {
		return b.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+b.id(), nil).Status == http.StatusNotFound
	}, "the system is gone")
	require.Equal(t, http.StatusNotFound, b.patchBoot(t, "Enabled", "Once").Status)
	vm.ObjectMeta = metav1.ObjectMeta{Name: b.name}
	vm.Spec.Template, vm.Status = b.original.DeepCopy(), virtv1.VirtualMachineStatus{}
	_, err := vms.Create(t.Context(), vm, metav1.CreateOptions{})
	require.NoError(t, err)
	harness.Eventually(t, func() bool {
		return b.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+b.id(), nil).Status == http.StatusOK
	}, "the new system appears")
	require.Contains(t, b.overrideState(t), "Disabled None")
}

func TestOverridesRetryOnConcurrentEdits(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{})
	_, stop := b.startEditing(t, 5*time.Millisecond)
	for range 15 {
		b.setOverride(t, "Once", "Cd")
		b.setOverride(t, "Continuous", "Pxe")
		b.setOverride(t, "Disabled", "None")
	}
	require.Positive(t, stop())
	require.Equal(t, "root:1 iso:0 default:0", b.bootOrders(t))
}

// The CD precedes the user's boot order for one boot. Then that order is restored.
func TestInsertedMediumBootsFirstOnce(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{mutate: func(vm *virtv1.VirtualMachine) {
		second := uint(2)
		vm.Spec.Template.Spec.Domain.Devices.Interfaces[0].BootOrder = &second
	}})
	b.insertImage(t, waitingInstaller)
	require.Equal(t, "root:1 iso:0 kubevirt-redfish-cd:3 default:2", b.bootOrders(t), "the user's numbers stay")
	b.setOverride(t, "Once", "Cd")
	require.Equal(t, "root:2 iso:0 kubevirt-redfish-cd:1 default:3 Terminate", b.bootOrders(t))
	b.reset(t, "On")
	b.finishInstall(t, "reboot")
	b.waitBootHistory(t, "new:kubevirt-redfish-cd new:root")
	harness.Eventually(t, func() bool {
		return b.bootOrders(t) == "root:1 iso:0 kubevirt-redfish-cd:0 default:2"
	}, "the user's order is back: "+b.bootOrders(t))
	b.eject(t, b.id())
	require.Equal(t, "root:1 iso:0 kubevirt-redfish-cd:0 default:2", b.bootOrders(t), "the empty tray stays while the VM runs")
	b.reset(t, "ForceOff")
	harness.Eventually(t, func() bool { return b.bootOrders(t) == "root:1 iso:0 default:2" }, "the empty tray leaves")
}

// This holds even if no device had a boot order.
func TestInsertedMediumDoesNotPrecedeTheDisk(t *testing.T) {
	t.Parallel()
	bare := func(vm *virtv1.VirtualMachine) { vm.Spec.Template.Spec.Domain.Devices.Disks[0].BootOrder = nil }
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{mutate: bare})
	b.insertImage(t, waitingInstaller)
	require.Equal(t, "root:1 iso:0 kubevirt-redfish-cd:2 default:0", b.bootOrders(t))
	b.reset(t, "On")
	b.finishInstall(t, "reboot")
	b.waitBootHistory(t, "new:kubevirt-redfish-cd same:root") // the disk was blank
	for _, want := range []string{"new:kubevirt-redfish-cd same:root new:root", "new:kubevirt-redfish-cd same:root new:root new:root"} {
		b.WaitPower(t, Admin, b.id(), "On")
		b.reset(t, "ForceRestart")
		b.waitBootHistory(t, want)
	}
}

// KubeVirt starts no next VMI with these run strategies, so the service does.
func TestServerRestartsVMsThatKubeVirtDoesNot(t *testing.T) {
	t.Parallel()
	for _, strategy := range []virtv1.VirtualMachineRunStrategy{virtv1.RunStrategyManual, virtv1.RunStrategyRerunOnFailure} {
		t.Run(string(strategy), func(t *testing.T) {
			b, _ := serveTestVM(t, sim.Options{}, vmSpec{strategy: strategy})
			if strategy == virtv1.RunStrategyRerunOnFailure {
				b.WaitPower(t, Admin, b.id(), "On")
				b.reset(t, "ForceOff")
			}
			b.WaitPower(t, Admin, b.id(), "Off")
			b.setOverride(t, "Once", "Cd")
			require.Equal(t, "root:2 iso:1 default:0 Terminate", b.bootOrders(t))
			b.reset(t, "On")
			b.finishInstall(t, "reboot")
			harness.Eventually(t, func() bool { return strings.HasSuffix(b.bootHistory(t), "new:iso new:root") }, "it boots the CD, then the disk")
			b.waitTemplateRestored(t)
			require.Equal(t, strategy, *b.vm(t).Spec.RunStrategy)
		})
	}
}
