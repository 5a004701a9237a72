package member

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// PersistentStateDisk is the Disk in the [Assignment] of a claim with a member's TPM state and EFI variables. It is the
// name that KubeVirt gives that volume in a VMI's status.
const PersistentStateDisk = record.PersistentStateLabel + "-this-vm"

// NextStateAssignment is [Evidence.NextAssignment] for a claim with the member's persistent state. KubeVirt chooses that
// claim by its label, so there is nothing to confirm.
func (e *Evidence) NextStateAssignment(claim *corev1.PersistentVolumeClaim) string {
	o := e.objects
	stored := decodeAssignment(claim)
	next := Assignment{Version: assignmentVersion, Member: o.Name, Disk: PersistentStateDisk, Claim: claim.Name, AcceptedBy: o.Plane.UID}
	isCurrent := stored == next && o.hasLabels(claim)
	if isCurrent || stored.Version > assignmentVersion {
		return ""
	}
	return record.Encode(next)
}
