package kubevirt

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

var kubeVirtReleases = map[string]string{"with rebootPolicy": "1.9", "without rebootPolicy": "1.7"}

const withoutConsoleLog = `{"spec":{"template":{"spec":{"domain":{"devices":{"logSerialConsole":false}}}}}}`

// prepareLiveISO serves /live.iso, an image that waits for the test. node-0 is off, and its disk does not boot.
func prepareLiveISO(t *testing.T, release string, patches ...string) *bootFixture {
	t.Helper()
	f := startBootFixture(t, sim.Options{KubeVirt: release})
	f.configure(t, modeltest.BootOverride(redfish.BootDisabled, redfish.BootNone))
	f.eject(t, "node-0")
	f.patchVM(t, `{"spec":{"template":{"spec":{"networks":null,"domain":{"devices":{"interfaces":null}}}}}}`)
	for _, patch := range patches {
		f.patchVM(t, patch)
	}
	f.setDiskContent(t, "blank")
	f.images.serveBytes("/live.iso", iso.Image("GUEST-CONTENT live"))
	return f
}

// startInstallation boots that image with BootImage.
func startInstallation(t *testing.T, release string, patches ...string) (*bootFixture, *model.Machine) {
	t.Helper()
	f := prepareLiveISO(t, release, patches...)
	f.requireOutcome(t, f.boot(t, "/live.iso", redfish.ResetOn), redfish.TaskCompleted, "")
	f.waitForBoots(t, "cd")
	return f, f.waitForNode0(t, isSettledOn)
}

// setDiskContent applies to the next VMI.
func (b *Backend) setDiskContent(t *testing.T, content string) {
	t.Helper()
	b.patchVM(t, fmt.Sprintf(`{"spec":{"template":{"metadata":{"annotations":{%q:%q}}}}}`, guest.KeyContentOf+"root", content))
}

// evict deletes the launcher pod of node-0, as an eviction does.
func (b *Backend) evict(t *testing.T) {
	t.Helper()
	pods := b.kubeClient(t).CoreV1().Pods("cp1")
	list, err := pods.List(t.Context(), metav1.ListOptions{LabelSelector: "kubevirt.io/created-by=" + b.store.Get(modeltest.Node0).VMI.UID})
	require.NoError(t, err)
	require.Len(t, list.Items, 1)
	require.NoError(t, pods.Delete(t.Context(), list.Items[0].Name, metav1.DeleteOptions{}))
}

func (b *Backend) restartGuest(t *testing.T) *model.Machine {
	t.Helper()
	previous := b.waitForNode0(t, isSettledOn)
	b.reset(t, redfish.ResetForceRestart)
	return b.waitForNextGuest(t, previous.VMI.UID)
}

func triesVirtualCD(h *model.Hardware) bool {
	return slices.Contains(h.BootSequence(), model.VirtualCD)
}

func hasCDLeftBootOrder(m *model.Machine) bool { return !triesVirtualCD(&m.VM.Template) }

// finishInstallation reboots the guest. The disk still does not boot, as after the loss of its EFI boot entry.
func (f *bootFixture) finishInstallation(t *testing.T, installer *model.Machine) {
	t.Helper()
	f.triggerGuestAction(t, "reboot")
	f.waitForNextGuest(t, installer.VMI.UID)
	f.waitForNode0(t, hasCDLeftBootOrder)
	if installer.ShouldFollowLog() { // KubeVirt may have been quicker than the server, which then replaces that VMI
		f.waitForNode0(t, func(m *model.Machine) bool { return isSettledOn(m) && !triesVirtualCD(&m.VMI.Hardware) })
	}
}

func TestImageLeavesTheBootOrderWhenItsInstallerReboots(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ release, patch string }{
		"rebootPolicy alone": {"1.9", withoutConsoleLog},
		"Manual":             {"1.9", `{"spec":{"runStrategy":"Manual"}}`},
		"the log alone":      {"1.7", `{}`},
		"disk first":         {"1.7", `{"metadata":{"annotations":{"` + markers.BootDiskFirst + `":"true"}}}`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, installer := startInstallation(t, tc.release, tc.patch)
			require.False(t, f.node0(t).Describe().KubeVirt.Report.InstallationEnded)
			f.finishInstallation(t, installer)
			require.False(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware))
			require.True(t, f.node0(t).Describe().KubeVirt.Report.InstallationEnded)
			require.Equal(t, []string{"disk root"}, f.node0(t).Describe().KubeVirt.Report.NextBoot)
			require.True(t, f.virtualMedia(t, "node-0", redfish.MediaCd).Inserted)
		})
	}
}

