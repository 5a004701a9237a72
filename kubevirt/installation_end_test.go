package kubevirt

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func hasCDVolume(h *model.Hardware) bool {
	drive := h.Drive(redfish.MediaCd)
	return drive != nil && drive.PVC != ""
}

func hasCDLostItsVolume(m *model.Machine) bool { return !hasCDVolume(&m.VM.Template) }

// patchUnseen is patchVM while no replica runs.
func (f *bootFixture) patchUnseen(t *testing.T, patch string) {
	t.Helper()
	_, err := f.cluster.vmClient("cp1").Patch(t.Context(), "node-0", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	require.NoError(t, err)
}

// waitForNextBoot returns the device that a guest boots after the earlier boots.
func (b *Backend) waitForNextBoot(t *testing.T, earlier string) string {
	t.Helper()
	poll.Until(t, func() bool { return b.boots(t) != earlier }, poll.Timeout, 5*time.Millisecond)
	return strings.Fields(strings.TrimPrefix(b.boots(t), earlier))[0]
}

func TestFinishedInstallerDoesNotStartWhileNoReplicaRuns(t *testing.T) {
	t.Parallel()
	for policy, release := range kubeVirtReleases {
		for log, patch := range map[string]string{"with the log": `{}`, "without the log": withoutConsoleLog} {
			t.Run(policy+", "+log, func(t *testing.T) {
				t.Parallel()
				f, _ := startInstallation(t, release, patch)
				f.triggerGuestAction(t, "shutdown")
				f.waitForNode0(t, hasCDLeftBootOrder)
				f.reset(t, redfish.ResetForceOff)
				f.waitForNode0(t, func(m *model.Machine) bool { return isStopped(m) && hasCDLostItsVolume(m) })
				cd := f.virtualMedia(t, "node-0", redfish.MediaCd)
				require.True(t, cd.Inserted)
				require.Equal(t, redfish.HealthOK, cd.Status.Health)
				require.Contains(t, fmt.Sprint(cd.Status.Conditions), "does not get the disc")
				require.True(t, f.node0(t).Describe().KubeVirt.Report.InstallationEnded)

				f.stop()
				earlier := f.boots(t)
				f.patchUnseen(t, `{"spec":{"runStrategy":"Always"}}`)
				require.Equal(t, guest.NothingBooted, f.waitForNextBoot(t, earlier))
			})
		}
	}
}

func TestDetachedImageReturnsWithoutAnImportWhenItIsSelected(t *testing.T) {
	t.Parallel()
	for name, release := range kubeVirtReleases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, installer := startInstallation(t, release)
			f.finishInstallation(t, installer)
			detached := f.restartGuest(t)
			require.False(t, hasCDVolume(&detached.VMI.Hardware))
			require.NotContains(t, fmt.Sprint(f.virtualMedia(t, "node-0", redfish.MediaCd).Status.Conditions), "gets the medium")

			f.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
			selected := f.restartGuest(t)
			f.waitForBoots(t, guest.NothingBooted+" cd")
			require.Equal(t, installer.Volume(redfish.MediaCd).UID, selected.Volume(redfish.MediaCd).UID)
		})
	}
}

func TestBIOSKeepsTheVolumeOfAFinishedInstaller(t *testing.T) {
	t.Parallel()
	f, installer := startInstallation(t, "1.9", toBIOS)
	f.finishInstallation(t, installer)
	require.True(t, hasCDVolume(&f.restartGuest(t).VMI.Hardware))
}

// A further disk ends the installation while its installer still runs.
func TestHotpluggedImageStaysInAGuestThatWasNotSeenToBootItsDisk(t *testing.T) {
	t.Parallel()
	f, installer := startInstallation(t, "1.9")
	require.True(t, installer.Drive(redfish.MediaCd).Hotpluggable)
	f.createObject(t, "/api/v1/namespaces/cp1/persistentvolumeclaims", `{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},
		"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}`)
	const addDisk = `[{"op":"add","path":"/spec/template/spec/volumes/-","value":{"name":"data","persistentVolumeClaim":{"claimName":"data"}}}]`
	_, err := f.cluster.vmClient("cp1").Patch(t.Context(), "node-0", types.JSONPatchType, []byte(addDisk), metav1.PatchOptions{})
	require.NoError(t, err)
	require.False(t, hasCDLostItsVolume(f.waitForNode0(t, hasCDLeftBootOrder)))

	require.False(t, hasCDVolume(&f.restartGuest(t).VMI.Hardware), "a restart leaves time between the two VMIs")
}

// KubeVirt can create the next VMI before the server has detached the image, and 0.7.0 has detached none.
func TestHotpluggedImageLeavesAGuestThatHasBootedItsDisk(t *testing.T) {
	t.Parallel()
	f, installer := startInstallation(t, "1.9")
	f.setDiskContent(t, "os")
	f.stop()
	finished := *installer.Medium(redfish.MediaCd)
	finished.Phase = record.InstallationFinished
	f.patchUnseen(t, fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, model.MediaAnnotations[redfish.MediaCd], finished.String()))
	f.triggerGuestAction(t, "reboot")
	f.waitForBoots(t, "cd root")

	b, _ := f.cluster.startReplicaWith(t, loopbackMedia)
	m := b.waitForNode0(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.GuestPVC(redfish.MediaCd) == "" })
	require.True(t, m.Medium(redfish.MediaCd).IsInserted())
	require.True(t, strings.HasSuffix(b.boots(t), "cd root"), "the guest keeps running")
}

