// Package console implements the command console, which attaches a terminal to a system's serial console.
//
// It is an ordinary Redfish client and needs no cluster access.
//
// Read first: [NewCommand], [Attach].
package console
