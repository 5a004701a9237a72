// Package quorum determines the health of control plane members and which of them may be taken down.
//
// The eviction guard, rollouts, host maintenance and the CLI all use this one rule. The package does no I/O and reads
// no clock. It may import API types, vmpolicy, kubevirt/markers, internal/member, internal/nodedrain and internal/text.
//
// Four names mean a reason not to take a member down. The first three are separate inputs, and the last is the decision:
//
//   - A [Refusal] is the quorum rule alone: another member is not healthy or is about to go down, this one is installing
//     or migrating, or the control plane has no member to spare. It is the only one that is not a text, so that callers
//     can see which member to wait for. It ignores AllowDowntime.
//   - [Member.Hindrance] concerns one member, whatever the health of the others: it is not known to come back from a
//     restart with its data, because of its disks, its run strategy, its boot order or an ISO on node-local storage.
//     Someone must change the VM or its disks.
//   - [Group.Obstacle] concerns the whole control plane: its PDBs would deny every eviction, because several select its
//     members or one can never be met. Someone must change the PDBs.
//   - [Group.Blocker] returns the first of these three that applies, as text. AllowDowntime can waive the refusal, and
//     with it the obstacle, but never the hindrance.
//
// Drains have one decision on top of that, which applies any [Override]. [Group.NodeBlocker] is its answer for a node,
// [Group.DrainBlocker] for a control plane, and [Drains.Blocker] for an eviction. Each message ends with a remedy.
//
// Ask a Blocker method whether a member may go: a nil Refusal is not enough.
//
// Read first: [Group.Refusal] (the quorum rule), [Drains.Blocker] (the decision on an eviction), [Observe].
package quorum
