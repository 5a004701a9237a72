package vmpolicy

import (
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

func (b builder) addUserData(spec *kubevirtv1.VirtualMachineInstanceSpec) {
	name := UserDataSecretName(b.spec, b.index)
	if name == "" {
		return
	}
	// KubeVirt needs only one of the two keys, so the network data is optional.
	user, network := &corev1.LocalObjectReference{Name: name}, &corev1.LocalObjectReference{Name: name}
	volume := kubevirtv1.Volume{Name: UserDataDisk}
	if b.spec.UserData.DataSource == v1alpha1.UserDataConfigDrive {
		volume.CloudInitConfigDrive = &kubevirtv1.CloudInitConfigDriveSource{UserDataSecretRef: user, NetworkDataSecretRef: network}
	} else {
		volume.CloudInitNoCloud = &kubevirtv1.CloudInitNoCloudSource{UserDataSecretRef: user, NetworkDataSecretRef: network}
	}
	spec.Volumes = append(spec.Volumes, volume)
	spec.Domain.Devices.Disks = append(spec.Domain.Devices.Disks, kubevirtv1.Disk{
		Name: UserDataDisk, DiskDevice: kubevirtv1.DiskDevice{Disk: &kubevirtv1.DiskTarget{Bus: kubevirtv1.DiskBusVirtio}},
	})
}
