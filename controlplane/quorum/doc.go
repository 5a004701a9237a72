// Package quorum determines the health of control plane members and which of them may be taken down.
//
// The eviction guard, rollouts, host maintenance and the CLI all use this one rule. The package does no I/O and reads
// no clock. It may import API types, hostnode, member, problem, vmpolicy and the packages in internal that do no I/O either.
//
// There are two terms:
//
//   - A problem is what a check has found: a cause, a detail and a remedy. [Observe] finds up to two for each member.
//     [Member.HealthProblem] is why it is not healthy, and [Member.RestartProblem] why it might not come back from a restart.
//   - A blocker is the problem that keeps a member from being taken down. It is often another member's.
//
// Three methods return a blocker, and each builds on the one before. [Group.CheckRestart] is the rule for one member.
// [Group.CheckNode] applies it to the members on a node, with any [Override]. [Drains.Check] decides an eviction, for which
// the other control planes on the node count too.
//
// A [Verdict] is the stored result of a check of the target cluster.
//
// Read first: [Observe], Group.restartBlocker, [Drains.Check].
package quorum
