// Package e2e tests the server through a Redfish client, against the simulator or a real control plane.
//
// With -short it starts no subprocess, so that Go can cache its result. Tests of the built program belong in test/process.
//
// Read first: [Product] (the server in process) with simulator_test.go, and [Space] (a lab namespace) with
// lab_resets_test.go.
package e2e
