// Package app wires up and runs the commands. For serve, that means the cluster (real or simulated), backend,
// authentication, certificates, Redfish service, metrics and configuration reload.
//
// It holds no domain logic and may import any other package.
//
// Read first: [App], server, endpoint.
package app
