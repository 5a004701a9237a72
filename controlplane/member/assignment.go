package member

import (
	"cmp"
	"encoding/json"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// AssignmentAnnotation holds an [Assignment] on a PersistentVolumeClaim. The labels [markers.Cluster] and
// [markers.Member] go with it, so that the claim can be found.
const AssignmentAnnotation = markers.Prefix + "member-disk"

const assignmentVersion = 1

// Assignment says which disk of which member a claim is. A restore or a storage migration gives a disk another claim, and
// only the assignment still tells which once the VM and the control plane are gone.
type Assignment struct {
	Version int    `json:"v"`
	Member  string `json:"member"`
	Disk    string `json:"disk"`
	// Claim is the claim's own name, because snapshots and clones copy annotations.
	Claim string `json:"claim"`
	// AcceptedBy is the UID of the control plane that has accepted the claim's content. It is empty while the member uses
	// the claim with a [Fault].
	AcceptedBy types.UID `json:"acceptedBy,omitempty"`
	// ConfirmedBy is the UID of the control plane whose confirmation has named the claim, if its spec does not create it.
	ConfirmedBy types.UID `json:"confirmedBy,omitempty"`
	// Superseded is true once another claim has taken this one's place.
	Superseded bool `json:"superseded,omitempty"`
}

// AssignmentOf returns the zero value unless the claim, which may be nil, has a valid assignment of its own.
func AssignmentOf(claim *corev1.PersistentVolumeClaim) Assignment {
	if a := decodeAssignment(claim); claim != nil && a.isValidFor(claim.Name) {
		return a
	}
	return Assignment{}
}

func (a Assignment) isValidFor(claimName string) bool {
	return a.Version == assignmentVersion && a.Claim == claimName
}

func decodeAssignment(claim *corev1.PersistentVolumeClaim) (a Assignment) {
	if claim == nil || claim.Annotations[AssignmentAnnotation] == "" {
		return a
	}
	if json.Unmarshal([]byte(claim.Annotations[AssignmentAnnotation]), &a) != nil && a.Version <= assignmentVersion {
		return Assignment{}
	}
	return a
}

// isAccepted reports whether the claim is the last one that a control plane has accepted for the disk.
func (a Assignment) isAccepted() bool { return a.AcceptedBy != "" && !a.Superseded }

// isDoubtful reports whether the claim is known not to be that one.
func (a Assignment) isDoubtful() bool { return a != Assignment{} && !a.isAccepted() }

// assignedClaims returns the claims of a disk that are not superseded, the newest first.
func (o *Objects) assignedClaims(disk string, except ...string) (claims []*corev1.PersistentVolumeClaim) {
	for _, claim := range o.Claims {
		if claim.Labels[markers.Member] != o.Name || slices.Contains(except, claim.Name) {
			continue
		}
		if a := AssignmentOf(claim); a.Member == o.Name && a.Disk == disk && !a.Superseded {
			claims = append(claims, claim)
		}
	}
	slices.SortFunc(claims, func(a, b *corev1.PersistentVolumeClaim) int {
		return cmp.Or(b.CreationTimestamp.Compare(a.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	return claims
}

// acceptedClaim returns the last claim that a control plane has accepted for the disk, or nil.
func (o *Objects) acceptedClaim(disk string) *corev1.PersistentVolumeClaim {
	for _, claim := range o.assignedClaims(disk) {
		if AssignmentOf(claim).isAccepted() {
			return claim
		}
	}
	return nil
}

// lastClaim returns the existing claim that the member last used for a disk, or nil. One that is not accepted came after
// the accepted one, or it would be superseded.
func (a *assessment) lastClaim(d *Disk) *corev1.PersistentVolumeClaim {
	for _, claim := range a.assignedClaims(d.Name) {
		if !AssignmentOf(claim).isAccepted() {
			return claim
		}
	}
	return cmp.Or(a.Claims[d.known.ClaimName], a.acceptedClaim(d.Name))
}

// UseLastClaims gives a new VM the claims that the member last used, in place of those that the spec names.
func (e *Evidence) UseLastClaims(vm *kubevirtv1.VirtualMachine) {
	for i := range vm.Spec.Template.Spec.Volumes {
		volume := &vm.Spec.Template.Spec.Volumes[i]
		if d := e.Disk(volume.Name); d != nil && d.ClaimName != vmpolicy.ClaimName(*volume) {
			claim := corev1.PersistentVolumeClaimVolumeSource{ClaimName: d.ClaimName}
			volume.VolumeSource = kubevirtv1.VolumeSource{PersistentVolumeClaim: &kubevirtv1.PersistentVolumeClaimVolumeSource{PersistentVolumeClaimVolumeSource: claim}}
		}
	}
}

// NextAssignment returns the assignment that the controller should write to the disk's claim, or "" if there is nothing
// to write.
func (e *Evidence) NextAssignment(d *Disk) string {
	next, found := e.assignmentFor(d)
	if !found || next == d.assignment && e.objects.hasLabels(d.Claim) {
		return ""
	}
	return record.Encode(next)
}

func (o *Objects) hasLabels(claim *corev1.PersistentVolumeClaim) bool {
	return claim.Labels[markers.Cluster] == o.Plane.Name && claim.Labels[markers.Member] == o.Name
}

func (e *Evidence) assignmentFor(d *Disk) (next Assignment, found bool) {
	if d.Claim == nil || d.IsTerminating() || d.awaitsStatus || d.hasNewerAssignment {
		return next, false
	}
	next = Assignment{Version: assignmentVersion, Member: e.objects.Name, Disk: d.Name, Claim: d.ClaimName}
	next.ConfirmedBy = d.assignment.ConfirmedBy
	if d.Fault == "" {
		next.AcceptedBy = e.objects.Plane.UID
	}
	// A claim that is only in the VM's template may be the blank destination of an interrupted storage migration.
	return next, d.Fault != Replaced || e.objects.isRunning()
}

// ConfirmedAssignment returns the assignment that records the user's confirmation of the disk's claim, or "" if there is
// nothing to write. It does not accept the claim, so it waits for neither the status nor the VM, which spend the token.
func (e *Evidence) ConfirmedAssignment(d *Disk) string {
	if !d.isConfirmed || d.hasNewerAssignment || d.assignment.ConfirmedBy == e.objects.Plane.UID {
		return ""
	}
	next := cmp.Or(d.assignment, Assignment{Version: assignmentVersion, Member: e.objects.Name, Disk: d.Name, Claim: d.ClaimName})
	next.ConfirmedBy = e.objects.Plane.UID
	return record.Encode(next)
}

// Superseded returns the claims whose place the disk's claim has taken, each with its next annotation. The accepted claim
// stays so until another is, because going back to it is the way to undo a restore.
func (e *Evidence) Superseded(d *Disk) map[*corev1.PersistentVolumeClaim]string {
	own, found := e.assignmentFor(d)
	if !found || own != d.assignment { // its own annotation is written first, so that the disk never has no claim
		return nil
	}
	all := map[*corev1.PersistentVolumeClaim]string{}
	for _, claim := range e.objects.assignedClaims(d.Name, d.ClaimName) {
		if other := AssignmentOf(claim); own.isAccepted() || !other.isAccepted() {
			other.Superseded = true
			all[claim] = record.Encode(other)
		}
	}
	return all
}
