package plan

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// ClaimOps writes a reset claim to a VM that has annotations and is still at the resourceVersion.
func ClaimOps(version uint64, claim string) []Operation {
	read := &model.Machine{VM: &model.VM{Meta: model.Meta{ResourceVersion: version}}}
	return append(TestResourceVersion(read), Operation{Op: "add", Path: annotationPath(markers.ResetClaim), Value: claim})
}

// ReleaseClaimOps removes a reset claim unless another has replaced it.
func ReleaseClaimOps(claim string) []Operation { return annotationOps(markers.ResetClaim, claim, "") }
