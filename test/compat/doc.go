// Package compat checks two promises. What any release has stored or begun opens whole. The interfaces of the last release, the
// baseline, keep working, and its replicas do no harm beside new ones. Additions pass without a change here. Start with stored_test.go.
//
// Each directory in testdata has what that release stored. Never regenerate or edit an object: fix the code. First stored by:
//
//	0.1.0  v1alpha1, media formats 1 and 2, and the records of docs/reference/labels.md that no other row names
//	0.2.0  efi-store and the replacement records
//	0.3.0  boot-record, boot-action, installer-boot, hold-off, member-status, audit, console and disk
//	0.4.0  generated passwords and their hashes, member-disk, control-plane-overrides, identity-namespace and maintenance-uid
//	0.5.0  disk-request, failed-move, rehearsal, rootDisk.source, rootDisk.sourceRef, userData and health.restartAfter
//	0.6.0  a medium's once and installing, continued installations, and a verdict's cause and other Nodes
//	0.7.0  bmc-credentials-owner, source-size, format 2 of replacing, audit on the Events of consoles, remedies, the other installation
//	       flags of a medium, the risks and PVCs of boot-action, and the default protection and other voters in member-status
//
// A directory has these files:
//
//   - objects.yaml is the cluster at the time in captured.txt, after the binary ran as server (with server.yaml), as controller and
//     as the commands that store something. It has every record and field that the release added. The tests expect the healthy
//     control plane cp/prod with resetProtection Refuse, a maintenance that holds a node, a task, a session, and a subscriber with
//     the header X-Subscriber: released, to which the scenarios send an event.
//   - uids.yaml has the UIDs of omitted objects that records refer to, such as VMIs. targets.yaml has the target clusters of replace.
//   - scenarios.yaml says how the server continues from these objects, and controller-scenarios.yaml how the controller does.
//     Both may run commands; see step for the format. A scenario must fail if the field that it is about is ignored.
//   - Only harness.Baseline has the rest. flags.yaml and routes.txt are dumps of the command tree and the route table. Remove an entry
//     only together with a step in the release notes, or if no user doc has named it. config.yaml and environment.txt have every key
//     of the config schema, crds.yaml every field of the CRDs, and metrics-*.txt the name, type and label names of each metric.
//     chart.yaml sets every value of the chart, and says what the release renders from it, apart from versions. test/chart checks it.
//
// For a new release, make all these files with the program of a clean checkout of it. Then change harness.Baseline, delete the
// interfaces of the previous one, and run the tests with the new binary in E2E_BINARY.
//
// The captured cluster is the simulator, extended with the CRDs and their defaults. It has no server-side apply, so the PDBs are
// created for the controller. A stub stands for a target cluster, and a proxy that refuses further writes stops work halfway. All
// addresses of servers are written as 127.0.0.1:18001. Some PVCs of 0.4.0 and 0.5.0 were given labels and annotations that a cluster
// sets and their simulators did not. The namespace unconnected of 0.1.0 is from a second run, with its times moved to those of the first.
//
// Reset claims, eviction admissions and the Leases of running processes are left out, because they expire within a minute. So are
// launcher pods, with the toleration drain-deadlock, and Events that no scenario reads. No scenario covers unused.since in member-status,
// because a restored VMI is always newer, or a verdict's counts of failing and unknown voters, which the first poll replaces.
// All passwords, tokens and private keys in the fixtures were generated for them and protect nothing.
package compat
