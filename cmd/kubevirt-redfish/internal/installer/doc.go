// Package installer prints installer configuration for the members of a VirtualizedControlPlane and for worker VMs, and
// boots members from an image. It only reads the cluster; all changes go through Redfish.
//
// It may import the API types, auth, imagesource, vmpolicy and the enums of package redfish.
//
// Read first: [Plane], [SnippetOptions], [BootOptions].
package installer
