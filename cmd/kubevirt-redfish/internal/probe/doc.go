// Package probe implements the preflight command. It adds the checks that a controller must not run for a tenant,
// because they connect to addresses from a spec, read Secrets or run Jobs.
//
// It imports preflight, imagesource, API types and clients.
//
// Read first: [Prober], [Admit], [Fsync].
package probe
