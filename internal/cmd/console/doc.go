// Package console attaches a terminal to a system's serial console through the Redfish service.
//
// It is an ordinary Redfish client: it needs no cluster access and imports nothing from this project.
//
// Read first: [ParseSystem], [Client], [Attach].
package console
