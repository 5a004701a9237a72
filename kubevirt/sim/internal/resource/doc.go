// Package resource lists the kinds that the simulator serves. The table drives discovery, routing, storage, table
// output and validation, so adding a kind takes one entry.
//
// It may import only Kubernetes and KubeVirt API types.
//
// Read first: Type, All, Lookup.
package resource
