// Package sim simulates a KubeVirt cluster in memory. It serves a Kubernetes API over HTTPS, on loopback by default,
// that is accurate enough for clients that manage VMs. The server uses it to run without a cluster, `kubevirt-redfish
// simulate` exposes it to kubectl, and the fast tests run against it.
//
// The simulator is independent of the product. It may import API types, client-go, the guest model, inputfile and its own
// internal packages, but never redfish, auth or kubevirt.
//
// internal/resource lists the served kinds, internal/store implements the storage semantics of the API server,
// internal/virt implements KubeVirt and CDI, and this package implements HTTP and fault injection. User-created pods
// run Options.Program. Scheduling is minimal and there is no eviction: PDBs and PersistentVolumes are stored but have
// no effect.
//
// Read first: Options and Start, Faults, Fleet.
package sim