func TestInterruptedInstallationBootsItsImageAgain(t *testing.T) {
	t.Parallel()
	for name, release := range kubeVirtReleases {
		for cause, interrupt := range map[string]func(*Backend, *testing.T){
			"eviction":         (*Backend).evict,
			"crash":            func(b *Backend, t *testing.T) { b.triggerGuestAction(t, "crash") },
			"power cut":        func(b *Backend, t *testing.T) { b.reset(t, redfish.ResetForceRestart) },
			"graceful restart": func(b *Backend, t *testing.T) { b.reset(t, redfish.ResetGracefulRestart) },
		} {
			t.Run(name+", "+cause, func(t *testing.T) {
				t.Parallel()
				f, installer := startInstallation(t, release)
				interrupt(f.Backend, t)
				f.waitForNextGuest(t, installer.VMI.UID)
				f.waitForBoots(t, "cd cd")
				// The first successor may have been created before the server had reacted.
				require.Equal(t, record.InstallationRunning, f.restartGuest(t).Installation().Phase)
				f.waitForBoots(t, "cd cd cd")
			})
		}
	}
}

func TestImageLeavesTheBootOrderWhenALaterVMIBootsTheDisk(t *testing.T) {
	t.Parallel()
	for firmware, patch := range map[string]string{"UEFI": `{}`, "BIOS": toBIOS} {
		t.Run(firmware, func(t *testing.T) {
			t.Parallel()
			f, _ := startInstallation(t, "1.9", patch)
			f.setDiskContent(t, "os")
			f.evict(t)
			require.False(t, f.waitForNode0(t, hasCDLeftBootOrder).VM.Template.BIOSSerial)
		})
	}
}

