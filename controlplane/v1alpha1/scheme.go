package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// GroupVersion identifies this API.
var GroupVersion = schema.GroupVersion{Group: "kubevirt-redfish.io", Version: "v1alpha1"}

// AddToScheme registers the types. It never fails.
func AddToScheme(s *runtime.Scheme) error {
	s.AddKnownTypes(GroupVersion, &VirtualizedControlPlane{}, &VirtualizedControlPlaneList{}, &HostMaintenance{}, &HostMaintenanceList{})
	metav1.AddToGroupVersion(s, GroupVersion)
	return nil
}
