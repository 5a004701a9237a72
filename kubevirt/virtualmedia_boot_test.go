package kubevirt

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

const (
	withPersistentEFI = `{"spec":{"template":{"spec":{"domain":{"firmware":{"bootloader":{"efi":{"persistent":true}}}}}}}}`
	withOtherDisk     = `[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"root","persistentVolumeClaim":{"claimName":"node-1-root"}}},
		{"op":"remove","path":"/spec/dataVolumeTemplates"}]`
	notInBootOrder = "is not in the boot order"
)

func insertLiveISO(t *testing.T, release string, patches ...string) *bootFixture {
	t.Helper()
	f := prepareLiveISO(t, release, patches...)
	f.insert(t, "node-0", f.images.URL+"/live.iso")
	f.waitForNode0(t, hasCDState(model.MediaReady))
	return f
}

// bootInsertedISO starts node-0 with an override for the CD, and waits until the server has read the boot in the log, if it can.
func (f *bootFixture) bootInsertedISO(t *testing.T, enabled redfish.BootOverrideEnabled) *model.Machine {
	t.Helper()
	f.configure(t, modeltest.BootOverride(enabled, redfish.BootCd))
	f.powerOn(t)
	f.waitForBoots(t, "cd")
	return f.waitForLoggedISO(t)
}

func (f *bootFixture) waitForLoggedISO(t *testing.T) *model.Machine {
	t.Helper()
	return f.waitForNode0(t, func(m *model.Machine) bool {
		isRecorded := !m.ShouldFollowLog() || m.InstallerBoot().HasStartedInstaller()
		return isSettledOn(m) && !m.IsOverrideConsumed() && isRecorded
	})
}

func TestInsertedISOIsNotTriedBehindADiskThatMayHoldData(t *testing.T) {
	t.Parallel()
	for name, release := range kubeVirtReleases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := insertLiveISO(t, release)
			require.True(t, slices.ContainsFunc(f.node0(t).Describe().KubeVirt.Report.Risks, func(r risk.Risk) bool {
				return slices.Contains(r.Actions, risk.Start) && strings.Contains(r.Message, notInBootOrder)
			}), "the commands and the web UI warn before a start")
			require.False(t, triesVirtualCD(&f.powerOn(t).VMI.Hardware))
			require.Contains(t, f.conditions(t), notInBootOrder)
			require.Contains(t, fmt.Sprint(f.virtualMedia(t, "node-0", redfish.MediaCd).Status.Conditions), notInBootOrder)
			require.Equal(t, []redfish.BootDevice{model.VirtualCD}, f.node0(t).Describe().Boot.Disabled)

			f.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
			require.NotContains(t, f.conditions(t), notInBootOrder)
		})
	}
}

func (b *Backend) patchVMJSON(t *testing.T, name, patch string) {
	t.Helper()
	_, err := b.client.Virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), name, types.JSONPatchType, []byte(patch), metav1.PatchOptions{})
	require.NoError(t, err)
}

// insertIntoBlankVM creates the VM "new", which has never started.
func insertIntoBlankVM(t *testing.T, vm string) *bootFixture {
	t.Helper()
	f := startBootFixture(t, sim.Options{})
	f.createObject(t, kubeapi.VMPath("cp1"), vm)
	f.waitFor(t, "new", isStopped)
	f.insert(t, "new", f.images.URL+"/a.iso")
	f.waitFor(t, "new", hasCDState(model.MediaReady))
	return f
}

func (b *Backend) startGuestOf(t *testing.T, name string) *model.Machine {
	t.Helper()
	b.resetVM(t, name, redfish.ResetOn)
	return b.waitFor(t, name, isSettledOn)
}

func TestInsertedISOIsTriedBehindABlankDiskUntilItsInstallationEnds(t *testing.T) {
	t.Parallel()
	f := insertIntoBlankVM(t, blankVM)
	require.True(t, triesVirtualCD(&f.startGuestOf(t, "new").VMI.Hardware))
	f.resetVM(t, "new", redfish.ResetForceOff)
	f.waitFor(t, "new", isStopped)
	require.True(t, triesVirtualCD(&f.startGuestOf(t, "new").VMI.Hardware), "a power cut ends nothing")
}

