package e2e

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// vmSpec describes a VM with a disk and a NIC. The zero value is Halted.
type vmSpec struct {
	strategy    virtv1.VirtualMachineRunStrategy
	running     *bool // replaces strategy
	grace       int64 // seconds; default 60
	annotations map[string]string
	mutate      func(*virtv1.VirtualMachine)
}

func (m vmSpec) build(name string) *virtv1.VirtualMachine {
	if m.strategy == "" {
		m.strategy = virtv1.RunStrategyHalted
	}
	if m.grace == 0 {
		m.grace = 60
	}
	memory, first := resource.MustParse("64Mi"), uint(1)
	vm := &virtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: virtv1.VirtualMachineSpec{
		RunStrategy: &m.strategy,
		Template: &virtv1.VirtualMachineInstanceTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Annotations: m.annotations},
			Spec: virtv1.VirtualMachineInstanceSpec{
				TerminationGracePeriodSeconds: &m.grace,
				Domain: virtv1.DomainSpec{
					Memory: &virtv1.Memory{Guest: &memory},
					Devices: virtv1.Devices{
						Disks: []virtv1.Disk{{Name: "root", BootOrder: &first, DiskDevice: virtv1.DiskDevice{Disk: &virtv1.DiskTarget{Bus: virtv1.DiskBusVirtio}}}},
						Interfaces: []virtv1.Interface{{
							Name: "default", InterfaceBindingMethod: virtv1.InterfaceBindingMethod{Masquerade: &virtv1.InterfaceMasquerade{}},
						}},
					},
				},
				Networks: []virtv1.Network{*virtv1.DefaultPodNetwork()},
				Volumes: []virtv1.Volume{{Name: "root", VolumeSource: virtv1.VolumeSource{
					ContainerDisk: &virtv1.ContainerDiskSource{Image: "lab.invalid/disk:1"},
				}}},
			},
		},
	}}
	if m.running != nil {
		vm.Spec.RunStrategy, vm.Spec.Running = nil, m.running
	}
	if m.mutate != nil {
		m.mutate(vm)
	}
	return vm
}

// createVM returns the new VM's system ID.
func (s *Space) createVM(t *testing.T, name string, m vmSpec) string {
	t.Helper()
	_, err := s.virt.KubevirtV1().VirtualMachines(s.Name).Create(t.Context(), m.build(name), metav1.CreateOptions{})
	require.NoError(t, err)
	harness.Eventually(t, func() bool { return s.vm(name) != nil }, name+" exists")
	return s.Name + "." + name
}

// vm returns the cached VM, or nil.
func (s *Space) vm(name string) *virtv1.VirtualMachine {
	found, _ := s.vms.get(name).(*virtv1.VirtualMachine)
	return found
}

// vmi returns the cached VMI, or nil.
func (s *Space) vmi(name string) *virtv1.VirtualMachineInstance {
	found, _ := s.vmis.get(name).(*virtv1.VirtualMachineInstance)
	return found
}

// vmiUID returns "" if there is no VMI.
func (s *Space) vmiUID(name string) types.UID {
	if vmi := s.vmi(name); vmi != nil {
		return vmi.UID
	}
	return ""
}

// waitRunning waits until the VMI is Running and no state change request is pending.
func (s *Space) waitRunning(t *testing.T, name string) *virtv1.VirtualMachineInstance {
	t.Helper()
	harness.Eventually(t, func() bool {
		vmi := s.vmi(name)
		return vmi != nil && vmi.Status.Phase == virtv1.Running
	}, name+" runs")
	s.waitSettled(t, name)
	return s.vmi(name)
}

// waitNextVMI is like waitRunning for a VMI that replaces the given one.
func (s *Space) waitNextVMI(t *testing.T, name string, before types.UID) {
	t.Helper()
	harness.Eventually(t, func() bool {
		uid := s.vmiUID(name)
		return uid != "" && uid != before
	}, name+" has a new VMI")
	s.waitRunning(t, name)
}

// waitStopped waits until there is no VMI and no state change request is pending.
func (s *Space) waitStopped(t *testing.T, name string) {
	t.Helper()
	harness.Eventually(t, func() bool { return s.vmi(name) == nil }, name+" has no VMI")
	s.waitSettled(t, name)
}

func (s *Space) waitSettled(t *testing.T, name string) {
	t.Helper()
	harness.Eventually(t, func() bool {
		vm := s.vm(name)
		return vm != nil && len(vm.Status.StateChangeRequests) == 0
	}, name+" has no request")
}

// stop stops the VM through KubeVirt, bypassing the server.
func (s *Space) stop(t *testing.T, name string, grace *int64) {
	t.Helper()
	require.NoError(t, s.virt.KubevirtV1().VirtualMachines(s.Name).Stop(t.Context(), name, &virtv1.StopOptions{GracePeriod: grace}))
}

func (s *Space) waitTerminating(t *testing.T, name string) {
	t.Helper()
	harness.Eventually(t, func() bool {
		vmi := s.vmi(name)
		return vmi != nil && vmi.DeletionTimestamp != nil
	}, name+" shuts down")
}

// triggerGuest makes the guest shut down, crash or hang.
func (s *Space) triggerGuest(t *testing.T, name, action string) {
	t.Helper()
	patch := fmt.Sprintf(`{"metadata": {"annotations": {%q: %q}}}`, guest.KeyDo, action)
	_, err := s.virt.KubevirtV1().VirtualMachineInstances(s.Name).Patch(t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	require.NoError(t, err)
}

func onSpare(vm *virtv1.VirtualMachine) {
	spec := &vm.Spec.Template.Spec
	spec.NodeSelector = map[string]string{corev1.LabelHostname: harness.SpareNode}
	spec.Tolerations = []corev1.Toleration{{Key: harness.SpareTaint, Operator: corev1.TolerationOpExists}}
}

// restoreSpare brings the spare node back.
func (s *Space) restoreSpare(t *testing.T) {
	t.Helper()
	ctx := context.WithoutCancel(t.Context())
	require.NoError(t, s.patchNode(ctx, harness.SpareNode, `{"metadata": {"annotations": {"`+guest.KeyNodeDown+`": null}}}`))
	harness.Eventually(t, func() bool {
		node, err := s.kube.CoreV1().Nodes().Get(ctx, harness.SpareNode, metav1.GetOptions{})
		require.NoError(t, err)
		return slices.ContainsFunc(node.Status.Conditions, func(c corev1.NodeCondition) bool {
			return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
		})
	}, harness.SpareNode+" is back")
}
