package virt

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/apimachinery/pkg/util/uuid"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// launcherTimeout is how long a launcher waits for its guest, hotpluggable volumes included.
const launcherTimeout = 240 * time.Second

// syncHotplug carries changes of hotpluggable volumes from a VM to its running instance, as virt-controller does
// while the declarative gate is on and the older one is not.
func (v *Virt) syncHotplug(vm *vmObject, vmi *vmiObject) error {
	strategy := vm.Spec.UpdateVolumesStrategy
	if vmi == nil || !vmi.IsRunning() || vmi.DeletionTimestamp != nil || !v.gate(DeclarativeHotplugGate) || v.gate(HotplugGate) ||
		(strategy != nil && *strategy == kubevirtv1.UpdateVolumesStrategyMigration) {
		return nil
	}
	volumes := hotpluggedVolumes(&vm.Spec.Template.Spec, vmi)
	disks := hotpluggedDisks(&vm.Spec.Template.Spec, &vmi.Spec, volumes)
	if equality.Semantic.DeepEqual(volumes, vmi.Spec.Volumes) && equality.Semantic.DeepEqual(disks, vmi.Spec.Domain.Devices.Disks) {
		return nil
	}
	_, err := change(v.Store, resource.VirtualMachineInstances, keyOf(vmi), spec, func(cur *vmiObject) error {
		if cur.UID != vmi.UID || !equality.Semantic.DeepEqual(cur.Spec, vmi.Spec) {
			return errStop // the change that came between brings us back
		}
		cur.Spec.Volumes, cur.Spec.Domain.Devices.Disks = volumes, disks
		return nil
	})
	return ignoreNotFound(err)
}

// hotpluggedVolumes are the volumes that an instance should have. One that is replaced goes first, and its successor
// comes when nothing is left of it.
func hotpluggedVolumes(want *kubevirtv1.VirtualMachineInstanceSpec, vmi *vmiObject) []kubevirtv1.Volume {
	var volumes []kubevirtv1.Volume
	for i := range vmi.Spec.Volumes {
		have := &vmi.Spec.Volumes[i]
		if hotpluggable(have) {
			vol := volumeNamed(want.Volumes, have.Name)
			if vol == nil || (hotpluggable(vol) && !equality.Semantic.DeepEqual(vol, have)) {
				continue
			}
		}
		volumes = append(volumes, *have)
	}
	for i := range want.Volumes {
		vol := &want.Volumes[i]
		if hotpluggable(vol) && volumeNamed(vmi.Spec.Volumes, vol.Name) == nil && volumeStatusOf(vmi, vol.Name) == nil {
			volumes = append(volumes, *vol)
		}
	}
	return volumes
}

// hotpluggedDisks follow their volumes; drives stay.
func hotpluggedDisks(want, have *kubevirtv1.VirtualMachineInstanceSpec, volumes []kubevirtv1.Volume) []kubevirtv1.Disk {
	var disks []kubevirtv1.Disk
	for _, d := range have.Domain.Devices.Disks {
		if volumeNamed(volumes, d.Name) == nil {
			wanted := diskNamed(want.Domain.Devices.Disks, d.Name)
			replaced := volumeNamed(want.Volumes, d.Name) != nil
			if wanted == nil || (replaced && (wanted.CDRom == nil || d.CDRom == nil)) {
				continue
			}
		}
		disks = append(disks, d)
	}
	for _, d := range want.Domain.Devices.Disks {
		if vol := volumeNamed(volumes, d.Name); vol != nil && hotpluggable(vol) && diskNamed(have.Domain.Devices.Disks, d.Name) == nil {
			disks = append(disks, d)
		}
	}
	return disks
}

func diskNamed(disks []kubevirtv1.Disk, name string) *kubevirtv1.Disk {
	for i := range disks {
		if disks[i].Name == name {
			return &disks[i]
		}
	}
	return nil
}

func volumeStatusOf(vmi *vmiObject, name string) *kubevirtv1.VolumeStatus {
	for i := range vmi.Status.VolumeStatus {
		if vmi.Status.VolumeStatus[i].Name == name {
			return &vmi.Status.VolumeStatus[i]
		}
	}
	return nil
}

