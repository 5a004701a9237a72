package member

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// ClaimKeys lists the annotations and labels of a claim that [Assess] and the controller read.
var ClaimKeys = append([]string{RecordAnnotation, AssignmentAnnotation, markers.Cluster, markers.Member, record.PersistentStateLabel}, record.ClaimKeys...)

func isRestored(claim *corev1.PersistentVolumeClaim) bool { return claimFields(claim).IsRestored() }

// status returns the member's entry in the control plane's status, or the zero value.
func (o *Objects) status() v1alpha1.MemberStatus {
	if o.Plane != nil {
		if i := slices.IndexFunc(o.Plane.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.Name == o.Name }); i >= 0 {
			return o.Plane.Status.Members[i]
		}
	}
	return v1alpha1.MemberStatus{}
}

// UsedMembers returns the names in [UsedAnnotation]. The controller writes that together with its finalizer, even if it is
// empty. A restored control plane that lacks it is from a backup of 0.2.0 or earlier, or of an unused control plane of
// 0.6.0 or earlier. Nothing tells the two apart, so all its members count as used.
func UsedMembers(plane *v1alpha1.VirtualizedControlPlane) []string {
	if list, found := plane.Annotations[UsedAnnotation]; found {
		return strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
	}
	// A backup keeps the finalizers and drops the status.
	existedBefore := slices.Contains(plane.Finalizers, markers.Finalizer) || plane.Labels[record.VeleroRestoreLabel] != ""
	if !existedBefore || len(plane.Status.Members) > 0 {
		return nil
	}
	names := make([]string, plane.Spec.Replicas)
	for i := range names {
		names[i] = vmpolicy.NameOf(plane, i)
	}
	return names
}

// recall loads what the control plane remembers of the member. A replacement ends that history once the old VM is gone.
func (a *assessment) recall() {
	if a.Plane == nil {
		return
	}
	a.Previous = a.status()
	a.listed = slices.Contains(UsedMembers(a.Plane), a.Name) || a.mayBeForgotten()
	r, _ := ReplacementOf(a.Plane) // a malformed record is no consent
	if r == nil || r.Member != a.Name {
		return
	}
	a.Replacing = a.VM != nil && a.VM.UID == r.VM
	if !a.Replacing && (a.Previous.VM == r.VM || a.Previous.VM == "" && r.Stage == StageDeleting) {
		a.Previous, a.listed, a.replaced = v1alpha1.MemberStatus{}, false, true
	}
}

// mayBeForgotten reports whether the control plane was created again around another member's installed disk. This member
// was then probably installed too, and its disks are lost or yet to be restored. A blank disk in their place does no harm, but
// an image would start a second cluster.
func (a *assessment) mayBeForgotten() bool {
	if !HasImage(a.Plane) || a.VM != nil || a.Previous.VM != "" {
		return false
	}
	for _, claim := range a.Claims {
		assignment := AssignmentOf(claim)
		index := vmpolicy.IndexOf(a.Plane, assignment.Member)
		isOfDeclaredMember := index >= 0 && index < int(a.Plane.Spec.Replicas)
		isRetained := assignment.AcceptedBy != a.Plane.UID && claim.DeletionTimestamp == nil
		if isOfDeclaredMember && isRetained && recordOf(claim).State == Installed {
			return true
		}
	}
	return false
}

// wasUsed reports whether the control plane remembers that the member may contain data.
func (a *assessment) wasUsed() bool {
	return a.listed || a.Previous.Installed || a.Previous.Data == v1alpha1.DataUsed || a.hasOldStatus() && a.hasRun()
}

// hasOldStatus reports whether the last status was written by 0.2.0 or earlier, which kept no records.
func (a *assessment) hasOldStatus() bool { return a.Previous.Name != "" && a.Previous.Data == "" }

// isOwnVM reports whether this control plane created the VM, as opposed to a previous one, a restore or the user.
func (a *assessment) isOwnVM() bool {
	return a.VM != nil && metav1.IsControlledBy(a.VM, a.Plane) && !a.VM.CreationTimestamp.Before(&a.Plane.CreationTimestamp)
}

// inferRecord judges a claim that has no record. It is blank only if nothing suggests otherwise, and it was created by a
// release that kept no records.
func (a *assessment) inferRecord(claim *corev1.PersistentVolumeClaim) Record {
	switch {
	case a.VM == nil, a.Plane == nil, isRestored(claim):
		return Record{State: Used}
	case !a.hasOldStatus(), !a.isOwnVM(), claim.CreationTimestamp.Before(&a.Plane.CreationTimestamp):
		return Record{State: Used}
	case a.Previous.Installed, a.Previous.LastDisruption != nil:
		return Record{State: Used}
	case a.Previous.InstallingSince != nil:
		return Record{State: Installing, For: a.VM.UID, Since: a.Previous.InstallingSince.UTC()}
	case a.hasRun():
		return Record{State: Used}
	default:
		return Record{State: Blank, For: a.VM.UID}
	}
}
