// Package preflight implements the commands preflight and fsync-probe. To the checks of controlplane/preflight it adds
// those that a controller must not run for a tenant, because they connect to addresses from a spec, read Secrets, run
// Jobs or rehearse an installation. It also checks a management cluster, whose hosted control planes are pods.
//
// Read first: [NewCommand], [Prober], [Fsync].
package preflight
