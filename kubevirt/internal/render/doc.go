// Package render describes a machine in Redfish's terms. Its functions are pure, and of its siblings it imports only
// model.
//
// Read first: [System], [PowerState].
package render
