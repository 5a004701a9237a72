// Package controlplane runs the control plane controllers and the eviction guard in one manager.
//
// Its subpackages form layers: v1alpha1 (the API), member (what disks may hold), quorum (the disruption rule), capacity
// (room on the nodes), hosting (API reads and writes), eviction (one eviction at a time across replicas), and on top vcp
// (the rollout) with protection and credentials, target (target cluster health), preflight, guard (the webhook) and maintenance (drains). They may import
// vmpolicy, auth and internal. They communicate with the BMC server only through Kubernetes objects.
//
// Read first: [Run], quorum.Group, v1alpha1.VirtualizedControlPlaneSpec.
package controlplane
