// Package preflight checks whether a hosting cluster can run a VirtualizedControlPlane, and maintains the
// PreflightPassed condition.
//
// It reads everything first, then runs pure checks, one file per topic. In the controller it contacts only the API
// server and DNS: checks that connect to addresses from a spec belong in the CLI. Those that it shares with the command
// replace are in internal/creation. It may import v1alpha1, hosting, capacity, vmpolicy and the shared packages under internal.
//
// Read first: [Read], [Facts.Check], [Result].
package preflight
