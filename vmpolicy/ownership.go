package vmpolicy

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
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
