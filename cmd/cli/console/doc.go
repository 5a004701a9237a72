// Package console implements the command console, which attaches a terminal to a system's serial console.
//
// It is an ordinary Redfish client and needs the cluster only to find the server and a login for a VM.
//
// Read first: [NewCommand], [Attach].
package console
