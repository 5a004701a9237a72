// Package v1alpha1 defines the API group kubevirt-redfish.io.
//
// Field comments appear in `kubectl explain`. Run `make generate` to update the CRDs and deep copies. Code expects
// objects that the API server has defaulted. The package may import API types and apimachinery.
//
// Every integer in a spec needs a CEL rule: the schema alone accepts 3.0000000001 and int32 overflows, and one
// undecodable object breaks the watch for all. Sizes and durations are strings for the same reason.
//
// Every reason of a condition is a constant in reason.go, and its comment becomes the manual's explanation.
//
// Read first: [VirtualizedControlPlaneSpec], [MemberStatus], [HostMaintenanceSpec].
//
// +groupName=kubevirt-redfish.io
// +kubebuilder:object:generate=true
package v1alpha1
