// Package capacity says whether members fit on the nodes of the hosting cluster. It is the one imitation of the scheduler:
// preflight, rollouts, the FailoverReady condition and check-drain all ask it.
//
// It knows resource requests, node selectors and node affinity, taints, the node affinity of volumes, preemption by members,
// and the required anti-affinity and topology spread among the members of one control plane. It knows neither other affinity
// between pods, nor which node the scheduler prefers. So a pod is certain to start only if no order of starts and no choice of
// nodes leaves it out.
//
// A [Launcher] predicts a member's pod from its VM. Where the member has a pod already, [Cluster.Correct] adds what that shows.
//
// It also adds up resources as a ResourceQuota does, with the claims that CDI creates for a disk.
//
// The package does no I/O. It may import API types, hostnode, vmpolicy and the packages in internal that do no I/O either.
//
// Read first: [Cluster], [Batch], [Shortage].
package capacity
