package creation

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// IsManaged reports whether an object has the labels that the controller gives to what it creates for the control plane.
func IsManaged(plane *v1alpha1.VirtualizedControlPlane, o metav1.Object) bool {
	labels := o.GetLabels()
	return labels[markers.ManagedBy] == markers.Product && labels[markers.Cluster] == plane.Name
}

// IsForeign reports whether the controller leaves an object alone, although it needs that name. It takes back one that
// has lost only its labels or only its owner.
func IsForeign(plane *v1alpha1.VirtualizedControlPlane, o metav1.Object) bool {
	return !IsManaged(plane, o) && !metav1.IsControlledBy(o, plane)
}

// IsAdoptedVolume reports whether spec.members gives the member that claim.
func IsAdoptedVolume(plane *v1alpha1.VirtualizedControlPlane, memberName, claimName string) bool {
	isClaim := func(v v1alpha1.MemberVolume) bool { return v.ClaimName == claimName }
	return slices.ContainsFunc(plane.Spec.Members, func(m v1alpha1.Member) bool {
		return m.Name == memberName && slices.ContainsFunc(m.Volumes, isClaim)
	})
}

// CheckNames returns a result for the objects that already have a name that the control plane needs. unlabelled are the
// namespace's VMs that are not in Existing, and budgets are its PodDisruptionBudgets.
func (r *Request) CheckNames(unlabelled []kubevirtv1.VirtualMachine, budgets []policyv1.PodDisruptionBudget) (all Results) {
	for i := range budgets {
		if budgets[i].Name == r.Plane.Name && IsForeign(r.Plane, &budgets[i]) {
			all = append(all, nameTaken("PodDisruptionBudget", r.Plane.Name).withFix(fixName))
		}
	}
	var absent []string
	for _, vm := range r.Desired {
		i := slices.IndexFunc(unlabelled, func(other kubevirtv1.VirtualMachine) bool { return other.Name == vm.Name })
		if i >= 0 && IsForeign(r.Plane, &unlabelled[i]) {
			all = append(all, nameTaken("VirtualMachine", vm.Name).withFix(fixName+", or make it from the existing VMs with kubevirt-redfish adopt"))
		}
		if i < 0 && r.findExisting(vm.Name) == nil {
			absent = append(absent, vm.Name)
		}
	}
	return append(all, r.checkDisksOf(absent)...)
}

const fixName = "give the control plane another name"

func nameTaken(kind, name string) Result {
	return Fatal.because("%s %s already exists and does not belong to this control plane", kind, name)
}

// checkDisksOf takes members without a VM. They get none on a foreign claim, and only with a confirmation on one that an
// earlier control plane has left.
func (r *Request) checkDisksOf(absent []string) (all Results) {
	claims := map[string]*corev1.PersistentVolumeClaim{}
	for i := range r.Claims {
		claims[r.Claims[i].Name] = &r.Claims[i]
	}
	var held, heldClaims []string
	for _, name := range absent {
		evidence := member.Assess(&member.Objects{Name: name, Plane: r.Plane, Claims: claims}, time.Time{}) // no disk becomes blank with time
		if foreign := r.findForeignClaim(name, evidence); foreign != "" {
			all = append(all, nameTaken("PersistentVolumeClaim", foreign).withFix(fixName+", or delete the claim if nothing needs its data"))
		} else if evidence.Token != "" {
			held = append(held, name)
			for i := range evidence.Disks {
				heldClaims = append(heldClaims, evidence.Disks[i].ClaimName)
			}
		}
	}
	if held == nil {
		return all
	}
	const listed = 6
	return append(all, Fatal.because("the controller creates no VM for %s without a confirmation, because these disks may have been used before: %s",
		text.Join(held, ", ", listed), text.Join(heldClaims, ", ", listed)).
		withFix("to use them as they are, apply the spec and confirm it as the Progressing condition describes; "+
			"for a new cluster, use another name, or delete their DataVolumes and PersistentVolumeClaims"))
}

// findForeignClaim returns the name of a claim that exists although the controller has yet to create it, or "".
func (r *Request) findForeignClaim(memberName string, evidence *member.Evidence) string {
	for _, disk := range vmpolicy.DataVolumes(r.Plane, vmpolicy.IndexOf(r.Plane, memberName)) {
		claim := r.findClaim(disk.Name)
		if claim == nil || claim.DeletionTimestamp != nil || !evidence.NeedsCreation(disk.Name) {
			continue
		}
		// CDI copies a DataVolume's labels to the claim, but overwrites the one that says who manages it.
		isOwn := claim.Labels[markers.Cluster] == r.Plane.Name || IsAdoptedVolume(r.Plane, memberName, disk.Name)
		if !isOwn {
			return disk.Name
		}
	}
	return ""
}
