package vmpolicy

import (
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// UserDataDisk names the disk and the volume with the data. It is too long to be the name of a data disk.
const UserDataDisk = "control-plane-user-data"

// UserDataSecretName returns the Secret of the member with a zero-based index, or "" if it has none.
func UserDataSecretName(spec *v1alpha1.VirtualizedControlPlaneSpec, index int) string {
	if spec.UserData == nil || index < 0 {
		return ""
	}
	switch names := spec.UserData.SecretNames; {
	case len(names) == 1:
		return names[0]
	case index < len(names):
		return names[index]
	default:
		return ""
	}
}

// UserDataSecretOf returns the Secret that the VM would start with, or "". It differs from the spec's until a rollout reaches the VM.
func UserDataSecretOf(vm *kubevirtv1.VirtualMachine) string {
	if vm.Spec.Template == nil {
		return ""
	}
	for i := range vm.Spec.Template.Spec.Volumes {
		switch v := &vm.Spec.Template.Spec.Volumes[i]; {
		case v.Name != UserDataDisk:
		case v.CloudInitNoCloud != nil && v.CloudInitNoCloud.UserDataSecretRef != nil:
			return v.CloudInitNoCloud.UserDataSecretRef.Name
		case v.CloudInitConfigDrive != nil && v.CloudInitConfigDrive.UserDataSecretRef != nil:
			return v.CloudInitConfigDrive.UserDataSecretRef.Name
		}
	}
	return ""
}

// UserDataProblem returns why a member cannot start with the Secret of that name, or "". secret is nil if it does not exist.
func UserDataProblem(name string, secret *corev1.Secret) string {
	switch {
	case secret == nil:
		return "its user data Secret " + name + " does not exist"
	case len(UserDataIn(secret)) == 0:
		return "its user data Secret " + name + " has nothing under the key userdata"
	default:
		return ""
	}
}

// UserDataIn returns the user data in a Secret. KubeVirt reads both keys.
func UserDataIn(secret *corev1.Secret) []byte {
	if data := secret.Data["userdata"]; len(data) > 0 {
		return data
	}
	return secret.Data["userData"]
}
