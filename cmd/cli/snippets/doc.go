// Package snippets implements the command snippets, which prints the members of a VirtualizedControlPlane and worker
// VMs as installer configuration. It changes nothing in the cluster, and connects to the installation only to try
// the logins that it prints.
//
// Each format has a file with structs that mirror it, and the functions that fill them in. Fields are printed in the
// order of their declaration. The types in document.go add quotes and comments.
//
// Read first: [ControlPlane], host, document.
package snippets
