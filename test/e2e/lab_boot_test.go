package e2e

import (
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// serveTestVM creates a VM with an installer CD and starts a server for it.
func (s *Space) serveTestVM(t *testing.T, name string, m vmSpec) *testVM {
	t.Helper()
	b := s.createTestVM(t, name, m)
	b.Product = s.Serve(t)
	b.waitCapabilities(t)
	return b
}

// createTestVM creates a VM with a blank disk and an installer CD, but no server.
func (s *Space) createTestVM(t *testing.T, name string, m vmSpec) *testVM {
	t.Helper()
	if change := m.mutate; change != nil {
		m.mutate = func(vm *virtv1.VirtualMachine) { withInstaller(vm); change(vm) }
	} else {
		m.mutate = withInstaller
	}
	s.createVM(t, name, m)
	harness.Eventually(t, func() bool {
		f := s.vm(name).Spec.Template.Spec.Domain.Firmware
		return f != nil && f.UUID != ""
	}, "KubeVirt assigns a UUID")
	b := &testVM{namespace: s.Name, name: name, virt: s.virt, kube: s.kube}
	b.original = *b.vm(t).Spec.Template
	return b
}

func (s *Space) hasRebootPolicy(t *testing.T, name string) bool {
	t.Helper()
	patch := []byte(`[{"op":"add","path":"/spec/template/spec/domain/rebootPolicy","value":"Terminate"}]`)
	_, err := s.virt.KubevirtV1().VirtualMachines(s.Name).Patch(t.Context(), name, types.JSONPatchType, patch, metav1.PatchOptions{DryRun: []string{metav1.DryRunAll}})
	return err == nil
}

func TestLabOnceBootsTheInstallerOnceAndThenTheDisk(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	b := s.serveTestVM(t, "node", vmSpec{})
	runInstallOnce(t, b, s.hasRebootPolicy(t, "node"))
}

func TestLabAdmissionAcceptsAllBootSettings(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	b := s.serveTestVM(t, "node", vmSpec{mutate: func(vm *virtv1.VirtualMachine) { vm.Spec.Template.Spec.Domain.Devices.Disks = nil }})
	terminate := ""
	if s.hasRebootPolicy(t, "node") {
		terminate = " Terminate"
	}
	for _, target := range []string{"Pxe", "Hdd"} {
		b.setOverride(t, "Once", target)
	}
	require.Equal(t, "root:1 iso:2 default:0"+terminate, b.bootOrders(t), "implicit disks get a boot order too")
	b.setOverride(t, "Disabled", "None")
	b.waitTemplateRestored(t)
	b.patchBoot(t, "Mode", "UEFI")
	require.Equal(t, "Disabled None UEFI", b.overrideState(t))
	require.False(t, *b.vm(t).Spec.Template.Spec.Domain.Firmware.Bootloader.EFI.SecureBoot)
	a := b.Do(t, Admin, "PATCH", "/redfish/v1/Systems/"+b.id()+"/SecureBoot", map[string]any{"SecureBootEnable": true})
	require.Less(t, a.Status, 300, a.Text)
	require.True(t, *b.vm(t).Spec.Template.Spec.Domain.Firmware.Bootloader.EFI.SecureBoot)
	b.patchBoot(t, "Mode", "Legacy")
	require.Equal(t, "Disabled None Legacy", b.overrideState(t))
	require.Nil(t, b.vm(t).Spec.Template.Spec.Domain.Firmware.Bootloader, "as it was at first")
	b.patchBoot(t, "Mode", "UEFI")
	require.True(t, *b.vm(t).Spec.Template.Spec.Domain.Firmware.Bootloader.EFI.SecureBoot)
}
