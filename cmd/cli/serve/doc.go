// Package serve implements the commands serve, simulate and import. It wires up the cluster (real or simulated), backend,
// authentication, certificates, Redfish service, metrics and configuration reload, and holds no domain logic.
//
// The three share a package because serve --simulate starts the simulator, whose pods run import.
//
// Read first: [NewCommand], server, endpoint.
package serve
