package plan

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// ClaimOps writes a reset claim to a VM that is still at the resourceVersion.
func ClaimOps(m *model.Machine, version uint64, claim string) []Operation {
	ops := TestResourceVersion(m.WithVMVersion(version))
	if !m.VM.HasAnnotations {
		ops = append(ops, testAbsent("/metadata/annotations"), Operation{Op: "add", Path: "/metadata/annotations", Value: map[string]string{}})
	}
	return append(ops, Operation{Op: "add", Path: annotationPath(markers.ResetClaim), Value: claim})
}

// ReleaseClaimOps removes a reset claim unless another has replaced it. It leaves remaining in its place, unless that is "".
func ReleaseClaimOps(claim, remaining string) []Operation {
	return annotationOps(markers.ResetClaim, claim, remaining)
}
