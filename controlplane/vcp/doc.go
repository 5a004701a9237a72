// Package vcp rolls out VirtualizedControlPlanes: it changes their VMs and disks, deletes them, and writes their conditions.
//
// It is one of three reconcilers, and starts the other two, protection and credentials. It takes a step only from a state that
// protection has recorded, and it removes the finalizer only after both have stopped.
//
// A pure function decides every disruptive action, one step at a time. Running members are restarted by eviction, so the PDB
// and the guard arbitrate between a rollout and any drain. The conditions come last, from the results of the steps. No decision
// reads them back: what the rollout must remember is in status.rollout.
//
// Package room says whether a member would fit. The package may import the other packages of controlplane except guard, preflight and target.
//
// Read first: [Reconciler.Reconcile], rollout.next, stage, conditionTable.
package vcp
