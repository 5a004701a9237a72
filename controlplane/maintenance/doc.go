// Package maintenance reconciles HostMaintenances, checks whether a node can be drained, and ends deadlocks between drains.
//
// A pure function picks at most one write per reconcile. Every write has a precondition, and all progress is stored in
// the status, on the node and in one Lease, so the controller can crash at any point. The package may import quorum and
// hosting.
//
// Read first: state.decide, [Cluster.Check], [Reconciler].
package maintenance
