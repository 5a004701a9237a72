// Package quorum says how the members of a control plane are, and which of them may be taken down now.
//
// It is the one place of that rule: the eviction guard, rollouts, host maintenance and the command line all ask it. It does
// no I/O and has no clock. It may import API types, vmpolicy and kubevirt/markers.
//
// Read first: [Group.Refusal] (the rule), [Member.Judge] (what is healthy), [Observe] (from the cluster's objects).
package quorum
