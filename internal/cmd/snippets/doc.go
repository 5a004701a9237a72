// Package snippets implements the command snippets, which prints the members of a VirtualizedControlPlane and worker
// VMs as installer configuration. It only reads from the API server, and never connects to a BMC.
//
// Each format has a file with structs that mirror it, and the functions that fill them in. Fields are printed in the
// order of their declaration. The types in document.go add quotes and comments.
//
// Read first: [ControlPlane], host, document.
package snippets
