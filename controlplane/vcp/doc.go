// Package vcp is the controller of VirtualizedControlPlanes: it makes and keeps their VMs, disks, budget and credentials,
// rolls changes out, and tells how they are.
//
// What may disturb a member is decided by a pure function, one step at a time. A running member is restarted by an eviction,
// so that budget and guard stand between a rollout and any drain. The package may import quorum, hosting and vmpolicy.
//
// Read first: [Reconciler], then rollout.next (the decision) and pass.status (the conditions).
package vcp
