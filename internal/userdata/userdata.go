// Package userdata knows which Secret has a member's cloud-init or Ignition data, and what KubeVirt needs in it. It does no I/O.
package userdata

import (
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Disk names the disk and the volume with the data. It is too long to be the name of a data disk.
const Disk = "control-plane-user-data"

// SecretName returns the Secret of the member with a zero-based index, or "" if it has none.
func SecretName(spec *v1alpha1.VirtualizedControlPlaneSpec, index int) string {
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

// SecretOf returns the Secret that the VM would start with, or "". It differs from the spec's until a rollout reaches the VM.
func SecretOf(vm *kubevirtv1.VirtualMachine) string {
	if vm.Spec.Template == nil {
		return ""
	}
	for i := range vm.Spec.Template.Spec.Volumes {
		switch v := &vm.Spec.Template.Spec.Volumes[i]; {
		case v.Name != Disk:
		case v.CloudInitNoCloud != nil && v.CloudInitNoCloud.UserDataSecretRef != nil:
			return v.CloudInitNoCloud.UserDataSecretRef.Name
		case v.CloudInitConfigDrive != nil && v.CloudInitConfigDrive.UserDataSecretRef != nil:
			return v.CloudInitConfigDrive.UserDataSecretRef.Name
		}
	}
	return ""
}

// Problem returns why a member cannot start with the Secret of that name, or "". secret is nil if it does not exist.
func Problem(name string, secret *corev1.Secret) string {
	switch {
	case secret == nil:
		return "its user data Secret " + name + " does not exist"
	case len(In(secret)) == 0:
		return "its user data Secret " + name + " has nothing under the key userdata"
	default:
		return ""
	}
}

// In returns the user data in a Secret. KubeVirt reads both keys.
func In(secret *corev1.Secret) []byte {
	if data := secret.Data["userdata"]; len(data) > 0 {
		return data
	}
	return secret.Data["userData"]
}