// plugged is what the guest finds in a device: a hotplugged volume from when it is mounted until it is unmounted,
// whatever the spec says meanwhile.
func plugged(vmi *vmiObject, name string) *kubevirtv1.Volume {
	vol, s := volumeNamed(vmi.Spec.Volumes, name), volumeStatusOf(vmi, name)
	switch {
	case s == nil || s.HotplugVolume == nil:
		if vol != nil && hotpluggable(vol) {
			return nil
		}
		return vol
	case !mounted(s) || s.PersistentVolumeClaimInfo == nil:
		return nil
	}
	claim := &kubevirtv1.PersistentVolumeClaimVolumeSource{}
	claim.ClaimName = s.PersistentVolumeClaimInfo.ClaimName
	return &kubevirtv1.Volume{Name: name, VolumeSource: kubevirtv1.VolumeSource{PersistentVolumeClaim: claim}}
}

func mounted(s *kubevirtv1.VolumeStatus) bool {
	return s.Phase == kubevirtv1.HotplugVolumeMounted || s.Phase == kubevirtv1.VolumeReady
}

// allMounted tells whether an instance has all that it waits for before it gets power.
func allMounted(vmi *vmiObject) bool {
	return !slices.ContainsFunc(vmi.Spec.Volumes, func(vol kubevirtv1.Volume) bool {
		s := volumeStatusOf(vmi, vol.Name)
		return hotpluggable(&vol) && (s == nil || !mounted(s))
	})
}

// plug moves the hotplugged volumes of an instance one step on, those whose time has come.
func (v *Virt) plug(vmi *vmiObject) error {
	if v.nodeDown(vmi.Status.NodeName) {
		return nil
	}
	for i := range vmi.Spec.Volumes {
		if vol := &vmi.Spec.Volumes[i]; hotpluggable(vol) && volumeStatusOf(vmi, vol.Name) == nil {
			if err := v.plugStep(vmi, kubevirtv1.VolumeStatus{Name: vol.Name, HotplugVolume: &kubevirtv1.HotplugVolumeStatus{}}); err != nil {
				return err
			}
		}
	}
	for _, s := range vmi.Status.VolumeStatus {
		if s.HotplugVolume != nil {
			if err := v.plugStep(vmi, s); err != nil {
				return err
			}
		}
	}
	return nil
}

// gone is the end of a volume's status.
const gone kubevirtv1.VolumePhase = "gone"

func (v *Virt) plugStep(vmi *vmiObject, s kubevirtv1.VolumeStatus) error {
	next := v.nextPhase(vmi, &s)
	var in time.Duration
	v.guests.use(keyOf(vmi), vmi.UID, func(i *instance) { in = i.step(s.Name, s.Phase, v.Clock.Now()) })
	if next == s.Phase || (s.Phase != "" && v.waits(vmi, v.Delays.Hotplug-in)) {
		return nil
	}
	if err := v.attachmentPod(vmi, &s, next); err != nil {
		return err
	}
	s.Phase = next
	s.Reason, s.Message = phaseTexts(&s)
	if vol := volumeNamed(vmi.Spec.Volumes, s.Name); vol != nil {
		s.PersistentVolumeClaimInfo = v.claimInfo(vmi.Namespace, claimName(vol))
	}
	if next == kubevirtv1.VolumeReady {
		s.Target = targets(&vmi.Spec)[s.Name]
	}
	return v.changeVMI(vmi, func(vmi *vmiObject) {
		if vmi.IsFinal() {
			return
		}
		list := slices.DeleteFunc(vmi.Status.VolumeStatus, func(o kubevirtv1.VolumeStatus) bool { return o.Name == s.Name })
		if next != gone {
			list = append(list, s)
		}
		slices.SortFunc(list, func(a, b kubevirtv1.VolumeStatus) int { return strings.Compare(a.Name, b.Name) })
		vmi.Status.VolumeStatus = list
	})
}

