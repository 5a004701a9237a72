// Package v1alpha1 holds the types of the API group kubevirt-redfish.io.
//
// The comments of fields are what `kubectl explain` shows. `make generate` makes the CustomResourceDefinitions and the
// deep copies from them. Defaults are the API server's to fill in: code takes objects as it has answered them. The
// package may import API types and apimachinery.
//
// Read first: [VirtualizedControlPlaneSpec], [MemberStatus], [HostMaintenanceSpec].
//
// +groupName=kubevirt-redfish.io
// +kubebuilder:object:generate=true
package v1alpha1
