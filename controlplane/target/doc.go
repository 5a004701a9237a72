// Package target polls the API server and etcd health of target clusters. It stores the results on the member VMs,
// where every guard replica, the other controllers and the CLI read them. A Lease shows which results are current.
//
// It may import quorum and hosting.
//
// Read first: [AddTo], scheduler, cluster.readState, snapshot.signals, livenessCheck.observe, poll.verdictFor, leaseWriter.
package target
