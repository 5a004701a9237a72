// Package compat checks that everything released at commit 8442723 still works: flags, config keys, environment
// variables, routes, metrics, CRD fields and stored objects. The tests use only the binary, HTTP and released Go API, and
// compare no prose. Start with stored_test.go.
//
// The files in testdata describe the release. Never regenerate or edit them: if a test fails, fix the code. Additions
// to the product pass without a change here. A later release gets fixtures of its own.
//
//   - api.txt is the output of tools/apicheck -write. make verify-api checks it. It omits test/lab/programs, whose
//     replace directives keep other modules from importing it.
//   - flags.yaml and routes.txt are dumps of the release's command tree and route table.
//   - config.yaml and environment.txt have every key of its config schema, and crds.yaml every field of its CRDs,
//     without descriptions and CEL rules.
//   - objects.yaml is the cluster after the released binary ran as server (with server.yaml) and as controller against
//     the released simulator, extended to store the CRDs. The PDB was created for the controller, because the simulator
//     has no server-side apply. VMIs, pods and other state that KubeVirt and CDI recreate are omitted.
//   - scenarios.yaml records how that server responded after a restart on these objects, and what it left in the cluster.
//   - metrics-*.txt list the name, type and label names of each metric that the two processes then served.
//
// help.txt is the exception: it holds the --help of every command of commit 380585e, to catch accidental changes. Added
// flags and commands pass. To accept a rewording, run go test ./test/compat -run TestHelpIsUnchanged -update-help.
//
// All passwords, tokens and private keys in the fixtures were generated for them and protect nothing.
package compat
