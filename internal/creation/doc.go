// Package creation checks whether members of a control plane can be created: the controller's namespaces, the image and
// the permission to use it, the Secrets and volumes that the spec names, and the names and the room for the new disks.
//
// The command preflight, the condition PreflightPassed and the command replace all ask here. They differ only in what
// they make of a [Severity]. A result may be shown to a tenant, so it names nothing that the spec does not.
//
// It may import v1alpha1, vmpolicy and the other shared packages under internal.
//
// Read first: [Request], [Result], [User].
package creation
