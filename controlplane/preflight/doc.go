// Package preflight checks whether a hosting cluster can run a VirtualizedControlPlane, and maintains the
// PreflightPassed condition.
//
// It reads everything first, then runs pure checks, one file per topic. In the controller it contacts only the API
// server and DNS: checks that connect to addresses from a spec need a [User], or belong in the CLI. The command replace
// runs the same checks for one member's new VM. It may import the other packages under controlplane, vmpolicy and the
// shared packages under internal.
//
// Read first: [Read], [ReadReplacement], [Facts.Check], [Result].
package preflight
