package sim_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// syncError is the message of the VMI's condition Synchronized=False, empty without it.
func (p *vmFixture) syncError(t *testing.T) string {
	t.Helper()
	for _, c := range p.vmi(t).Status.Conditions {
		if c.Type == kubevirtv1.VirtualMachineInstanceSynchronized && c.Status == corev1.ConditionFalse {
			return c.Message
		}
	}
	return ""
}

// finalPhase calls a subresource and returns the phase in which the VMI ends.
func (p *vmFixture) finalPhase(t *testing.T, verb string) kubevirtv1.VirtualMachineInstancePhase {
	t.Helper()
	w, err := p.virt.KubevirtV1().VirtualMachineInstances("cp1").Watch(t.Context(), metav1.ListOptions{ResourceVersion: p.vmi(t).ResourceVersion})
	require.NoError(t, err)
	defer w.Stop()
	code, text := p.callSubresource(t, verb)
	require.Less(t, code, 300, text)
	for e := range w.ResultChan() {
		if vmi := e.Object.(*kubevirtv1.VirtualMachineInstance); vmi.IsFinal() {
			return vmi.Status.Phase
		}
	}
	return ""
}

// restart replaces the VMI and waits until the new guest runs.
func (p *vmFixture) restart(t *testing.T) {
	t.Helper()
	p.finalPhase(t, "restart")
	waitFor(t, func() bool { return p.outcome(t) == vmiNew && len(p.currentVM(t).Status.StateChangeRequests) == 0 })
	p.waitRunning(t)
}

func TestPausedGuestGetsNoGracefulShutdown(t *testing.T) {
	for verb, want := range map[string]string{"unpause": "end=off", "stop 0": "end=killed"} {
		t.Run(verb, func(t *testing.T) {
			p := startWithVM(t, noDelays(), "Always")
			p.waitRunning(t)
			p.callSubresource(t, "pause")
			p.callSubresource(t, "stop")
			waitFor(t, func() bool { return strings.Contains(p.syncError(t), "domain is not running") })
			p.finalPhase(t, verb)
			require.Contains(t, p.guestLog(t), want)
		})
	}
}

func TestVMIStoppedWhileScheduledFails(t *testing.T) {
	p := startWithVM(t, &sim.Delays{Launch: time.Hour}, "Always")
	waitFor(t, func() bool { vmi := p.vmi(t); return vmi != nil && vmi.IsScheduled() })
	require.Equal(t, kubevirtv1.Failed, p.finalPhase(t, "stop"))
}

func TestGuestWithoutACPIShutsDownThroughItsAgent(t *testing.T) {
	p := startWithVM(t, noDelays(), "Always", withTemplate(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Domain.Features = &kubevirtv1.Features{ACPI: kubevirtv1.FeatureState{Enabled: new(false)}}
		s.TerminationGracePeriodSeconds = new(int64(1))
	}))
	p.waitRunning(t)
	require.Equal(t, kubevirtv1.Succeeded, p.finalPhase(t, "stop"))
}

func TestForcedRestartStillRequestsAShutdown(t *testing.T) {
	for delay, want := range map[string]kubevirtv1.VirtualMachineInstancePhase{"0s": kubevirtv1.Succeeded, "1h": kubevirtv1.Failed} {
		p := startWithVM(t, noDelays(), "Always", withAnnotation(guest.KeyShutdownDelay, delay))
		p.waitRunning(t)
		require.Equal(t, want, p.finalPhase(t, "restart 0"), "shutdown takes %s", delay)
	}
}

