package kubevirt

import (
	"fmt"
	"testing"
	"time"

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
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// The controller takes a member for installed only once the medium no longer says that it is installing.
func TestRestartedMemberKeepsInstallingUntilItIsHealthy(t *testing.T) {
	t.Parallel()
	for name, release := range kubeVirtReleases {
		for _, action := range []string{"BootImage", "InsertMedia"} {
			t.Run(name+", "+action, func(t *testing.T) {
				t.Parallel()
				s := startClusterWith(t, sim.Options{KubeVirt: release, Delays: noDelays()})
				s.Faults().Add(sim.Rule{Resource: "pods/log", Deny: true})
				s.createMemberWith(t, newControlPlane("cp1"), 0, vmpolicy.Capabilities{})
				blank := fmt.Appendf(nil, `{"spec":{"template":{"metadata":{"annotations":{%q:"blank"}}}}}`, guest.KeyContentOf+"root")
				_, err := s.vmClient("cp1").Patch(t.Context(), "prod-0", types.MergePatchType, blank, metav1.PatchOptions{})
				require.NoError(t, err)
				b, _ := s.startReplicaWith(t, loopbackMedia)
				report := b.reportOf(t, "prod-0")
				s.setReport(t, b, "prod-0", report)
				b.bootMemberFromLiveISO(t, action)
				first := b.waitForMemberBoots(t, 1)

				b.resetVM(t, "prod-0", redfish.ResetForceRestart)
				b.waitFor(t, "prod-0", func(m *model.Machine) bool { return hasRun(m) && m.VMI.UID != first.VMI.UID })
				if release == "1.7" { // the first VMI had no Terminate, and so has ended the installation
					second := b.systemNamed(t, "prod-0")
					require.False(t, triesVirtualCD(&second.VMI.Hardware) || hasCDVolume(&second.VMI.Hardware))
					require.True(t, record.PhaseOf(second.VM.Annotations.MediaCd).IsInstalling(), "that proves nothing")
					return
				}
				second := b.waitForMemberBoots(t, 2)
				require.True(t, record.PhaseOf(second.VM.Annotations.MediaCd).IsInstalling())

				report.Phase = record.MemberHealthy // as a connected target cluster shows
				report.VMI = second.VMI.UID
				s.setReport(t, b, "prod-0", report)
				b.waitFor(t, "prod-0", func(m *model.Machine) bool {
					return !record.PhaseOf(m.VM.Annotations.MediaCd).IsInstalling() && hasCDLeftBootOrder(m)
				})
			})
		}
	}
}

func (b *Backend) bootMemberFromLiveISO(t *testing.T, action string) {
	t.Helper()
	images := startImageServer(t)
	images.serveBytes("/live.iso", iso.Image("GUEST-CONTENT live"))
	if action == "BootImage" {
		_, _, err := b.systemNamed(t, "prod-0").BootImage(t.Context(), redfish.Medium{Image: images.URL + "/live.iso"}, redfish.ResetOn, oem.BootImageOptions{})
		require.NoError(t, err)
		return
	}
	b.insert(t, "prod-0", images.URL+"/live.iso")
	require.NoError(t, b.systemNamed(t, "prod-0").Configure(t.Context(), modeltest.BootOverride(redfish.BootOnce, redfish.BootCd)))
	b.resetVM(t, "prod-0", redfish.ResetOn)
}

// waitForMemberBoots waits until prod-0 has booted its CD that often, and the server has recorded its VMI.
func (b *Backend) waitForMemberBoots(t *testing.T, count int) *model.Machine {
	t.Helper()
	poll.Until(t, func() bool {
		log, err := b.client.Kube.CoreV1().ConfigMaps("cp1").Get(t.Context(), guest.Log("prod-0"), metav1.GetOptions{})
		if err != nil {
			return false
		}
		boots := bootEvent.FindAllStringSubmatch(log.Data[guest.LogField], -1)
		return len(boots) == count && boots[count-1][1] == markers.CdDisk
	}, poll.Timeout, 5*time.Millisecond)
	return b.waitFor(t, "prod-0", func(m *model.Machine) bool {
		return isSettledOn(m) && record.ParseInstallation(m.VM.Annotations.InstallerBoot).Describes(m.VMI.UID)
	})
}
