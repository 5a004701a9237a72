package vmpolicy

import (
	"cmp"
	"slices"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// MemberName returns the default VM name for a zero-based index.
func MemberName(plane string, index int) string { return plane + "-" + strconv.Itoa(index) }

// NameOf returns the VM name for a zero-based index: the one in spec.members, or else the default. Default names
// that spec.members has taken are skipped.
func NameOf(plane *v1alpha1.VirtualizedControlPlane, index int) string {
	if index < len(plane.Spec.Members) {
		return plane.Spec.Members[index].Name
	}
	for n := len(plane.Spec.Members); n <= index && len(plane.Spec.Members) > 0; n++ {
		if slices.ContainsFunc(plane.Spec.Members, func(m v1alpha1.Member) bool { return m.Name == MemberName(plane.Name, n) }) {
			index++
		}
	}
	return MemberName(plane.Name, index)
}

// memberAt returns the entry of spec.members, or the zero value.
func memberAt(plane *v1alpha1.VirtualizedControlPlane, index int) v1alpha1.Member {
	if index < len(plane.Spec.Members) {
		return plane.Spec.Members[index]
	}
	return v1alpha1.Member{}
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

// Unadopted returns the sorted names of vms, the VMs with plane's cluster label, if none of them is plane's member.
// They are then an unmanaged control plane of the same name, and plane must create nothing.
func Unadopted(plane *v1alpha1.VirtualizedControlPlane, vms []kubevirtv1.VirtualMachine) (names []string) {
	for i := range vms {
		vm := &vms[i]
		if (vm.Labels[markers.ManagedBy] == markers.Product || metav1.IsControlledBy(vm, plane)) && IndexOf(plane, vm.Name) >= 0 {
			return nil
		}
		names = append(names, vm.Name)
	}
	slices.Sort(names)
	return names
}

// IdentityNamespace returns the namespace from which the members' UUIDs and MAC addresses derive. After a restore into another
// namespace, that is still the first one.
func IdentityNamespace(plane *v1alpha1.VirtualizedControlPlane) string {
	return cmp.Or(plane.Annotations[markers.IdentityNamespace], plane.Namespace)
}
