package e2e

import (
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// bootedOn is a machine with an installer on its CD, and a product of its own.
func (s *Space) bootedOn(t *testing.T, name string, m machine) *booted {
	t.Helper()
	if change := m.change; change != nil {
		m.change = func(vm *virtv1.VirtualMachine) { withInstaller(vm); change(vm) }
	} else {
		m.change = withInstaller
	}
	s.create(t, name, m)
	p := s.Serve(t)
	eventually(t, "KubeVirt has given the machine its UUID", func() bool {
		f := s.vm(name).Spec.Template.Spec.Domain.Firmware
		return f != nil && f.UUID != ""
	})
	b := &booted{Product: p, namespace: s.Name, name: name, virt: s.virt, kube: s.kube}
	b.learned(t)
	b.user = *b.vm(t).Spec.Template
	return b
}

// terminates reports whether the lab's KubeVirt has the reboot policy.
func (s *Space) terminates(t *testing.T, name string) bool {
	t.Helper()
	patch := []byte(`[{"op":"add","path":"/spec/template/spec/domain/rebootPolicy","value":"Terminate"}]`)
	_, err := s.virt.KubevirtV1().VirtualMachines(s.Name).Patch(t.Context(), name, types.JSONPatchType, patch, metav1.PatchOptions{DryRun: []string{metav1.DryRunAll}})
	return err == nil
}

// The flow of an installer that reboots by itself, with gates on or off as the lab has them.
func TestLabOnceBootsTheInstallerOnceAndThenTheDisk(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, OurRights)
	b := s.bootedOn(t, "node", machine{})
	installsOnce(t, b, s.terminates(t, "node"))
}

// An override of a running machine, its next start, and the definition that a tool has put back meanwhile.
func TestLabOverrideWaitsForTheNextStart(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, OurRights)
	b := s.bootedOn(t, "node", machine{strategy: on, knobs: map[string]string{guest.KeyContentOf + "iso": "live"}})
	instance := s.runs(t, "node").UID
	b.arm(t, "Once", "Cd")
	require.Contains(t, b.orders(t), "root:2 iso:1 default:0")
	b.wantsRestart(t, true)
	b.revert(t)
	b.wantsRestart(t, false) // the product has seen it
	require.Equal(t, instance, s.uid("node"))
	b.reset(t, "ForceRestart")
	eventually(t, "it came from the CD: "+b.boots(t), func() bool { return len(b.boots(t)) > len("new:none") })
	require.Equal(t, "new:none new:iso", b.boots(t))
	b.itsOwn(t)
}

// What cannot be written is refused by the real admission, and what we write is not: all parts at once.
func TestLabTakesEveryPartOfAConfiguration(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, OurRights)
	b := s.bootedOn(t, "node", machine{change: func(vm *virtv1.VirtualMachine) { vm.Spec.Template.Spec.Domain.Devices.Disks = nil }})
	terminate := ""
	if s.terminates(t, "node") {
		terminate = " Terminate"
	}
	for _, target := range []string{"Pxe", "Hdd"} {
		b.arm(t, "Once", target)
	}
	require.Equal(t, "root:1 iso:2 default:0"+terminate, b.orders(t), "disks that KubeVirt would add have their order")
	b.arm(t, "Disabled", "None")
	b.itsOwn(t)
	b.override(t, "Mode", "UEFI")
	require.Equal(t, "Disabled None UEFI", b.boot(t))
	require.False(t, *b.vm(t).Spec.Template.Spec.Domain.Firmware.Bootloader.EFI.SecureBoot)
	a := b.Do(t, Admin, "PATCH", "/redfish/v1/Systems/"+b.id()+"/SecureBoot", map[string]any{"SecureBootEnable": true})
	require.Less(t, a.Status, 300, a.Text)
	require.True(t, *b.vm(t).Spec.Template.Spec.Domain.Firmware.Bootloader.EFI.SecureBoot)
	b.override(t, "Mode", "Legacy")
	require.Equal(t, "Disabled None Legacy", b.boot(t))
	require.Nil(t, b.vm(t).Spec.Template.Spec.Domain.Firmware.Bootloader.EFI)
}
