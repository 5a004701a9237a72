// Package eviction serializes the evictions and deletions of members' pods across all controller replicas.
//
// The decision is in package quorum. This package repeats it on live objects and records it in a Lease, with a
// precondition. It may import quorum and hosting.
//
// Read first: [Gate.Admit], [Gate.Evict].
package eviction