func TestInsertedISOIsNotTriedBehindASeparatelyCreatedPVC(t *testing.T) {
	t.Parallel()
	f := insertIntoBlankVM(t, strings.Replace(blankVM, `{"name":"root","dataVolume":{"name":"new-root"}}`,
		`{"name":"root","dataVolume":{"name":"new-root"}},{"name":"data","persistentVolumeClaim":{"claimName":"node-1-root"}}`, 1))
	require.False(t, triesVirtualCD(&f.startGuestOf(t, "new").VMI.Hardware))
}

func TestInsertedISOLeavesTheBootOrderWhenABlankDiskIsExchanged(t *testing.T) {
	t.Parallel()
	f := insertIntoBlankVM(t, blankVM)
	f.patchVMJSON(t, "new", withOtherDisk)
	f.waitFor(t, "new", hasCDLeftBootOrder)
	require.False(t, triesVirtualCD(&f.startGuestOf(t, "new").VMI.Hardware))
}

func TestInsertedISOLeavesTheBootOrderWhenAGuestHasRunWithoutIt(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.createObject(t, kubeapi.VMPath("cp1"), blankVM)
	f.waitFor(t, "new", isStopped)
	release := f.images.blockDownload("/slow.iso")
	f.insert(t, "new", f.images.URL+"/slow.iso")
	f.patchVMJSON(t, "new", `[{"op":"replace","path":"/spec/runStrategy","value":"Always"}]`)
	f.waitFor(t, "new", hasRun)
	release()
	require.True(t, hasCDLeftBootOrder(f.waitFor(t, "new", hasCDState(model.MediaReady))))
}

func TestUnfinishedInstallationEndsWhenTheVMGetsAnotherDisk(t *testing.T) {
	t.Parallel()
	f := insertLiveISO(t, "1.9", withPersistentEFI)
	f.bootInsertedISO(t, redfish.BootOnce)
	f.patchVMJSON(t, "node-0", withOtherDisk)
	f.waitForNode0(t, hasCDLeftBootOrder)
}

func TestInsertedISOLeavesTheBootOrderWhenTheDiskHasBooted(t *testing.T) {
	t.Parallel()
	for name, release := range kubeVirtReleases {
		for firmware, patch := range map[string]string{"UEFI": withPersistentEFI, "BIOS": toBIOS} {
			t.Run(name+", "+firmware, func(t *testing.T) {
				t.Parallel()
				f := insertLiveISO(t, release, patch)
				f.bootInsertedISO(t, redfish.BootOnce)
				f.setDiskContent(t, "os")
				f.triggerGuestAction(t, "reboot")
				f.waitForNode0(t, hasCDLeftBootOrder)
				f.setDiskContent(t, "labelled")
				require.False(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware))
				require.NotContains(t, f.conditions(t), notInBootOrder)
				require.Contains(t, fmt.Sprint(f.virtualMedia(t, "node-0", redfish.MediaCd).Status.Conditions), "has ended")
			})
		}
	}
}

// Nothing would show that the disk has booted, or it may never boot.
func TestInsertedISOLeavesTheBootOrderWithItsOwnRebootWithoutALogOrBootEntries(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		release string
		patches []string
	}{
		"no log":                                {"1.9", []string{withPersistentEFI, withoutConsoleLog}},
		"no boot entries":                       {"1.9", nil},
		"no boot entries, without rebootPolicy": {"1.7", nil},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := insertLiveISO(t, tc.release, tc.patches...)
			f.finishInstallation(t, f.bootInsertedISO(t, redfish.BootOnce))
			require.False(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware))
		})
	}
}

func TestWorkerReturnsToItsDiscoveryISO(t *testing.T) {
	t.Parallel()
	for name, release := range kubeVirtReleases {
		for cause, interrupt := range map[string]func(*Backend, *testing.T){
			"eviction":  (*Backend).evict,
			"crash":     func(b *Backend, t *testing.T) { b.triggerGuestAction(t, "crash") },
			"reboot":    func(b *Backend, t *testing.T) { b.triggerGuestAction(t, "reboot") },
			"power-off": func(b *Backend, t *testing.T) { b.triggerGuestAction(t, "shutdown") },
		} {
			t.Run(name+", "+cause, func(t *testing.T) {
				t.Parallel()
				f := insertLiveISO(t, release, withPersistentEFI)
				first := f.bootInsertedISO(t, redfish.BootOnce)
				interrupt(f.Backend, t)
				f.waitForNextGuest(t, first.VMI.UID)
				second := f.waitForLoggedISO(t)

				f.triggerGuestAction(t, "reboot") // within its VMI, which has the ISO behind the disk
				repeated := f.waitForNode0(t, func(m *model.Machine) bool { return m.InstallerBoot().Rebooted })
				require.Equal(t, second.VMI.UID, repeated.VMI.UID)
				require.True(t, isSettledOn(repeated))
				require.True(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware))
			})
		}
	}
}

