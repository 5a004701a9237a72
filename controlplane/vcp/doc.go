// Package vcp reconciles VirtualizedControlPlanes: their VMs, DataVolumes, PDB, credentials, rollouts and status.
//
// A pure function decides every disruptive action, one step at a time. Running members are restarted by eviction, so
// the PDB and the guard arbitrate between a rollout and any drain. The package may import quorum, hosting, eviction,
// maintenance, vmpolicy and internal/bmc.
//
// Read first: [Reconciler], rollout.next, scope.updateStatus.
package vcp
