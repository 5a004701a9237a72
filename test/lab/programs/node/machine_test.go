package node

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	v1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest"
)

// newVMI returns a VMI with a CD "cd", a disk "root" and a NIC "nic", in that order.
func newVMI(edit func(*v1.VirtualMachineInstance)) *v1.VirtualMachineInstance {
	vmi := &v1.VirtualMachineInstance{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{}}}
	vmi.Spec.Domain.Devices = v1.Devices{
		Disks: []v1.Disk{
			{Name: "cd", BootOrder: new(uint(2)), DiskDevice: v1.DiskDevice{CDRom: &v1.CDRomTarget{Bus: v1.DiskBusSATA}}},
			{Name: "root", BootOrder: new(uint(1)), DiskDevice: v1.DiskDevice{Disk: &v1.DiskTarget{Bus: v1.DiskBusVirtio}}},
		},
		Interfaces: []v1.Interface{{Name: "nic"}},
	}
	edit(vmi)
	return vmi
}

func volumeOf(name string, source v1.VolumeSource) v1.Volume {
	return v1.Volume{Name: name, VolumeSource: source}
}

func TestGuestDevicesReflectVMIVolumes(t *testing.T) {
	t.Parallel()
	dataVolume := []metav1.OwnerReference{{Kind: "DataVolume", Controller: new(true)}}
	pvcs := map[string]*corev1.PersistentVolumeClaim{
		"bare":      {},
		"imported":  {ObjectMeta: metav1.ObjectMeta{OwnerReferences: dataVolume}},
		"blank":     {ObjectMeta: metav1.ObjectMeta{OwnerReferences: dataVolume, Annotations: map[string]string{guest.KeyContent: "blank"}}},
		"installer": {ObjectMeta: metav1.ObjectMeta{OwnerReferences: dataVolume, Annotations: map[string]string{guest.KeyContent: "installer after=2s"}}},
	}
	fromDV := func(name string, hotplug bool) v1.VolumeSource {
		return v1.VolumeSource{DataVolume: &v1.DataVolumeSource{Name: name, Hotpluggable: hotplug}}
	}
	hotplugged := func(phase v1.VolumePhase, spec ...v1.Volume) func(*v1.VirtualMachineInstance) {
		return func(vmi *v1.VirtualMachineInstance) {
			vmi.Spec.Volumes = spec
			vmi.Status.VolumeStatus = []v1.VolumeStatus{{Name: "cd", Phase: phase, HotplugVolume: &v1.HotplugVolumeStatus{},
				PersistentVolumeClaimInfo: &v1.PersistentVolumeClaimInfo{ClaimName: "installer"}}}
		}
	}
	cd := volumeOf("cd", fromDV("installer", true))
	volumes := func(vs ...v1.Volume) func(*v1.VirtualMachineInstance) {
		return func(vmi *v1.VirtualMachineInstance) { vmi.Spec.Volumes = vs }
	}
	for name, tc := range map[string]struct {
		edit     func(*v1.VirtualMachineInstance)
		cd, root string
	}{
		"no volumes":            {volumes(), "empty", "empty"},
		"container disks":       {volumes(volumeOf("cd", v1.VolumeSource{ContainerDisk: &v1.ContainerDiskSource{}}), volumeOf("root", v1.VolumeSource{ContainerDisk: &v1.ContainerDiskSource{}})), "live", "os"},
		"imported PVCs":         {volumes(volumeOf("cd", fromDV("imported", false)), volumeOf("root", fromDV("imported", false))), "live", "os"},
		"empty and blank PVCs":  {volumes(volumeOf("cd", fromDV("bare", false)), volumeOf("root", fromDV("blank", false))), "blank", "blank"},
		"missing PVC":           {volumes(volumeOf("root", fromDV("gone", false))), "empty", "blank"},
		"seed and scratch":      {volumes(volumeOf("cd", v1.VolumeSource{CloudInitNoCloud: &v1.CloudInitNoCloudSource{}}), volumeOf("root", v1.VolumeSource{EmptyDisk: &v1.EmptyDiskSource{}})), "data", "blank"},
		"media not mounted yet": {hotplugged(v1.HotplugVolumeAttachedToNode, cd), "empty", "empty"},
		"media without status":  {volumes(cd), "empty", "empty"},
		"media mounted":         {hotplugged(v1.VolumeReady, cd), "installer after=2s then=reboot", "empty"},
		"eject pending":         {hotplugged(v1.VolumeReady), "installer after=2s then=reboot", "empty"},
		"media ejected":         {hotplugged(v1.HotplugVolumeUnMounted), "empty", "empty"},
		"VMI annotation overrides PVC": {func(vmi *v1.VirtualMachineInstance) {
			vmi.Annotations[guest.KeyContentOf+"root"] = "labelled"
			vmi.Spec.Volumes = []v1.Volume{volumeOf("root", fromDV("blank", false))}
		}, "empty", "labelled"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m, err := guestMachine(newVMI(tc.edit), func(name string) *corev1.PersistentVolumeClaim { return pvcs[name] })
			require.NoError(t, err)
			require.Equal(t, guest.BIOS, m.Firmware)
			require.Len(t, m.Devices, 3)
			require.Equal(t, tc.cd, m.Devices[0].Content.String())
			require.Equal(t, tc.root, m.Devices[1].Content.String())
			require.Equal(t, guest.Device{Name: "nic", Kind: guest.NIC, Content: guest.Of(guest.Empty)}, m.Devices[2])
			require.Equal(t, uint(2), m.Devices[0].Order)
		})
	}
}