func TestInstallationThatBeganUnderContinuousOutlastsTheOverride(t *testing.T) {
	t.Parallel()
	f := insertLiveISO(t, "1.9", withPersistentEFI)
	f.bootInsertedISO(t, redfish.BootContinuous)
	f.configure(t, modeltest.BootOverride(redfish.BootDisabled, redfish.BootNone))
	require.True(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware))

	f.setDiskContent(t, "os")
	f.evict(t)
	f.waitForNode0(t, hasCDLeftBootOrder)
}

// asInsertedByARelease removes what 0.6.0 does not store about an image from InsertMedia.
func (f *bootFixture) asInsertedByARelease(t *testing.T) {
	t.Helper()
	var medium map[string]any
	require.NoError(t, json.Unmarshal([]byte(f.liveVM(t).Annotations[markers.MediaCd]), &medium))
	for _, field := range []string{"once", "installing", "unused", "insertMedia", "claims"} {
		delete(medium, field)
	}
	value, err := json.Marshal(medium)
	require.NoError(t, err)
	f.patchVM(t, fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, markers.MediaCd, value))
}

func TestISOThatAReleaseInsertedStaysInTheBootOrderUntilTheDiskHasBooted(t *testing.T) {
	t.Parallel()
	f := insertLiveISO(t, "1.9")
	first := f.bootInsertedISO(t, redfish.BootOnce)
	f.asInsertedByARelease(t)
	f.triggerGuestAction(t, "reboot")
	f.waitForNextGuest(t, first.VMI.UID)
	require.True(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware))

	f.setDiskContent(t, "os")
	f.evict(t)
	f.waitForNode0(t, hasCDLeftBootOrder)
	require.False(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware))
}

func TestISOThatAReleaseInsertedDoesNotReturnToTheBootOrder(t *testing.T) {
	t.Parallel()
	f := insertLiveISO(t, "1.9")
	f.asInsertedByARelease(t)
	require.False(t, triesVirtualCD(&f.powerOn(t).VMI.Hardware))
}

