// Package hosting is how controllers and commands read the control planes of the hosting cluster, and take members down.
//
// It may import controller-runtime, quorum and what that may.
//
// Read first: [Read] (one control plane), [Groups] (all), [CacheOptions] (what controllers keep in memory).
package hosting
