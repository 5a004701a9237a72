// Package replace gives a member of a VirtualizedControlPlane a new VM and blank disks.
//
// It stops the VM, deletes the disks and deletes the VM last, so that the controller never creates the new VM on disks
// that are still terminating. Each step follows from the cluster's objects and a record on the control plane, so a
// replacement resumes after any interruption. It imports the controlplane packages and vmpolicy.
//
// Read first: [Run], [Options].
package replace
