package vm

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

const loopWarning = "The installer runs again"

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
	require.NoError(t, s.cluster.Get(t.Context(), client.ObjectKeyFromObject(s.VMs[0]), vm))
	require.NoError(t, s.cluster.Get(t.Context(), client.ObjectKeyFromObject(s.VMs[0]), vmi))
	return vm, vmi
}

var noLogs = sim.Rule{Resource: "pods/log", Deny: true}

func TestBootNeedsConsentIfTheInstallerWouldLoop(t *testing.T) {
	t.Parallel()
	require.NotContains(t, secondAttempt(t).boot(t, "vm/prod-0 --accept-risk GuestRunning"), loopWarning)
	s := secondAttempt(t, noLogs)
	require.Regexp(t, "pods/log.*--disk-first.*use --accept-risk InstallerRepeats", s.boot(t, "vm/prod-0 --accept-risk DataOverwritten,GuestRunning,QuorumLoss"))
	out := s.boot(t, "vm/prod-0 --accept-risk DataOverwritten,GuestRunning,InstallerRepeats,QuorumLoss")
	require.Regexp(t, "(?s)prod-0: warning: [^\n]*pods/log.*prod-0: inserting", out)
	require.Contains(t, out, "when the installer has finished, restart it")
}

func TestDiskFirstAppliesToOneBoot(t *testing.T) {
	t.Parallel()
	s := secondAttempt(t, noLogs)
	out := s.boot(t, "vm/prod-0 --accept-risk DataOverwritten,GuestRunning,QuorumLoss --disk-first")
	require.NotContains(t, out, loopWarning)
	require.Contains(t, out, "the ISO runs only if the disk does not boot")
	vm, vmi := s.firstMember(t)
	require.NotContains(t, vm.Annotations, markers.BootDiskFirst)
	require.Equal(t, new(uint(1)), vmi.Spec.Domain.Devices.Disks[0].BootOrder)
}

func TestEjectWaitsOnlyUntilTheFirmwareHasBootedTheDisk(t *testing.T) {
	t.Parallel()
	s := secondAttempt(t)
	require.Contains(t, s.run(t, "eject vm/prod-0"), "may still need the ISO")

	_, vmi := s.firstMember(t)
	installed := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"os",%q:"reboot"}}}`, guest.KeyContentOf+vmi.Spec.Domain.Devices.Disks[0].Name, guest.KeyDo)
	require.NoError(t, s.cluster.Patch(t.Context(), vmi, client.RawPatch(types.MergePatchType, installed)))
	require.Contains(t, s.runUntilSuccess(t, "eject vm/prod-0"), "prod-0: ejected")
}
