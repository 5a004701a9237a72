// Package webui implements the command ui.
//
// The browser talks to a proxy on loopback, so that it needs neither a route to the server nor trust in its certificate.
// The proxy adds no login to any request. It hands a Redfish session to the one page that has the link's code, and
// that page then is an ordinary client.
//
// Read first: [NewCommand].
package webui