// nextPhase is where a volume goes from where it is; the same phase when it stays.
func (v *Virt) nextPhase(vmi *vmiObject, s *kubevirtv1.VolumeStatus) kubevirtv1.VolumePhase {
	vol := volumeNamed(vmi.Spec.Volumes, s.Name)
	wanted := vol != nil && hotpluggable(vol) && (s.PersistentVolumeClaimInfo == nil || s.PersistentVolumeClaimInfo.ClaimName == claimName(vol))
	switch s.Phase {
	case kubevirtv1.HotplugVolumeUnMounted:
		return gone
	case kubevirtv1.HotplugVolumeMounted, kubevirtv1.VolumeReady:
		switch {
		case !wanted && v.holdsTray(vmi):
			return s.Phase
		case !wanted:
			return kubevirtv1.HotplugVolumeUnMounted
		case vmi.IsRunning():
			return kubevirtv1.VolumeReady
		}
		return s.Phase
	}
	if !wanted {
		return gone
	}
	state, _ := v.volumeState(vmi, vol)
	switch {
	case state != volumesReady:
		return kubevirtv1.VolumePending
	case s.Phase == kubevirtv1.VolumeBound:
		return kubevirtv1.HotplugVolumeAttachedToNode
	case s.Phase == kubevirtv1.HotplugVolumeAttachedToNode:
		return kubevirtv1.HotplugVolumeMounted
	}
	return kubevirtv1.VolumeBound
}

func (v *Virt) holdsTray(vmi *vmiObject) bool {
	held := false
	v.guests.use(keyOf(vmi), vmi.UID, func(in *instance) { held = in.guest != nil && in.guest.HoldsTray(v.Clock.Now()) })
	return held
}

func phaseTexts(s *kubevirtv1.VolumeStatus) (reason, message string) {
	switch s.Phase {
	case kubevirtv1.VolumePending:
		return "PVCNotReady", "PVC is in phase ClaimPending"
	case kubevirtv1.VolumeBound:
		return "PVCNotReady", "PVC is in phase Bound"
	case kubevirtv1.HotplugVolumeAttachedToNode:
		return "SuccessfulCreate", fmt.Sprintf("Created hotplug attachment pod %s, for volume %s", s.HotplugVolume.AttachPodName, s.Name)
	case kubevirtv1.HotplugVolumeMounted:
		return "VolumeMountedToPod", fmt.Sprintf("Volume %s has been mounted in virt-launcher pod", s.Name)
	case kubevirtv1.HotplugVolumeUnMounted:
		return "VolumeUnMountedFromPod", fmt.Sprintf("Volume %s has been unmounted from virt-launcher pod", s.Name)
	}
	return "VolumeReady", fmt.Sprintf("Successfully attach hotplugged volume %s to VM", s.Name)
}

// attachmentPod makes or removes the pod that brings a volume to the node. KubeVirt has one for all volumes of an
// instance and replaces it; here each volume has its own.
func (v *Virt) attachmentPod(vmi *vmiObject, s *kubevirtv1.VolumeStatus, next kubevirtv1.VolumePhase) error {
	switch next {
	case gone:
		if s.HotplugVolume.AttachPodName == "" {
			return nil
		}
		zero := int64(0)
		key := store.Key{Namespace: vmi.Namespace, Name: s.HotplugVolume.AttachPodName}
		_, _, err := v.Store.Delete(resource.Pods, key, metav1.DeleteOptions{GracePeriodSeconds: &zero})
		return ignoreNotFound(err)
	case kubevirtv1.HotplugVolumeAttachedToNode:
		launcher, err := v.launcher(vmi)
		if err != nil || launcher == nil {
			return err
		}
		pod := v.newAttachmentPod(vmi, launcher)
		s.HotplugVolume.AttachPodName, s.HotplugVolume.AttachPodUID = pod.Name, pod.UID
		return create(v.Store, resource.Pods, pod)
	}
	return nil
}

func (v *Virt) newAttachmentPod(vmi *vmiObject, launcher *corev1.Pod) *corev1.Pod {
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Name: "hp-volume-" + rand.String(5), Namespace: vmi.Namespace, UID: uuid.NewUUID(),
			Labels:          map[string]string{kubevirtv1.AppLabel: "hotplug-disk"},
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(launcher, resource.Pods.GVK())},
		},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "hotplug-disk", Image: launcher.Spec.Containers[0].Image}}},
	}
	v.setPodRunning(pod, vmi.Status.NodeName)
	v.setPodReady(pod, podReadiness{status: corev1.ConditionTrue})
	return pod
}
