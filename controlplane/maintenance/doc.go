// Package maintenance is the controller of HostMaintenances, and says whether a host can be drained now.
//
// A pure function decides at most one write from what is observed. Each write has a precondition, and all that is needed to go
// on stands in the object's status, on the node and in one Lease, so that the controller may die at any moment. The package
// may import quorum and hosting.
//
// Read first: state.decide (the steps), [Cluster.Check] (whether a host can be spared), [Reconciler].
package maintenance
