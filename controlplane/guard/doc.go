// Package guard is the validating webhook on pods/eviction. It makes any drain wait while a control plane cannot spare
// a member. Deleting a member's pod from a node that is being drained counts as an eviction.
// The same webhook refuses to delete the namespace of a protected control plane, or a CRD that is in use.
//
// The PDB counts ready pods and still applies when the guard is down; the guard counts healthy members. Replicas deny
// from their own cache and allow through package eviction. The package may import eviction, quorum and hosting.
//
// Read first: [AddTo], guard.Handle, certificate.sync.
package guard
