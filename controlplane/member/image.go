package member

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// HasImage reports whether the control plane's new root disks start from an image.
func HasImage(plane *v1alpha1.VirtualizedControlPlane) bool {
	return plane.Spec.RootDisk.Source != nil || plane.Spec.RootDisk.SourceRef != nil
}

// ImageClaim returns the name of the member's claim that gets the image if there is one, or "" if name is no member's.
// For an adopted member it can differ from [vmpolicy.RootClaim], which names the claim that records the installation.
func ImageClaim(plane *v1alpha1.VirtualizedControlPlane, name string) string {
	index := vmpolicy.IndexOf(plane, name)
	if index < 0 {
		return ""
	}
	return vmpolicy.DataVolumes(plane, index)[0].Name
}
