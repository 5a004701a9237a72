// Package guard is the validating webhook on pods/eviction. It makes any drain wait while a control plane cannot spare
// a member.
//
// The PDB counts ready pods and still applies when the guard is down; the guard counts healthy members. Every replica
// responds from its own cache. The package may import quorum and hosting.
//
// Read first: [AddTo], guard.Handle, certificate.sync.
package guard
