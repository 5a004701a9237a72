package sim_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// withInstaller gives a VM the empty PVC "disk" as its root disk, and an installer CD.
func withInstaller(content string, cdFirst bool) func(*kubevirtv1.VirtualMachine) {
	return func(vm *kubevirtv1.VirtualMachine) {
		first, second := uint(1), uint(2)
		if cdFirst {
			first, second = second, first
		}
		s := &vm.Spec.Template.Spec
		s.Domain.Devices.Disks[0].BootOrder = &first
		s.Domain.Devices.Disks = append(s.Domain.Devices.Disks, kubevirtv1.Disk{Name: "cd", BootOrder: &second,
			DiskDevice: kubevirtv1.DiskDevice{CDRom: &kubevirtv1.CDRomTarget{Bus: kubevirtv1.DiskBusSATA}}})
		s.Volumes = []kubevirtv1.Volume{
			{Name: "root", VolumeSource: kubevirtv1.VolumeSource{PersistentVolumeClaim: &kubevirtv1.PersistentVolumeClaimVolumeSource{
				PersistentVolumeClaimVolumeSource: corev1.PersistentVolumeClaimVolumeSource{ClaimName: "disk"}}}},
			{Name: "cd", VolumeSource: kubevirtv1.VolumeSource{ContainerDisk: &kubevirtv1.ContainerDiskSource{Image: "images.example.com/iso:1"}}},
		}
		vm.Spec.Template.ObjectMeta.Annotations[guest.KeyContentOf+"cd"] = content
	}
}

// guestLog returns the guest log without timestamps and UIDs.
func (p *vmFixture) guestLog(t *testing.T) string {
	t.Helper()
	cm, err := p.kube.CoreV1().ConfigMaps("cp1").Get(t.Context(), guest.Log(p.name), metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return ""
	}
	require.NoError(t, err)
	return regexp.MustCompile(`(?m)^\S+ vmi=[0-9a-f-]{36} `).ReplaceAllString(cm.Data[guest.LogField], "")
}

func TestInstallerWritesPVCAndRunsFinalAction(t *testing.T) {
	const program = `program="installer after=50ms then=`
	for name, tc := range map[string]struct {
		content  string
		cdFirst  bool
		strategy kubevirtv1.VirtualMachineRunStrategy
		policy   kubevirtv1.RebootPolicy
		log      []string
	}{
		"reboot from the new disk": {"installer after=50ms", false, "Always", "", []string{
			`boot=1 from=cd ` + program + `reboot" why=start`, "installed=root from=cd", `boot=2 from=root program="os" why=installer`}},
		"power off terminates the VMI": {"installer after=50ms then=poweroff", true, "RerunOnFailure", "", []string{
			`boot=1 from=cd ` + program + `poweroff" why=start`, "installed=root from=cd", `end=off why="installer powered off"`}},
		"Terminate reboot boots the disk in a new VMI": {"installer after=50ms", false, "Always", kubevirtv1.RebootPolicyTerminate, []string{
			`boot=1 from=cd ` + program + `reboot" why=start`, "installed=root from=cd", `end=off why="installer reboot with rebootPolicy Terminate"`,
			`boot=1 from=root program="os" why=start`}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startWithVM(t, noDelays(), tc.strategy, withInstaller(tc.content, tc.cdFirst), withTemplate(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
				if tc.policy != "" {
					s.Domain.RebootPolicy = &tc.policy
				}
			}))
			_, err := p.kube.CoreV1().PersistentVolumeClaims("cp1").Create(t.Context(), &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: "disk"}}, metav1.CreateOptions{})
			require.NoError(t, err)
			want := strings.Join(tc.log, "\n") + "\n"
			waitFor(t, func() bool { return p.guestLog(t) == want }, "never became "+want)
			pvc, err := p.kube.CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), "disk", metav1.GetOptions{})
			require.NoError(t, err)
			require.Equal(t, "os", pvc.Annotations[guest.KeyContent])
			require.Equal(t, "cd", pvc.Annotations[guest.KeyInstalledFrom])
		})
	}
}

