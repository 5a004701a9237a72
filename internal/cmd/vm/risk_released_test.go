package vm

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/members"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func newReleasedEnv(t *testing.T) *testEnv {
	t.Helper()
	s := newTestEnv(t, passThrough)
	s.isReleased.Store(true)
	return s
}

func TestWithAReleasedServerBootAndEjectStillAskForConsent(t *testing.T) {
	s := newReleasedEnv(t)
	s.AddRootClaim(0, "")                       // retained from a release without records
	s.AddRootClaim(1, `{"v":1,"state":"Used"}`) // restored
	require.Regexp(t, "(?s)The disks may contain data.*--accept-risk DataOverwritten.*checks failed for prod-0,prod-1$", s.boot(t, "prod"))
	s.planeDenied = true
	require.Contains(t, s.boot(t, "vm/prod-2"), "use --accept-risk DataOverwritten")
	s.planeDenied = false
	require.Contains(t, s.run(t, "boot vm/prod-2 --iso "+s.images+"/missing.iso"), "BMC returned 400 Bad Request: The source has no such image")
	require.Zero(t, s.writes.Load())

	s.markUsed(t, 2) // as if the controller were down
	require.Contains(t, s.boot(t, "vm/prod-2"), ": started")
	require.Contains(t, s.boot(t, "vm/prod-2"), "use --accept-risk GuestRunning")
	require.Contains(t, s.run(t, "eject vm/prod-2"), "use --accept-risk InstallerNeedsImage")
	require.Equal(t, 3, strings.Count(s.boot(t, "prod --accept-risk DataOverwritten,GuestRunning"), ": started"))
}

func TestWithAReleasedServerPowerStillSparesADeletedDisk(t *testing.T) {
	s := newReleasedEnv(t)
	s.AddRootClaim(1, `{"v":1,"state":"Installed"}`)
	s.Others[0].SetFinalizers([]string{"kubernetes.io/pvc-protection"})
	s.Others[0].SetDeletionTimestamp(new(metav1.Now()))
	for _, line := range []string{"off prod --all --force", "restart prod --all", "off vm/prod-1", "restart -l vcp-cluster --all"} {
		require.Contains(t, s.run(t, "power "+line), "prod-1: failed: PersistentVolumeClaim prod-1-root is being deleted")
	}
	require.Zero(t, s.writes.Load())
}

func TestWithAReleasedServerEjectDoesNotWaitForEver(t *testing.T) {
	system := resource{PowerState: redfish.PowerOn}
	system.Boot.Enabled = "Disabled"
	system.Oem.KubeVirt.InstanceUID = "a"
	since := func(d time.Duration) string {
		return fmt.Sprintf(`,"since":%q`, time.Now().Add(-d).Format(time.RFC3339))
	}
	for name, c := range map[string]struct {
		fields        string
		managed, want bool
	}{
		"started an hour ago":          {since(time.Hour), false, true},
		"started 90 days ago":          {since(90 * 24 * time.Hour), false, false},
		"member that is not installed": {since(90 * 24 * time.Hour), true, true},
		"record of an earlier release": {"", false, true},
		"the disk has booted":          {since(time.Hour) + `,"disk":true`, false, false},
	} {
		vm := new(kubevirtv1.VirtualMachine)
		vm.Annotations = map[string]string{record.InstallationAnnotation: `{"v":1,"vmi":"a"` + c.fields + `}`}
		e := &target{Member: &members.Member{VM: vm}, selected: bmcaccess.Target{PlaneDenied: c.managed}}
		require.Equal(t, c.want, e.mayNeedImage(system), name)
	}
}
