// Package contract tests the behaviour of Kubernetes, KubeVirt and CDI that this project relies on. The suite runs on
// the simulator (kubevirt/sim) or, with LAB=1 or LAB_KUBECONFIG, on the lab's real control plane (test/lab). The lab is
// authoritative: any difference is a bug in the simulator.
//
// Each row is a named subtest that runs on both backends, unless it is a listed exception. README.md gives the number
// of rows, what the lab itself simulates, and how to add a row.
//
// The package may import kubevirt/sim, kubevirt/guest and client-go, but not the product.
//
// Read first: backend, testNS, powercontract.Rows.
package contract