func TestPersistentStatePVCIsCreatedAtTheFirstStart(t *testing.T) {
	for name, edit := range map[string]func(*kubevirtv1.VirtualMachineInstanceSpec){
		"TPM": func(s *kubevirtv1.VirtualMachineInstanceSpec) {
			s.Domain.Devices.TPM = &kubevirtv1.TPMDevice{Persistent: new(true)}
		},
		"EFI": func(s *kubevirtv1.VirtualMachineInstanceSpec) {
			s.Domain.Firmware = &kubevirtv1.Firmware{Bootloader: &kubevirtv1.Bootloader{EFI: &kubevirtv1.EFI{SecureBoot: new(false), Persistent: new(true)}}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := startWithVM(t, noDelays(), "Halted", withTemplate(edit))
			pvcs := func() []corev1.PersistentVolumeClaim {
				list, err := p.kube.CoreV1().PersistentVolumeClaims("cp1").List(t.Context(), metav1.ListOptions{LabelSelector: "persistent-state-for=m"})
				require.NoError(t, err)
				return list.Items
			}
			require.Empty(t, pvcs())
			p.callSubresource(t, "start")
			p.waitRunning(t)
			first := pvcs()
			require.Len(t, first, 1)
			require.True(t, metav1.IsControlledBy(&first[0], p.currentVM(t)))
			p.restart(t)
			require.Equal(t, first, pvcs())

			_, err := p.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "m", types.MergePatchType,
				[]byte(`{"spec":{"template":{"spec":{"domain":{"firmware":{"bootloader":null},"devices":{"tpm":null}}}}}}`), metav1.PatchOptions{})
			require.NoError(t, err)
			p.restart(t)
			require.Empty(t, pvcs(), "a start without persistent state deletes it")
		})
	}
}

func TestInstallationOnAnEphemeralVolumeEndsWithTheVMI(t *testing.T) {
	for name, source := range map[string]kubevirtv1.VolumeSource{
		"emptyDisk":     {EmptyDisk: &kubevirtv1.EmptyDiskSource{Capacity: *quantity("1Gi")}},
		"containerDisk": {ContainerDisk: &kubevirtv1.ContainerDiskSource{Image: "images.example.com/blank:1"}},
		"ephemeral":     {Ephemeral: &kubevirtv1.EphemeralVolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "c"}}},
	} {
		t.Run(name, func(t *testing.T) {
			p := startWithVM(t, noDelays(), "Halted", withInstaller("installer after=0s", false), func(vm *kubevirtv1.VirtualMachine) {
				vm.Spec.Template.Spec.Volumes[0].VolumeSource = source
				if source.ContainerDisk != nil {
					withAnnotation(guest.KeyContentOf+"root", "blank")(vm)
				}
			})
			_, err := p.kube.CoreV1().PersistentVolumeClaims("cp1").Create(t.Context(), newPVC("standard", "1Gi"), metav1.CreateOptions{})
			require.NoError(t, err)
			p.callSubresource(t, "start")
			p.waitRunning(t)
			waitFor(t, func() bool { return strings.Contains(p.guestLog(t), "boot=2 from=root") })
			p.restart(t)
			require.Equal(t, 2, strings.Count(p.guestLog(t), "boot=1 from=cd"), p.guestLog(t))
		})
	}
}

func TestVMStatusAfterATerminateReboot(t *testing.T) {
	for strategy, keepsVMI := range map[kubevirtv1.VirtualMachineRunStrategy]bool{"Manual": true, "RerunOnFailure": false} {
		t.Run(string(strategy), func(t *testing.T) {
			p := startWithVM(t, noDelays(), strategy, withTemplate(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
				s.Domain.RebootPolicy = new(kubevirtv1.RebootPolicyTerminate)
			}))
			if strategy == "Manual" {
				p.callSubresource(t, "start")
			}
			waitFor(t, func() bool { return p.currentVM(t).Status.Ready })
			p.rememberVMI(t)
			p.annotate(t, guest.KeyDo, "reboot")
			waitFor(t, func() bool {
				s := p.currentVM(t).Status
				return s.PrintableStatus == kubevirtv1.VirtualMachineStatusStopped && s.Created == keepsVMI
			})
			s := p.currentVM(t).Status
			require.Equal(t, strategy, s.RunStrategy)
			require.False(t, s.Ready)
			require.Empty(t, s.StateChangeRequests)
			require.Nil(t, s.StartFailure)
			p.callSubresource(t, "start")
			waitFor(t, func() bool { return p.outcome(t) == vmiNew })
		})
	}
}