func TestVMIAnnotationsReportLastBoot(t *testing.T) {
	p := startWithVM(t, noDelays(), "Always", withAnnotation(guest.KeyAgent, "false"))
	p.waitRunning(t)
	annotations := p.vmi(t).Annotations
	require.Equal(t, "root", annotations[guest.KeyBootedFrom])
	require.Equal(t, "os", annotations[guest.KeyProgram])
	require.Equal(t, "1", annotations[guest.KeyBoots])
	require.NotEmpty(t, annotations[guest.KeyBootedAt])
	p.annotate(t, guest.KeyContentOf+"root", "labelled")
	p.annotate(t, guest.KeyDo, "reboot")
	waitFor(t, func() bool { return p.vmi(t).Annotations[guest.KeyBootedFrom] == guest.NothingBooted })
	annotations = p.vmi(t).Annotations
	require.NotContains(t, annotations, guest.KeyProgram)
	require.NotContains(t, annotations, guest.KeyDo)
	require.Contains(t, p.guestLog(t), "boot=2 from=none hangs-at=root why=guest")
}

func TestInvalidAnnotationsAreLogged(t *testing.T) {
	p := startWithVM(t, noDelays(), "Always", withAnnotation(guest.KeyBootDelay, "soon"))
	p.waitRunning(t)
	waitFor(t, func() bool { return strings.Contains(p.guestLog(t), `boot-delay: invalid value \"soon\"`) })
	p.annotate(t, guest.KeyDo, "dance")
	waitFor(t, func() bool {
		return strings.Contains(p.guestLog(t), `unknown guest action \"dance\"`) && p.vmi(t).Annotations[guest.KeyDo] == ""
	})
	require.Equal(t, vmiSame, p.outcome(t))
}

func TestFleetWithInvalidAnnotationIsRejected(t *testing.T) {
	for name, tc := range map[string]struct{ key, value, want string }{
		"invalid value":   {guest.KeyCrash, "perhaps", `crash: invalid value "perhaps"`},
		"unknown content": {guest.KeyContentOf + "root", "full", `unknown content "full"`},
		"unknown key":     {guest.Prefix + "boot-time", "5s", "unknown annotation guest.kubevirt-redfish.io/boot-time"},
	} {
		t.Run(name, func(t *testing.T) {
			vm := newVM("m", "Halted", withAnnotation(tc.key, tc.value))
			vm.APIVersion, vm.Kind = "kubevirt.io/v1", "VirtualMachine"
			fleet, err := sim.FleetOf(vm)
			require.NoError(t, err)
			_, err = sim.Start(t.Context(), sim.Options{Fleet: fleet})
			require.ErrorContains(t, err, tc.want)
		})
	}
}

func TestReadinessProbeReflectsGuestState(t *testing.T) {
	probe := withTemplate(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.ReadinessProbe = &kubevirtv1.Probe{Handler: kubevirtv1.Handler{TCPSocket: &corev1.TCPSocketAction{}}}
	})
	p := startWithVM(t, noDelays(), "Always", probe, withAnnotation(guest.KeyAgent, "false"))
	waitFor(t, func() bool { return p.currentVM(t).Status.Ready })
	p.annotate(t, guest.KeyDo, "hang")
	waitFor(t, func() bool {
		s, reason := p.condition(t, "Ready")
		return s == corev1.ConditionFalse && reason == "ContainersNotReady"
	})
	require.Equal(t, "true", p.vmi(t).Annotations[guest.KeyHanging])
	p.callSubresource(t, "reset")
	waitFor(t, func() bool { return p.currentVM(t).Status.Ready })
	p.annotate(t, guest.KeyReady, "false")
	waitFor(t, func() bool { return !p.currentVM(t).Status.Ready })
}
