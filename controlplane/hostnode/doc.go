// Package hostnode has the rules about a single node of the hosting cluster: whether it is ready, being drained or has failed,
// and whether it takes a pod. Both quorum and capacity judge nodes by them.
//
// The package does no I/O and reads no clock. It may import API types and internal/markers.
//
// Read first: [IsDraining], [HasFailed], [Accepts].
package hostnode
