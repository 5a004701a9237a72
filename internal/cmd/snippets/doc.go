// Package snippets implements the command snippets, which prints the members of a VirtualizedControlPlane and worker
// VMs as installer configuration. It only reads from the API server, and never connects to a BMC.
//
// Read first: [ControlPlane], [Options], host.
package snippets
