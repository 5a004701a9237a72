// Package probe is preflight for the command line: the checks of package preflight, and those that no controller may make for a
// tenant, since they connect to addresses from a spec, read Secrets or run Jobs.
//
// It imports preflight, imagesource, API types and clients.
//
// Read first: [Prober], [Admit], [Fsync].
package probe
