package vmpolicy

import "github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"

// GivenBMCSecret returns the Secret in spec.bmc.secretNames for a declared member, or "" if the controller generates one.
func GivenBMCSecret(plane *v1alpha1.VirtualizedControlPlane, memberName string) string {
	names := plane.Spec.BMC.SecretNames
	if len(names) == 1 {
		return names[0]
	}
	if index := IndexOf(plane, memberName); index < len(names) {
		return names[index]
	}
	return ""
}
