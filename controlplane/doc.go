// Package controlplane runs the control plane controllers and the eviction guard in one manager.
//
// Its subpackages form layers: v1alpha1 (the API), quorum (the disruption rule), hosting (API reads and writes),
// eviction (one eviction at a time across replicas), and on top vcp (member VMs), target (target cluster health),
// preflight, guard (the webhook) and maintenance (drains). They may import vmpolicy, internal/markers and auth's
// credential rules. They communicate with the BMC server only through Kubernetes objects.
//
// Read first: [Run], quorum.Group, v1alpha1.VirtualizedControlPlaneSpec.
package controlplane
