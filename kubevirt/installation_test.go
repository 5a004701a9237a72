package kubevirt

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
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

// bootBlankVM boots the VM "new", which has BIOS and a blank disk, from a CD. Without rebootPolicy its disk comes first.
func (b *Backend) bootBlankVM(t *testing.T) *model.Machine {
	t.Helper()
	b.createObject(t, kubeapi.VMPath("cp1"), blankVM)
	b.waitFor(t, "new", isStopped)
	b.insert(t, "new", startImageServer(t).URL+"/a.iso")
	require.NoError(t, b.systemNamed(t, "new").Configure(t.Context(), modeltest.BootOverride(redfish.BootOnce, redfish.BootCd)))
	b.resetVM(t, "new", redfish.ResetOn)
	m := b.waitFor(t, "new", func(m *model.Machine) bool {
		return hasRun(m) && m.VM.Annotations.InstallerBoot != "" && m.VM.RunStrategy == model.Always && !m.PendingStart.IsWaiting()
	})
	require.False(t, m.VMI.Hardware.TriesInstallerFirst())
	return m
}

// selectDisk reports whether that has begun a hold.
func (b *Backend) selectDisk(t *testing.T, name string) (held bool) {
	t.Helper()
	require.NoError(t, b.systemNamed(t, name).Configure(t.Context(), modeltest.BootOverride(redfish.BootContinuous, redfish.BootHdd)))
	return b.store.Get(modeltest.Node0.Sibling(name)).IsHeld()
}

// logRequests counts a replica's requests for serial console logs whose follower has not ended.
type logRequests struct {
	next http.RoundTripper
	open *atomic.Int64
}

func (l logRequests) RoundTrip(r *http.Request) (*http.Response, error) {
	if strings.HasSuffix(r.URL.Path, "/log") {
		l.open.Add(1)
		go func() {
			<-r.Context().Done()
			l.open.Add(-1)
		}()
	}
	return l.next.RoundTrip(r)
}

func TestPlainVMIsNoInstallerOnceItsDiskHasBooted(t *testing.T) {
	t.Parallel()
	var open atomic.Int64
	b, _ := startOldCluster(t).startReplicaWith(t, loopbackMedia, func(o *Options) {
		o.Config.Wrap(func(next http.RoundTripper) http.RoundTripper { return logRequests{next, &open} })
	})
	require.True(t, b.bootBlankVM(t).ShouldFollowLog())
	poll.Until(t, func() bool { return open.Load() > 0 }, poll.Timeout, time.Millisecond)

	installed := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"os",%q:"reboot"}}}`, guest.KeyContentOf+"root", guest.KeyDo)
	_, err := b.client.Virt.KubevirtV1().VirtualMachineInstances("cp1").Patch(t.Context(), "new", types.MergePatchType, installed, metav1.PatchOptions{})
	require.NoError(t, err)
	b.waitFor(t, "new", func(m *model.Machine) bool { return m.InstallerBoot().Disk })
	require.False(t, b.selectDisk(t, "new"))
	b.eject(t, "new") // until then, the VMI can fall through to the image
	poll.Until(t, func() bool { return open.Load() == 0 }, poll.Timeout, time.Millisecond, "the log has no more to tell")
}

// Ironic's agent can wait for days between the inspection and the deployment.
func TestVMIWithoutALogIsAnInstallerForWeeksButNotForLife(t *testing.T) {
	t.Parallel()
	for days, want := range map[time.Duration]bool{14: true, 90: false} {
		s := startOldCluster(t)
		s.Faults().Add(sim.Rule{Resource: "pods/log", Deny: true})
		var clock offsetClock
		b, _ := s.startReplicaWith(t, loopbackMedia, clock.install)
		b.bootBlankVM(t)
		clock.offset.Store(int64(days * 24 * time.Hour))
		require.Equal(t, want, b.selectDisk(t, "new"), "after %d days", days)
	}
}

func TestRecordOfAnEarlierReleaseLearnsSinceWhenItsVMIRuns(t *testing.T) {
	t.Parallel()
	b, _ := startCluster(t).startReplicaWith(t, loopbackMedia)
	installer := b.bootFromCD(t, redfish.BootOnce)
	b.patchVM(t, fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, record.InstallationAnnotation, `{"v":1,"vmi":"`+installer.VMI.UID+`"}`))
	poll.Until(t, func() bool {
		return record.ParseInstallation(b.liveVM(t).Annotations[record.InstallationAnnotation]).Since.Equal(installer.VMI.RunningSince)
	}, poll.Timeout, 5*time.Millisecond)
}
