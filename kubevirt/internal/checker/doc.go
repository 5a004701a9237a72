// Package checker searches every interleaving of one VM's life cycle, up to a bound, for a broken invariant. It has only
// tests. docs/develop/testing.md says how to run them.
//
// The search runs the real planners on two replicas, and applies their real patches to a model of KubeVirt. It prints
// the shortest trace to each invariant that it finds broken.
//
//	search_test.go    the breadth-first search and its bounds
//	world_test.go     a state, and every step that can follow it
//	action_test.go    what clients, administrators and guests can do
//	consent_test.go   the requests with a list of risks
//	replica_test.go   the replicas: their caches, their work in progress and their faults
//	server_test.go    how they call the planners
//	kubevirt_test.go  the API server, virt-api, virt-controller and the node; contract_test.go checks them
//	observer_test.go  the invariants; the other observer files have those about installers, data and consent
//	reset_test.go     searches that begin with each reset type in each state
//	mutation_test.go  deliberate faults that the search must find
//	key_test.go       when two states count as the same
//
// It links packages plan, model, render, consent and bootlog, but not apply, store, media, reboot or kubevirt with its
// lifecycle.go, so it finds no fault in those. replica_test.go and server_test.go stand in for them, without the
// fallbacks after a refused call, such as the deletion of the pod after a failed stop.
//
// It leaves out what other tests cover: concurrent Redfish requests (test/history), hotplugging, local volumes,
// snapshots (but for ForceOff), admission webhooks and legacy state.
package checker
