// Package compat checks two promises. What any release has stored opens whole. The interfaces of the last release, the
// baseline, keep working, and its replicas run beside new ones. Additions pass without a change here. Start with stored_test.go.
//
// Each directory in testdata has what the release at that commit stored. Never regenerate or edit an object: fix the code.
//
//   - objects.yaml is the cluster at the time in captured.txt, after the binary ran as server (with server.yaml), as
//     controller and as the commands that store something. It has every record and field that the release added.
//     The tests expect the healthy control plane cp/prod with resetProtection Refuse, a maintenance that holds a node,
//     a task, a session, and a subscriber with the header X-Subscriber: released, to which the scenarios send an event.
//   - uids.yaml has the UIDs of omitted objects that records refer to, such as VMIs that follow from their VMs.
//   - scenarios.yaml says how the server continues from these objects, and controller-scenarios.yaml how the controller does.
//     Both may run commands; see step for the format. A scenario must fail if the field that it is about is ignored.
//
// The baseline, harness.Baseline, also has its interfaces:
//
//   - flags.yaml and routes.txt are dumps of the command tree and the route table. Remove an entry only together with a step
//     in the upgrade notes, or if no user doc has named it.
//   - config.yaml and environment.txt have every key of the config schema, and crds.yaml every field of the CRDs.
//   - chart.yaml sets every value of the chart, and says what the release renders from it. test/chart checks it.
//   - metrics-*.txt list the name, type and label names of each metric of the two processes.
//
// For a new release, make all these files from a clean checkout of it, with tests added by go test -overlay. Then change
// harness.Baseline, delete the interfaces of the previous one, and run the tests with the new binary in E2E_BINARY.
//
// The captured cluster is the simulator, extended with the CRDs and their defaults. It has no server-side apply, so the PDBs
// are created for the controller. A stub stands for a target cluster, and a proxy that refuses further writes to a VM stops
// its work halfway. The addresses of the image server, the subscriber and the stub are written as 127.0.0.1:18001. Some PVCs
// of 0.4.0 and 0.5.0 were given labels and annotations that a cluster sets and their simulators did not. The namespace
// unconnected of 0.1.0 is from a second run of that binary, and its times were moved to those of the first.
//
// Some things are left out. Reset claims, eviction admissions and the Leases of running processes expire within a minute, so
// a slow machine would miss them. The toleration drain-deadlock is on a launcher pod, which the simulator recreates. Events
// are kept only where a scenario reads them.
//
// All passwords, tokens and private keys in the fixtures were generated for them and protect nothing.
package compat
