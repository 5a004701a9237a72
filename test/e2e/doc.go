// Package e2e tests the server through a Redfish client, against the simulator or a real control plane. It may import
// any package that is not internal.
//
// Read first: [Product] (the server in process) with simulator_test.go, [Space] (a lab namespace) with
// lab_resets_test.go, and [Process] (the built binary).
package e2e
