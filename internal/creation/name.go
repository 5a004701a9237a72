package creation

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// IsManaged reports whether an object has the labels that the controller gives to what it creates for the control plane.
func IsManaged(plane *v1alpha1.VirtualizedControlPlane, o metav1.Object) bool {
	labels := o.GetLabels()
	return labels[markers.ManagedBy] == markers.Product && labels[markers.Cluster] == plane.Name
}

// IsAdoptedVolume reports whether spec.members gives the member that claim.
func IsAdoptedVolume(plane *v1alpha1.VirtualizedControlPlane, memberName, claimName string) bool {
	isClaim := func(v v1alpha1.MemberVolume) bool { return v.ClaimName == claimName }
	return slices.ContainsFunc(plane.Spec.Members, func(m v1alpha1.Member) bool {
		return m.Name == memberName && slices.ContainsFunc(m.Volumes, isClaim)
	})
}

// CheckNames returns a result for each new member whose name, or whose disk's name, belongs to something else. The controller
// takes no such object over, because an installer would wipe it. unlabelled are the namespace's VMs that are not in Existing.
func (r *Request) CheckNames(unlabelled []kubevirtv1.VirtualMachine) (all Results) {
	const taken = "%s %s already exists and does not belong to this control plane"
	for _, vm := range r.Desired {
		if r.findExisting(vm.Name) != nil {
			continue
		}
		if i := slices.IndexFunc(unlabelled, func(other kubevirtv1.VirtualMachine) bool { return other.Name == vm.Name }); i >= 0 {
			if !metav1.IsControlledBy(&unlabelled[i], r.Plane) { // the controller gives its own VM the label back
				all = append(all, Fatal.because(taken, "VirtualMachine", vm.Name).
					withFix("give the control plane another name, or make it from the existing VMs with kubevirt-redfish adopt"))
			}
			continue
		}
		for _, disk := range DataVolumes(r.Plane, vm) {
			if claim := r.findClaim(disk.Name); claim != nil && r.isForeign(vm.Name, claim) {
				all = append(all, Fatal.because(taken, "PersistentVolumeClaim", claim.Name).
					withFix("give the control plane another name, or delete the claim if nothing needs its data"))
			}
		}
	}
	return all
}

// isForeign is false for a claim that is on its way out, and for one that shows any sign of being the member's.
func (r *Request) isForeign(memberName string, claim *corev1.PersistentVolumeClaim) bool {
	isOwn := IsManaged(r.Plane, claim) || claim.Annotations[member.RecordAnnotation] != "" || IsAdoptedVolume(r.Plane, memberName, claim.Name)
	return !isOwn && claim.DeletionTimestamp == nil
}
