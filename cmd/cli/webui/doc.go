// Package webui implements the command ui.
//
// The browser talks to a proxy on loopback, so that it needs neither a route to the server nor trust in its certificate.
// The proxy adds no login to any request. It hands a Redfish session to the one page that has the link's code, and
// that page then is an ordinary client. The proxy notes each session that is opened through it, and the command ends them all
// when it stops.
//
// Read first: [NewCommand].
package webui
