// Package adopt turns running, unmanaged VMs into the members of a VirtualizedControlPlane without restarting them.
//
// It derives a spec from the VMs, prepares them with the user's permissions, and records consent on each. The controller
// then takes control. Every step follows from the cluster's objects, so an adoption resumes after any interruption.
//
// Read first: [Run], [Options].
package adopt