func TestInstallationEndsWithItsFirstVMIWithoutTheLog(t *testing.T) {
	t.Parallel()
	for firmware, patch := range map[string]string{"UEFI": `{}`, "BIOS": toBIOS} {
		t.Run(firmware, func(t *testing.T) {
			t.Parallel()
			f, _ := startInstallation(t, "1.7", withoutConsoleLog, patch)
			f.waitForNode0(t, hasCDLeftBootOrder)
			require.False(t, f.node0(t).Describe().KubeVirt.Report.InstallationEnded, "its VMI still runs")
			f.stop()
			earlier := f.boots(t)
			f.evict(t)
			require.Equal(t, guest.NothingBooted, f.waitForNextBoot(t, earlier))

			b, _ := f.cluster.startReplicaWith(t, loopbackMedia)
			require.True(t, b.node0(t).Describe().KubeVirt.Report.InstallationEnded)
			require.True(t, record.PhaseOf(b.node0(t).VM.Annotations.MediaCd).IsInstalling(), "that proves nothing to the controller")
		})
	}
}

func TestVMIWithTerminateDoesNotEndTheInstallationWithoutTheLog(t *testing.T) {
	t.Parallel()
	f, _ := startInstallation(t, "1.9", withoutConsoleLog)
	f.evict(t)
	f.waitForBoots(t, "cd cd")
	f.waitForNode0(t, func(m *model.Machine) bool {
		return m.Installation().Phase == record.InstallationUnwatched && isSettledOn(m)
	})
	earlier := f.boots(t)
	f.restartGuest(t)
	require.Equal(t, guest.NothingBooted, f.waitForNextBoot(t, earlier))
}

func TestFailureToReadTheLogEndsNoInstallation(t *testing.T) {
	t.Parallel()
	f := prepareLiveISO(t, "1.7")
	f.cluster.Faults().Add(sim.Rule{Resource: "pods/log", Status: http.StatusInternalServerError})
	f.requireOutcome(t, f.boot(t, "/live.iso", redfish.ResetOn), redfish.TaskCompleted, "")
	f.waitForNode0(t, func(m *model.Machine) bool { return m.UnreadableLog != "" })
	f.restartGuest(t)
	f.waitForBoots(t, "cd cd")
}

func TestInstallationGoesOnOnceAReplicaMayReadItsLog(t *testing.T) {
	t.Parallel()
	f := prepareLiveISO(t, "1.7")
	f.permissions.RecordDenied(kubeapi.ReadConsoleLogs, "cp1") // as just before the permission is granted
	f.requireOutcome(t, f.boot(t, "/live.iso", redfish.ResetOn), redfish.TaskCompleted, "")
	installer := f.waitForNode0(t, func(m *model.Machine) bool { return hasCDLeftBootOrder(m) && isSettledOn(m) })

	f.cluster.startReplicaWith(t, loopbackMedia)
	m := f.waitForNode0(t, func(m *model.Machine) bool { return triesVirtualCD(&m.VM.Template) })
	require.Equal(t, installer.VMI.UID, m.VMI.UID)
	f.evict(t)
	f.waitForBoots(t, "cd cd")
}

func TestSystemSaysThatAnUnknownDiskCameFirst(t *testing.T) {
	t.Parallel()
	b, _ := startOldCluster(t).startReplicaWith(t, loopbackMedia)
	b.createObject(t, "/api/v1/namespaces/cp1/persistentvolumeclaims", `{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"old"},
		"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}`)
	b.createObject(t, kubeapi.VMPath("cp1"), `{"apiVersion":"kubevirt.io/v1","kind":"VirtualMachine","metadata":{"name":"new"},"spec":{"runStrategy":"Halted",
		"template":{"spec":{"domain":{"memory":{"guest":"1Gi"},"firmware":{"bootloader":{"efi":{"secureBoot":false}}},"devices":{"logSerialConsole":false}},
		"volumes":[{"name":"root","persistentVolumeClaim":{"claimName":"old"}}]}}}}`)
	b.waitFor(t, "new", isStopped)
	b.insert(t, "new", startImageServer(t).URL+"/a.iso")
	require.NoError(t, b.systemNamed(t, "new").Configure(t.Context(), modeltest.BootOverride(redfish.BootOnce, redfish.BootCd)))
	b.resetVM(t, "new", redfish.ResetOn)
	m := b.waitFor(t, "new", func(m *model.Machine) bool { return hasRun(m) && !m.Boot.IsArmed() })
	require.False(t, m.VMI.Hardware.TriesInstallerFirst())
	require.Contains(t, fmt.Sprint(b.systemNamed(t, "new").Describe().Status.Conditions), "Disk root comes first in this boot")
}

func TestPlainVMIsAsItWasCreatedOnceItIsEjectedAndOff(t *testing.T) {
	t.Parallel()
	b, _ := startCluster(t).startReplicaWith(t, loopbackMedia)
	b.createObject(t, kubeapi.VMPath("cp1"), blankVM)
	template := func() any {
		vm, err := b.client.Virt.KubevirtV1().VirtualMachines("cp1").Get(t.Context(), "new", metav1.GetOptions{})
		require.NoError(t, err)
		return vm.Spec.Template
	}
	b.waitFor(t, "new", isStopped)
	created := template()
	b.insert(t, "new", startImageServer(t).URL+"/a.iso")
	require.NoError(t, b.systemNamed(t, "new").Configure(t.Context(), modeltest.BootOverride(redfish.BootOnce, redfish.BootCd)))
	b.resetVM(t, "new", redfish.ResetOn)
	b.waitFor(t, "new", func(m *model.Machine) bool { return isSettledOn(m) && !m.Boot.IsArmed() })
	b.eject(t, "new")
	require.NotNil(t, b.systemNamed(t, "new").Drive(redfish.MediaCd), "a running guest can get another disc")

	b.resetVM(t, "new", redfish.ResetForceOff)
	b.waitFor(t, "new", func(m *model.Machine) bool { return m.Drive(redfish.MediaCd) == nil })
	require.Equal(t, created, template())
}