func TestFirmwareAndRebootPolicyComeFromVMI(t *testing.T) {
	t.Parallel()
	m, err := guestMachine(newVMI(func(vmi *v1.VirtualMachineInstance) {
		vmi.Spec.Domain.Firmware = &v1.Firmware{Bootloader: &v1.Bootloader{EFI: &v1.EFI{}}}
		vmi.Spec.Domain.RebootPolicy = new(v1.RebootPolicyTerminate)
		vmi.Annotations[guest.KeyContentOf+"nic"] = "nonsense"
	}), nil)
	require.ErrorContains(t, err, `"nonsense"`)
	require.Equal(t, guest.UEFI, m.Firmware)
	require.True(t, m.TerminateOnReboot)
}

func TestGuestIsRestoredAfterRestart(t *testing.T) {
	t.Parallel()
	vmi := newVMI(func(vmi *v1.VirtualMachineInstance) {
		vmi.Spec.Volumes = []v1.Volume{volumeOf("root", v1.VolumeSource{ContainerDisk: &v1.ContainerDiskSource{}})}
		addCondition(vmi, v1.VirtualMachineInstancePaused, "", "")
	})
	m, err := guestMachine(vmi, nil)
	require.NoError(t, err)
	now := time.Unix(1000, 0)
	before := guest.Start(m, guest.Behaviour{}, now)
	before.Reset(now, "reset")
	reportGuest(vmi, guestStatus{results: before.Results(now)})

	restored := startOrRestore(vmi, m, guest.Behaviour{}, now.Add(time.Minute))
	require.Equal(t, before.Results(now), restored.Results(now.Add(time.Minute)))
	require.Empty(t, restored.PendingEvents(), "it does not boot again")
	restored.Reset(now.Add(time.Minute), "reset")
	require.Empty(t, restored.PendingEvents(), "it is still paused")
}

func TestPodReadinessReasons(t *testing.T) {
	t.Parallel()
	gate := corev1.PodConditionType("kubevirt.io/virtual-machine-unpaused")
	for name, tc := range map[string]struct {
		ready  bool
		gate   corev1.ConditionStatus
		status corev1.ConditionStatus
		reason string
	}{
		"ready":       {true, corev1.ConditionTrue, corev1.ConditionTrue, ""},
		"probe fails": {false, corev1.ConditionTrue, corev1.ConditionFalse, "ContainersNotReady"},
		"gate closed": {true, corev1.ConditionFalse, corev1.ConditionFalse, "ReadinessGatesNotReady"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := &corev1.Pod{Spec: corev1.PodSpec{ReadinessGates: []corev1.PodReadinessGate{{ConditionType: gate}}}}
			p.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "compute", Ready: tc.ready}}
			setPodCondition(p, corev1.PodCondition{Type: gate, Status: tc.gate})
			_, got := readiness(p)
			require.Equal(t, tc.status, got.Status)
			require.Equal(t, tc.reason, got.Reason)
		})
	}
}