func TestISOOfTheLegacyImplementationLeavesTheBootOrderWhenTheDiskHasBooted(t *testing.T) {
	t.Parallel()
	const pvc = "node-1-bootiso-1700000000-123456"
	f := newLegacyFixture(t)
	f.b.createObject(t, "/api/v1/namespaces/cp1/persistentvolumeclaims", `{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"`+pvc+`"},
		"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}`)
	f.patchAndReconcile(t, fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}},"spec":{"template":{"spec":{
		"domain":{"devices":{"disks":[{"name":"root","bootOrder":1,"disk":{}},{"name":"cdrom0","bootOrder":2,"cdrom":{"bus":"sata"}}]}},
		"volumes":[{"name":"root","dataVolume":{"name":"node-1-root"}},{"name":"cdrom0","persistentVolumeClaim":{"claimName":%q}}]}}}}`,
		markers.LegacyImage, modeltest.ImageURL, pvc))
	legacyCD := redfish.BootDevice{ID: markers.LegacyDisk, Source: redfish.BootCd}
	require.Contains(t, f.b.startGuestOf(t, "node-1").VMI.Hardware.BootSequence(), legacyCD)
	f.b.waitFor(t, "node-1", func(m *model.Machine) bool { return !slices.Contains(m.VM.Template.BootSequence(), legacyCD) })

	require.NoError(t, f.b.systemNamed(t, "node-1").Configure(t.Context(), modeltest.BootOverride(redfish.BootOnce, redfish.BootCd)))
	f.b.waitFor(t, "node-1", func(m *model.Machine) bool { return m.VM.Template.BootSequence()[0] == legacyCD })
}

func TestEnabledISOStaysInTheBootOrderUntilItIsEjected(t *testing.T) {
	t.Parallel()
	f := insertLiveISO(t, "1.9")
	f.eject(t, "node-0")
	f.configure(t, redfish.Change{EnableDevice: &model.VirtualCD}) // an empty drive passes that on
	f.insert(t, "node-0", f.images.URL+"/live.iso")
	f.waitForNode0(t, hasCDState(model.MediaReady))
	installer := f.bootInsertedISO(t, redfish.BootOnce)
	f.triggerGuestAction(t, "reboot")
	f.waitForNextGuest(t, installer.VMI.UID)
	require.True(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware))

	f.eject(t, "node-0")
	f.insert(t, "node-0", f.images.URL+"/live.iso")
	f.waitForNode0(t, hasCDState(model.MediaReady))
	require.False(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware))
}

func hasInsertionRisk(s *redfish.System) bool {
	return slices.ContainsFunc(s.KubeVirt.Report.Risks, func(r risk.Risk) bool {
		return r.ID == risk.DataOverwritten && slices.Contains(r.Actions, risk.Insert)
	})
}

func TestEmptyTrayKeepsItsBootOrderWhileTheVMRunsAndAnInsertionHasTheRisk(t *testing.T) {
	t.Parallel()
	f := insertLiveISO(t, "1.9", withPersistentEFI)
	f.bootInsertedISO(t, redfish.BootOnce)
	f.restartGuest(t) // the drive is now behind the disk
	f.eject(t, "node-0")
	f.configure(t, modeltest.BootOverride(redfish.BootDisabled, redfish.BootNone))
	require.False(t, hasCDLeftBootOrder(f.waitForNode0(t, hasCDState(model.MediaEmpty))))
	require.True(t, hasInsertionRisk(f.node0(t).Describe()))

	require.False(t, triesVirtualCD(&f.restartGuest(t).VMI.Hardware))
	require.False(t, hasInsertionRisk(f.node0(t).Describe()))
}

func TestEmptyTrayLeavesTheBootOrderWhenTheVMIsOff(t *testing.T) {
	t.Parallel()
	f := insertLiveISO(t, "1.9", withPersistentEFI)
	f.bootInsertedISO(t, redfish.BootOnce)
	f.eject(t, "node-0")
	f.reset(t, redfish.ResetForceOff)
	f.waitForNode0(t, hasCDLeftBootOrder)
}

func TestVMWithoutStorageKeepsBootingAnInsertedISOUntilItGetsADisk(t *testing.T) {
	t.Parallel()
	f := insertLiveISO(t, "1.9", `{"spec":{"dataVolumeTemplates":null,"template":{"spec":{"volumes":null,"domain":{"devices":{"disks":null}}}}}}`)
	first := f.powerOn(t)
	f.triggerGuestAction(t, "shutdown")
	require.True(t, triesVirtualCD(&f.waitForNextGuest(t, first.VMI.UID).VMI.Hardware))

	f.patchVMJSON(t, "node-0", `[{"op":"add","path":"/spec/template/spec/volumes/-","value":{"name":"data","persistentVolumeClaim":{"claimName":"node-1-root"}}}]`)
	f.waitForNode0(t, hasCDLeftBootOrder)
}

// hideFailedSearch makes the log look like that of a real OVMF, which prints nothing if its search of all drives finds a loader.
var hideFailedSearch = hideLogLines(func(line string) bool { return strings.Contains(line, "No bootable") })

func TestISOThatOVMFFindsWithoutABootOrderIsCutOffAndEjected(t *testing.T) {
	t.Parallel()
	for name, release := range kubeVirtReleases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := startBootFixture(t, sim.Options{KubeVirt: release}, hideFailedSearch)
			f.setDiskContent(t, "labelled")
			first := f.powerOn(t)
			require.False(t, triesVirtualCD(&first.VMI.Hardware))

			next := f.waitForNextGuest(t, first.VMI.UID)
			require.Empty(t, next.VMI.GuestPVC(redfish.MediaCd))
			require.False(t, next.Medium(redfish.MediaCd).IsInserted())
			require.False(t, next.ShouldFollowLog())
		})
	}
}

func TestISOThatOVMFFindsDuringASnapshotIsCutOffUntilItCanBeEjected(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{}, hideFailedSearch)
	f.setDiskContent(t, "labelled")
	first := f.powerOn(t)
	f.cluster.setInProgress(t, "node-0", "snapshot", true)
	require.True(t, f.waitForNextGuest(t, first.VMI.UID).Medium(redfish.MediaCd).IsInserted())

	f.cluster.setInProgress(t, "node-0", "snapshot", false)
	f.waitForNode0(t, func(m *model.Machine) bool { return !m.Medium(redfish.MediaCd).IsInserted() })
}
