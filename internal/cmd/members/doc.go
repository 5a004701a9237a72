// Package members implements the commands snippets, boot, power and eject, which share how they read the members of a
// VirtualizedControlPlane and other VMs. Changes go through Redfish, except for an upload and the annotation of
// --disk-first. The server says what a change puts at risk.
//
// Of package redfish it uses only the enums. Package bmcaccess finds the server and the login.
//
// Read first: [ControlPlane] and [SnippetOptions] for snippets; target and operation for the others.
package members
