// Package administrator has a seeded random administrator work on two control planes on the lab, with ordinary tools
// and without the flags that consent to data loss. An observer that shares no code with the product checks that:
//
//  1. the product never destroys, replaces or overwrites a disk that holds an installation without consent;
//  2. it never causes or admits a disruption that breaks quorum, short of an override, also while its controller is down,
//     and whether a drain cordons or taints, evicts or deletes, or waits for somebody's slow webhook;
//  3. a drain that one control plane blocks takes no member from another;
//  4. once the faults end, every drain finishes or names a remedy that works, and an unfinished scale-up holds none;
//  5. with verified etcd, it never reports QuorumLost while there is a quorum;
//  6. an eviction that check-drain or override promises is admitted;
//  7. without a target cluster, it takes no member down unless the vcp accepts the rule etcd-health;
//  8. a standard Redfish reset is refused if it would end quorum behind a member that has failed, is being removed, or
//     was powered off while it waited for a drained node. It is not refused for a member that has failed itself, or while all
//     other voters are healthy or off;
//  9. the guard takes a member past the PDB only in a drain or under an override.
//
// The observer follows a disk's content through restores and storage migrations, whatever the names of its claims.
// It keeps its own list of etcd's voters, which a mock target cluster shows to the controller.
//
// A seed yields a script, which does not depend on the state of the lab. A failure prints the script up to the failing
// step, and -replay runs it again. See docs/develop/testing.md.
//
// The package contains only tests. They import no product package, and spell out the names of labels and annotations.
//
// Read first: actions in script_test.go, scenes in scene_test.go, observer in observer_test.go, remedies in remedy_test.go.
package administrator
