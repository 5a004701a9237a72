// Package members implements the commands snippets, boot, power and eject, which share how they select the members of
// a VirtualizedControlPlane and find their BMCs. It only reads the cluster; all changes go through Redfish.
//
// Of package redfish it uses only the enums.
//
// Read first: [ControlPlane], [SnippetOptions], [BootOptions].
package members
