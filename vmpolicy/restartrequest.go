package vmpolicy

import (
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// RestartRequested reports whether the annotation [markers.Restart] lists the VMI. A restart gives a member a new UID,
// so an old list has no effect.
func RestartRequested(plane *v1alpha1.VirtualizedControlPlane, vmi types.UID) bool {
	for uid := range strings.SplitSeq(plane.Annotations[markers.Restart], ",") {
		if vmi != "" && strings.TrimSpace(uid) == string(vmi) {
			return true
		}
	}
	return false
}
