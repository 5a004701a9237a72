// Package installer prints installer configuration for the members of a VirtualizedControlPlane and for worker VMs, and
// controls the members' power and virtual media. It only reads the cluster; all changes go through Redfish.
//
// It may import the API types, auth, imagesource, vmpolicy and the enums of package redfish.
//
// Read first: [ControlPlane], [SnippetOptions], [BootOptions].
package members
