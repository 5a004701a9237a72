package members

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/testwait"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// secondAttempt boots one member of a KubeVirt without rebootPolicy, and selects another image.
func secondAttempt(t *testing.T, faults ...sim.Rule) *testEnv {
	t.Helper()
	s := newTestEnvOn(t, "1.7", passThrough, faults...)
	require.NotContains(t, s.boot(t, "vm/prod-0"), loopWarning, "a blank disk goes first")
	s.waitForCDBoot(t, 0)
	s.iso = s.images + "/b.iso"
	return s
}

func (s *testEnv) firstMember(t *testing.T) (vm *kubevirtv1.VirtualMachine, vmi *kubevirtv1.VirtualMachineInstance) {
	t.Helper()
	vm, vmi = new(kubevirtv1.VirtualMachine), new(kubevirtv1.VirtualMachineInstance)
	require.NoError(t, s.cluster.Get(t.Context(), client.ObjectKeyFromObject(s.vms[0]), vm))
	require.NoError(t, s.cluster.Get(t.Context(), client.ObjectKeyFromObject(s.vms[0]), vmi))
	return vm, vmi
}

var noLogs = sim.Rule{Resource: "pods/log", Deny: true}

func TestBootWarnsFirstIfTheInstallerWouldLoop(t *testing.T) {
	require.NotContains(t, secondAttempt(t).boot(t, "vm/prod-0 --restart"), loopWarning)
	out := secondAttempt(t, noLogs).boot(t, "vm/prod-0 --restart")
	require.Regexp(t, "^prod-0: warning: .*--disk-first\nprod-0: inserting", out)
	require.Contains(t, out, "when the installer has finished, restart it")
}

func TestDiskFirstAppliesToOneBoot(t *testing.T) {
	s := secondAttempt(t, noLogs)
	out := s.boot(t, "vm/prod-0 --restart --disk-first")
	require.NotContains(t, out, loopWarning)
	require.Contains(t, out, "the image runs only if the disk does not boot")
	vm, vmi := s.firstMember(t)
	require.NotContains(t, vm.Annotations, markers.BootDiskFirst)
	require.Equal(t, new(uint(1)), vmi.Spec.Domain.Devices.Disks[0].BootOrder)
}

func TestEjectDoesNotWaitForEver(t *testing.T) {
	system := resource{PowerState: redfish.PowerOn}
	system.Boot.BootSourceOverrideEnabled = "Disabled"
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
		e := ejectOperation{tracker: &tracker{targetBMC: targetBMC{target: &target{Member: &Member{vm: vm}, managed: c.managed}}}}
		require.Equal(t, c.want, e.mayNeedImage(system), name)
	}
}

func TestEjectWaitsOnlyUntilTheFirmwareHasBootedTheDisk(t *testing.T) {
	s := secondAttempt(t)
	eject := func() string {
		vm, _ := s.firstMember(t)
		s.vms[0].Annotations = vm.Annotations
		return s.run(t, "eject vm/prod-0")
	}
	require.Contains(t, eject(), "not installed yet")

	_, vmi := s.firstMember(t)
	installed := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"os",%q:"reboot"}}}`, guest.KeyContentOf+vmi.Spec.Domain.Devices.Disks[0].Name, guest.KeyDo)
	require.NoError(t, s.cluster.Patch(t.Context(), vmi, client.RawPatch(types.MergePatchType, installed)))
	poll.Until(t, func() bool {
		vm, _ := s.firstMember(t)
		return record.ParseInstallation(vm.Annotations[record.InstallationAnnotation]).Disk
	}, testwait.Timeout, 10*time.Millisecond)
	require.Contains(t, eject(), "prod-0: ejected")
}
