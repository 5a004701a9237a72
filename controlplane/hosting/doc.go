// Package hosting reads control planes from the hosting cluster and provides the writes that controllers share.
//
// It may import controller-runtime, capacity, quorum and their imports.
//
// Read first: [Read] (one control plane), [Groups] (all), [NewCache].
package hosting
