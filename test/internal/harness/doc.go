// Package harness is what the suites under test/ share: it starts the product, the lab and other programs, sends Redfish
// requests, serves images, stands in for a target cluster, and waits.
//
// Nothing in it falls back on a default kubeconfig or address, and neither do the programs that it starts.
//
// It imports no product code and no typed Kubernetes client, so that an edit of the product does not rebuild it and a suite
// links only what it uses. That is why the server in the test's own process is in test/e2e.
//
// Read first: [Program], [Client] and [Lab].
package harness
