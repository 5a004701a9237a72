// Package controlplane runs the control plane controllers and the eviction guard in one manager.
//
// Its subpackages form layers: v1alpha1 (the API), member (what disks may hold), quorum (the disruption rule), capacity
// (room on the nodes), hosting (API reads and writes) and eviction (one eviction at a time across replicas). On top are the three
// reconcilers of a VirtualizedControlPlane (protection, credentials and vcp), target (target cluster health), preflight, guard
// (the webhook) and maintenance (drains). They may import vmpolicy, auth and internal. They communicate with the BMC server
// only through Kubernetes objects.
//
// Read first: [Run], quorum.Group, v1alpha1.VirtualizedControlPlaneSpec.
package controlplane
