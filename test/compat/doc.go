// Package compat checks that everything released still works: flags, config keys, environment variables, routes,
// metrics, CRD fields and stored objects. The tests use only the binary, HTTP and released Go API. Start with
// stored_test.go.
//
// Each directory in testdata describes the release at that commit, and every test runs on each. Never regenerate or edit
// its files: if a test fails, fix the code. Additions to the product pass without a change here. For a new release, add a
// directory with all of these files, made from a clean checkout of it, and run the tests with its binary in E2E_BINARY:
//
//   - api.txt is the output of tools/apicheck -write on the root and test/lab. make verify-api checks it. It omits
//     test/lab/programs, whose replace directives keep other modules from importing it.
//   - flags.yaml and routes.txt are dumps of the command tree and the route table, by a test added with go test -overlay.
//   - config.yaml and environment.txt have every key of the config schema, and crds.yaml every field of the CRDs,
//     without descriptions and CEL rules.
//   - chart.yaml sets every value of the chart, and says what the release renders from it. test/chart checks it.
//   - objects.yaml is the cluster at the time in captured.txt, after the binary ran as server (with server.yaml), as
//     controller and as the commands that store something, some of them killed halfway. The cluster was the release's
//     simulator, extended with the CRDs and their defaults, and with the PDBs created for the controller in place of
//     server-side apply. The address of the image server and subscriber is written as 127.0.0.1:18001.
//     To stop one VM's work halfway, a proxy refused the server's further writes to that VM. VMIs, pods and PVCs that
//     follow from the other objects are omitted; uids.yaml has the UIDs that records refer to. So are Events that no
//     scenario reads, and a Lease that a killed server still holds, which would delay the next server's events.
//     The tests expect the healthy control plane cp/prod with resetProtection Refuse, a maintenance that holds a node,
//     a task, a session, and a subscriber with the header X-Subscriber: released, to which the scenarios send an event.
//   - scenarios.yaml records how that server responded after a restart on these objects, and what it left in the cluster.
//     controller-scenarios.yaml says how the controller and the commands continue from them. See step for the format.
//   - metrics-*.txt list the name, type and label names of each metric that the two processes then served.
//
// The objects of cec4f179 and a2c89964 have every record and field that each added, and leave most unchanged ones to 52769e8.
// The PVCs of cec4f179's plain VMs were given the created-by label and the storage-provisioner annotation, which a cluster sets
// and its simulator did not. Likewise, a2c89964's unfinished root disk was given CDI's annotations. For that release, the proxy
// kept two members' pods from being deleted, and a stub was the target cluster.
//
// Reset claims and eviction admissions expire within a minute. A slow machine would miss them, so no scenario expects them
// to be in force. The toleration drain-deadlock is missing, because it is on a launcher pod, which the simulator recreates.
//
// Only testdata/help.txt has prose, and it may change. It holds the --help of every command of commit a2c89964, to catch
// accidental changes; added flags and commands pass. To accept a rewording, or to record a command after adding its
// heading, run go test ./test/compat -run TestHelpIsUnchanged -update-help.
// All passwords, tokens and private keys in the fixtures were generated for them and protect nothing.
package compat
