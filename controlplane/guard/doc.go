// Package guard is the validating webhook on pods/eviction that has anybody's drain wait while a control plane cannot spare
// a member.
//
// The disruption budget counts ready pods and holds when we are away; the guard above it counts healthy members. Every
// replica answers, from its cache. The package may import quorum and hosting.
//
// Read first: [AddTo], then guard.Handle (the answer) and certificate.keep (how the API server comes to trust it).
package guard
