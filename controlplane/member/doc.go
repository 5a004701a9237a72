// Package member decides what the disks of a control plane member may hold, and whether it still has them.
//
// [Assess] is the one rule for that. The eviction guard, rollouts, the creation of VMs and disks, preflight, the status,
// boot and snippets all use it. Whatever it cannot prove to be blank may contain data. It draws on three sources:
//
//   - A [Record] and an [Assignment] on each PersistentVolumeClaim, which survive the loss of the control plane and the VM.
//   - The member's status, which remembers its claims after they have been deleted.
//   - The annotation [UsedAnnotation] on the control plane, which survives a backup, unlike the status.
//
// A member's data is on the claims that it last ran on, whatever their names. Any other claim has a [Fault] until it is
// accepted: by the user, by a storage migration that has succeeded or, if it is a restored copy, by [Objects.RestoreVerified].
//
// The server's record of a one-time boot tells of guests that ran while the controller was down. A VM without a
// control plane has no records, and is judged by [record.PlainVM], as in the server.
//
// The package does no I/O and reads no clock. It may import API types, vmpolicy, internal/bootorder, internal/record and internal/markers.
//
// Read first: [Assess], [Evidence], [Record].
package member
