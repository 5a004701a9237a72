package vmpolicy

import (
	"strconv"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// MemberName returns the default VM name for a zero-based index.
func MemberName(plane string, index int) string { return plane + "-" + strconv.Itoa(index) }

// NameOf returns the VM name for a zero-based index: the one in spec.members, or else the default.
func NameOf(plane *v1alpha1.VirtualizedControlPlane, index int) string {
	if index < len(plane.Spec.Members) {
		return plane.Spec.Members[index].Name
	}
	return MemberName(plane.Name, index)
}

// IndexOf returns the index of the named member, which may be beyond spec.replicas, or -1 if no member has that name.
func IndexOf(plane *v1alpha1.VirtualizedControlPlane, name string) int {
	for i := range MaxMembers {
		if name == NameOf(plane, i) {
			return i
		}
	}
	return -1
}
