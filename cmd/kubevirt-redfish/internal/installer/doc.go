// Package installer hands the members of a VirtualizedControlPlane to installers: it writes what these have to be told
// about them, and boots them from an image. It only reads the cluster; all changes go through Redfish, as an installer's do.
//
// It may import the API types and vmpolicy, and of the BMC server the names of Redfish alone.
//
// Read first: [Plane], [SnippetOptions], [BootOptions].
package installer
