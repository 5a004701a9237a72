// Package managed has what the three reconcilers of a VirtualizedControlPlane share: protection, credentials, and the rollout
// in package vcp.
//
// Each has a queue of its own, so that none waits for another's slow request. They learn of each other's work from the
// objects, and the rollout also from [Outcomes], because it reports everybody's failures.
//
// The package may import hosting, quorum and their imports.
//
// Read first: [Env], [Scope], [Outcomes].
package managed
