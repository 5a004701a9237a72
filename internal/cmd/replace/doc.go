// Package replace implements the command replace, which gives a control plane member a new VM and new disks.
//
// It stops the VM, deletes the disks and deletes the VM last, so that the controller never creates the new VM on disks
// that are still terminating. Each step follows from the cluster's objects and a record on the control plane, so a
// replacement resumes after any interruption. It boots the new VM through package members.
//
// Read first: [Run], [Options].
package replace