// A VMI keeps its boot order for life.
func TestGuestThatFallsThroughToASpentImageIsRestarted(t *testing.T) {
	t.Parallel()
	for name, release := range kubeVirtReleases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			patch := `{}`
			if release == "1.9" { // with UEFI, the guest would lose the hotplugged disc
				patch = toBIOS
			}
			f, _ := startInstallation(t, release, patch)
			f.setDiskContent(t, "os")
			f.evict(t)
			installed := f.waitForNode0(t, hasCDLeftBootOrder)
			require.True(t, triesVirtualCD(&installed.VMI.Hardware))

			broken := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"blank",%q:"reboot"}}}`, guest.KeyContentOf+"root", guest.KeyDo)
			_, err := f.client.Virt.KubevirtV1().VirtualMachineInstances("cp1").Patch(t.Context(), "node-0", types.MergePatchType, broken, metav1.PatchOptions{})
			require.NoError(t, err)
			next := f.waitForNextGuest(t, installed.VMI.UID)
			require.False(t, triesVirtualCD(&next.VMI.Hardware))
		})
	}
}

func TestRefusalOfAnEjectNamesThePendingBoot(t *testing.T) {
	t.Parallel()
	f, _ := startInstallation(t, "1.9")
	defer f.images.blockDownload("/slow.iso")()
	f.boot(t, "/slow.iso", redfish.ResetForceRestart)
	require.Contains(t, fmt.Sprint(f.node0(t).Describe().KubeVirt.Report.Risks), "A boot from an ISO is pending")
}

func TestEndOfAnInstallationIsNotReportedDuringTheNextBoot(t *testing.T) {
	t.Parallel()
	f, installer := startInstallation(t, "1.9")
	f.finishInstallation(t, installer)
	require.True(t, f.node0(t).Describe().KubeVirt.Report.InstallationEnded)
	defer f.images.blockDownload("/slow.iso")()
	f.boot(t, "/slow.iso", redfish.ResetForceRestart)
	require.False(t, f.node0(t).Describe().KubeVirt.Report.InstallationEnded)
}

func TestSpentImageBootsWhenItIsSelected(t *testing.T) {
	t.Parallel()
	bootNext := modeltest.BootOverride(redfish.BootOnce, redfish.BootNext)
	bootNext.Next = &model.VirtualCD
	for name, change := range map[string]redfish.Change{
		"Once":       modeltest.BootOverride(redfish.BootOnce, redfish.BootCd),
		"Continuous": modeltest.BootOverride(redfish.BootContinuous, redfish.BootCd),
		"BootNext":   bootNext,
		"BootOrder":  {Order: []string{markers.CdDisk, "root"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, installer := startInstallation(t, "1.9")
			f.finishInstallation(t, installer)
			f.configure(t, change)
			require.Equal(t, model.VirtualCD, f.restartGuest(t).VMI.Hardware.BootSequence()[0])
			require.True(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware), "a power cut ends nothing")
		})
	}
}

func TestSpentImageIsADisabledBootOptionUntilAClientEnablesIt(t *testing.T) {
	t.Parallel()
	f, installer := startInstallation(t, "1.9")
	f.finishInstallation(t, installer)
	f.configure(t, redfish.Change{Order: []string{"root", markers.CdDisk}}) // a client writes back what it has read
	require.Equal(t, []redfish.BootDevice{model.VirtualCD}, f.node0(t).Describe().Boot.Disabled)

	f.configure(t, redfish.Change{EnableDevice: &model.VirtualCD})
	require.Empty(t, f.node0(t).Describe().Boot.Disabled)
	require.True(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware))
}

func TestVMWithoutADiskKeepsBootingItsImage(t *testing.T) {
	t.Parallel()
	f, installer := startInstallation(t, "1.9", `{"spec":{"dataVolumeTemplates":null,"template":{"spec":{"volumes":null,"domain":{"devices":{"disks":null}}}}}}`)
	f.triggerGuestAction(t, "reboot")
	f.waitForNextGuest(t, installer.VMI.UID)
	require.True(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware))
}

func TestSpentImageStaysOutOfARestoredOrCopiedSpec(t *testing.T) {
	t.Parallel()
	f, installer := startInstallation(t, "1.9")
	disks, err := json.Marshal(f.liveVM(t).Spec.Template.Spec.Domain.Devices.Disks)
	require.NoError(t, err)
	f.finishInstallation(t, installer)

	f.patchVM(t, `{"spec":{"template":{"spec":{"domain":{"devices":{"disks":`+string(disks)+`}}}}}}`)
	restored := f.liveVM(t).Generation
	f.waitForNode0(t, func(m *model.Machine) bool { return m.VM.Generation >= restored && hasCDLeftBootOrder(m) })

	f.patchVM(t, `{"metadata":{"annotations":{"`+markers.MediaCd+`":null}}}`)
	require.False(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware))
}

func TestEjectCancelsAPendingBootAndKeepsTheGuest(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	running := f.powerOn(t)
	defer f.images.blockDownload("/slow.iso")()
	for _, drive := range []string{"loaded", "empty"} {
		task := f.boot(t, "/slow.iso", redfish.ResetForceRestart)
		require.NoError(t, f.node0(t).EjectMedia(t.Context(), redfish.MediaUSB, nil))
		require.Equal(t, "the virtual CD", f.node0(t).Describe().KubeVirt.Report.NextBoot[0], drive)

		f.eject(t, "node-0")
		require.Equal(t, redfish.TaskCancelled, f.taskState(t, task), drive)
		require.NotContains(t, f.node0(t).Describe().KubeVirt.Report.NextBoot, "the virtual CD", drive)
	}
	require.Equal(t, running.VMI.UID, f.waitForNode0(t, isSettledOn).VMI.UID)
}

func TestEjectReturnsWhenAStartingBootHasBeenUndone(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.preventScheduling(t)
	task := f.boot(t, "/a.iso", redfish.ResetOn)
	f.waitForNode0(t, awaitsImageGuest)
	f.eject(t, "node-0")
	require.Equal(t, redfish.TaskCancelled, f.taskState(t, task))
	require.False(t, f.waitForNode0(t, isStopped).Medium(redfish.MediaCd).IsInserted())
}
