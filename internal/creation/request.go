package creation

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Request describes the members to create, and what exists of them.
type Request struct {
	Plane *v1alpha1.VirtualizedControlPlane
	// Desired are the VMs that the spec describes, and Existing those that the members have now.
	Desired  []*kubevirtv1.VirtualMachine
	Existing []kubevirtv1.VirtualMachine
	// Claims are all those of the namespace.
	Claims []corev1.PersistentVolumeClaim
	// IsReplacement is true if the members get a new VM, after the deletion of the claims named in Deleted.
	IsReplacement bool
	Deleted       []string
}

// DataVolumes returns the disks that the controller creates for a member's desired VM. It leaves out one to which a
// template gives another volume.
func DataVolumes(plane *v1alpha1.VirtualizedControlPlane, vm *kubevirtv1.VirtualMachine) []*cdiv1.DataVolume {
	all := vmpolicy.DataVolumes(plane, vmpolicy.IndexOf(plane, vm.Name))
	return slices.DeleteFunc(all, func(v *cdiv1.DataVolume) bool { return !UsesClaim(vm, v.Name) })
}

// UsesClaim reports whether one of the VM's volumes is that claim.
func UsesClaim(vm *kubevirtv1.VirtualMachine, name string) bool {
	return vm.Spec.Template != nil && slices.ContainsFunc(vm.Spec.Template.Spec.Volumes, func(v kubevirtv1.Volume) bool { return vmpolicy.ClaimName(v) == name })
}

// NewDisks returns the disks that CDI has yet to create or to finish.
func (r *Request) NewDisks() (disks []*cdiv1.DataVolume) {
	for _, vm := range r.Desired {
		for _, disk := range DataVolumes(r.Plane, vm) {
			if r.isNew(vm.Name, disk.Name) {
				disks = append(disks, disk)
			}
		}
	}
	return disks
}

func (r *Request) isNew(memberName, claimName string) bool {
	claim := r.findClaim(claimName)
	if r.IsReplacement { // a claim that stays was created after an earlier run had deleted its predecessor
		return claim == nil || slices.Contains(r.Deleted, claimName)
	}
	if claim != nil {
		return member.IsUnpopulated(claim)
	}
	// A restore or a storage migration gives a member another claim, and the controller leaves it at that.
	existing := r.findExisting(memberName)
	isRoot := claimName == vmpolicy.DataVolumes(r.Plane, vmpolicy.IndexOf(r.Plane, memberName))[0].Name
	hasOtherRoot := isRoot && existing != nil && !UsesClaim(existing, claimName)
	return !hasOtherRoot
}

// findClaim returns nil if the claim does not exist.
func (r *Request) findClaim(name string) *corev1.PersistentVolumeClaim {
	if i := slices.IndexFunc(r.Claims, func(c corev1.PersistentVolumeClaim) bool { return c.Name == name }); i >= 0 {
		return &r.Claims[i]
	}
	return nil
}

// findExisting returns nil if the member has no VM.
func (r *Request) findExisting(name string) *kubevirtv1.VirtualMachine {
	if i := slices.IndexFunc(r.Existing, func(vm kubevirtv1.VirtualMachine) bool { return vm.Name == name }); i >= 0 {
		return &r.Existing[i]
	}
	return nil
}
