// Package v1alpha1 holds the types of the API group kubevirt-redfish.io.
//
// The comments of fields are what `kubectl explain` shows. `make generate` makes the CustomResourceDefinitions and the
// deep copies from them. Defaults are the API server's to fill in: code takes objects as it has answered them. The
// package may import API types and apimachinery.
//
// Every integer of a spec needs a CEL rule: the schema alone admits 3.0000000001 and what overflows an int32, and one object
// that cannot be decoded ends the watch of all. Sizes and durations are strings for the same reason.
//
// Read first: [VirtualizedControlPlaneSpec], [MemberStatus], [HostMaintenanceSpec].
//
// +groupName=kubevirt-redfish.io
// +kubebuilder:object:generate=true
package v1alpha1
