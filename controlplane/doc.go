// Package controlplane runs the controllers of virtualized control planes and the eviction guard in one manager.
//
// Its folders, each of which may import those before it: v1alpha1 (the API), quorum (who may be taken down; pure), hosting
// (reads and writes); then, side by side, vcp (the members), target (what target clusters say), preflight, guard (the
// webhook) and maintenance (drains). They may import vmpolicy, kubevirt/markers and auth's rules for names and passwords,
// and nothing else of the BMC server, with which they talk through the cluster alone.
//
// Read first: [Run], quorum.Group, v1alpha1.VirtualizedControlPlaneSpec.
package controlplane
