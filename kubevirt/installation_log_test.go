package kubevirt

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// logFilter hides lines of the serial console logs from a replica.
type logFilter struct {
	next http.RoundTripper
	hide func(line string) bool
}

func hideLogLines(hide func(line string) bool) func(*Options) {
	return func(o *Options) {
		o.Config.Wrap(func(next http.RoundTripper) http.RoundTripper { return logFilter{next, hide} })
	}
}

func (f logFilter) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := f.next.RoundTrip(r)
	if err == nil && response.StatusCode == http.StatusOK && strings.HasSuffix(r.URL.Path, "/log") {
		response.Body = &filteredLog{Closer: response.Body, lines: bufio.NewReader(response.Body), hide: f.hide}
	}
	return response, err
}

type filteredLog struct {
	io.Closer
	lines *bufio.Reader
	hide  func(line string) bool
}

func (l *filteredLog) Read(buffer []byte) (int, error) {
	for {
		line, err := l.lines.ReadString('\n')
		if err != nil {
			return 0, err
		}
		if !l.hide(line) {
			return copy(buffer, line), nil
		}
	}
}

// waitForFirstBoot waits until the System has stopped warning that a reboot would go unnoticed.
func (b *Backend) waitForFirstBoot(t *testing.T) {
	t.Helper()
	poll.Until(t, func() bool { return !strings.Contains(b.conditions(t), "again") }, poll.Timeout, 5*time.Millisecond)
}

// The pod after a live migration has an empty log.
func TestRebootEndsOnDiskAfterAMigrationAndARestartOfTheServer(t *testing.T) {
	t.Parallel()
	node := new(nodeClock)
	s := startClusterWith(t, sim.Options{KubeVirt: "1.7", Delays: noDelays(), Clock: node})
	b, stop := s.startReplicaWith(t, loopbackMedia)
	installer := b.bootFromCD(t, redfish.BootOnce)
	b.waitForFirstBoot(t)
	stop()

	migrated := node.Now().Add(time.Minute)
	node.offset.Store(int64(2 * time.Minute))
	b, _ = s.startReplicaWith(t, loopbackMedia, hideLogLines(func(line string) bool {
		stamp, _, _ := strings.Cut(line, " ")
		at, err := time.Parse(time.RFC3339Nano, stamp)
		return err == nil && at.Before(migrated)
	}))
	b.triggerGuestAction(t, "reboot")
	b.requireBootFromDiskAfter(t, installer)
}

// A replica that was down reads both boots at once. So does any replica if the kernel is quiet until it reboots.
func TestBootFromDiskEndsTheInstallationEvenIfTheNextBootFollowsAtOnce(t *testing.T) {
	t.Parallel()
	s := startOldCluster(t)
	b, stop := s.startReplicaWith(t, loopbackMedia)
	b.patchVM(t, toBIOS)
	b.bootFromCD(t, redfish.BootOnce)
	b.waitForFirstBoot(t)
	stop()

	b.evict(t)
	b.waitForBoots(t, "cd root")
	erase := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"blank",%q:"reboot"}}}`, guest.KeyContentOf+"root", guest.KeyDo)
	_, err := b.client.Virt.KubevirtV1().VirtualMachineInstances("cp1").Patch(t.Context(), "node-0", types.MergePatchType, erase, metav1.PatchOptions{})
	require.NoError(t, err)
	b.waitForBoots(t, "cd root cd")

	b, _ = s.startReplicaWith(t, loopbackMedia)
	b.waitForNode0(t, hasCDLeftBootOrder)
}

func TestFastSilentInstallerRunsAtMostTwice(t *testing.T) {
	t.Parallel()
	silent := hideLogLines(func(line string) bool { return strings.Contains(line, "Linux") })
	b, _ := startOldCluster(t).startReplicaWith(t, loopbackMedia, silent)
	installer := b.bootFromCD(t, redfish.BootOnce)
	b.triggerGuestAction(t, "reboot")
	b.waitForCondition(t, "was left running")
	b.triggerGuestAction(t, "reboot")
	b.requireBootFromDiskAfter(t, installer)
}

// Some network boot ROMs keep OVMF from announcing anything.
func TestSystemWarnsWhileTheLogHasShownNoBoot(t *testing.T) {
	t.Parallel()
	unannounced := hideLogLines(func(line string) bool { return strings.Contains(line, "BdsDxe") })
	b, _ := startOldCluster(t).startReplicaWith(t, loopbackMedia, unannounced)
	b.bootFromCD(t, redfish.BootOnce)
	b.waitForNode0(t, (*model.Machine).ShouldFollowLog)
	require.Contains(t, b.conditions(t), "boots from Cd again")
}
