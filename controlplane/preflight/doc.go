// Package preflight tells whether a hosting cluster has what a VirtualizedControlPlane needs, and keeps its condition
// PreflightPassed.
//
// It reads first and then judges by pure functions, a file for each subject. It talks to the API server and to DNS alone, and
// reads no Secret: checks that connect to addresses from a spec belong to the command line. It may import v1alpha1, hosting
// and vmpolicy.
//
// Read first: [Read], [Facts.Check], [Result].
package preflight
