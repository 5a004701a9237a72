package kubevirt

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestFallingBackOnTheDiskIsRecordedWithAndWithoutRebootPolicy(t *testing.T) {
	t.Parallel()
	hasBootedDisk := func(m *model.Machine) bool {
		return m.Installation().Target != model.NoInstaller && m.InstallerBoot().Disk
	}
	for policy, release := range map[string]string{"with rebootPolicy": "", "without": "1.7"} {
		for firmware, patch := range map[string]string{"UEFI": `{}`, "BIOS": toBIOS} {
			t.Run(policy+", "+firmware, func(t *testing.T) {
				t.Parallel()
				f := startBootFixture(t, sim.Options{KubeVirt: release})
				f.patchVM(t, patch)
				f.patchVM(t, `{"spec":{"template":{"metadata":{"annotations":{"guest.kubevirt-redfish.io/pxe-timeout":"1ms"}}}}}`)
				f.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe))
				f.powerOn(t)
				require.NotEqual(t, record.MemberInstalling, f.waitForNode0(t, hasBootedDisk).MemberPhase())

				f.images.serveBytes("/data.iso", iso.Image("GUEST-CONTENT data"))
				f.requireOutcome(t, f.boot(t, "/data.iso", redfish.ResetForceRestart), redfish.TaskCompleted, "")
				m := f.waitForNode0(t, func(m *model.Machine) bool { return hasPassedOverImage(m) && hasBootedDisk(m) })
				require.NotEqual(t, record.MemberInstalling, m.MemberPhase())
				awaitsReboot := release != "" // nothing else is left to see, once UEFI has lost the hotplugged disc
				m = f.waitForNode0(t, func(m *model.Machine) bool { return m.ShouldFollowLog() == awaitsReboot })
				require.True(t, hasPassedOverImage(m))
			})
		}
	}
}

func TestImageThatIsPassedOverLeadsToTheDiskAndNotToAnOldInstaller(t *testing.T) {
	t.Parallel()
	for name, order := range map[string]string{"behind the disk": "2", "disabled": "null"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := startBootFixture(t, sim.Options{})
			f.configure(t, modeltest.BootOverride(redfish.BootDisabled, redfish.BootNone))
			f.eject(t, "node-0")
			f.patchVM(t, fmt.Sprintf(`{"spec":{"template":{"metadata":{"annotations":{%q:"installer then=stay"}},"spec":{"networks":null,
				"domain":{"devices":{"interfaces":null,"disks":[{"name":"root","bootOrder":1},{"name":"old","bootOrder":%s,"cdrom":{"bus":"sata"}}]}},
				"volumes":[{"name":"root","dataVolume":{"name":"node-0-root"}},{"name":"old","containerDisk":{"image":"installer"}}]}}}}`,
				guest.KeyContentOf+"old", order))
			f.images.serveBytes("/data.iso", iso.Image("GUEST-CONTENT data"))
			f.requireOutcome(t, f.boot(t, "/data.iso", redfish.ResetOn), redfish.TaskCompleted, "")
			m := f.waitForNode0(t, hasPassedOverImage)
			require.Equal(t, "root", m.VMI.Hardware.BootSequence()[1].ID)
			f.waitForBoots(t, "root")
			require.NotContains(t, f.boots(t), "old")
		})
	}
}

func TestTargetCdIsTheOwnCDAgainAfterAnImportIsEjected(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{KubeVirt: "1.7"})
	f.eject(t, "node-0")
	f.patchVM(t, `{"spec":{"template":{"spec":{"domain":{"devices":{"disks":[{"name":"root","bootOrder":1},{"name":"own","cdrom":{"bus":"sata"}}]}},
		"volumes":[{"name":"root","dataVolume":{"name":"node-0-root"}},{"name":"own","containerDisk":{"image":"installer"}}]}}}}`)
	defer f.images.blockDownload("/slow.iso")()
	f.insert(t, "node-0", f.images.URL+"/slow.iso")
	f.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	f.eject(t, "node-0")
	require.Equal(t, "own", f.store.Get(modeltest.Node0).VM.Template.BootSequence()[0].ID)
}

func TestRetainedVolumeThatIsAppliedWithItsVMMayHoldData(t *testing.T) {
	t.Parallel()
	b, _ := startCluster(t).startReplica(t)
	const retained = `{"apiVersion":"kubevirt.io/v1","kind":"VirtualMachine","metadata":{"name":"old"},"spec":{"runStrategy":"Halted",
		"template":{"spec":{"domain":{"memory":{"guest":"1Gi"},"devices":{}},"volumes":[{"name":"root","persistentVolumeClaim":{"claimName":"old-root"}}]}}}}`
	b.createObject(t, kubeapi.VMPath("cp1"), blankVM)
	b.createObject(t, kubeapi.VMPath("cp1"), retained)
	b.createObject(t, "/api/v1/namespaces/cp1/persistentvolumeclaims", `{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"old-root"},
		"spec":{"volumeName":"retained","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}`)
	for name, want := range map[string]bool{"new": false, "old": true} {
		m := b.waitFor(t, name, isStopped)
		poll.Until(t, func() bool { return b.store.IsPVCBound(m.Sibling(name + "-root")) }, poll.Timeout, 5*time.Millisecond)
		require.Equal(t, want, hasRisk(b.systemNamed(t, name).Describe(), risk.DataOverwritten), name)
	}
}

func hasPassedOverImage(m *model.Machine) bool {
	return m.Installation().Image() == record.ImagePassedOver
}
