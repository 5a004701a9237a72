// Package quorum determines the health of control plane members and which of them may be taken down.
//
// The eviction guard, rollouts, host maintenance and the CLI all use this one rule. The package does no I/O and reads
// no clock. It may import API types, vmpolicy and kubevirt/markers.
//
// Read first: [Group.Refusal] (the quorum rule), [Drains.Blocker] (the decision on an eviction), [Observe].
package quorum
