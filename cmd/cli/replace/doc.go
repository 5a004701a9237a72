// Package replace implements the command replace, which gives control plane members a new VM and new disks.
//
// For each member in turn, it stops the VM, takes the member out of the target cluster unless the user has, deletes the
// disks and deletes the VM last, so that the controller never creates the new VM on disks that are still terminating. Each
// step follows from the objects of both clusters and a record on the control plane, so a replacement resumes after any
// interruption. It boots the new VM through package vm, and changes the target cluster through package kubeadm.
//
// Read first: [Run], planQueue, handlers, replacement.risk.
package replace
