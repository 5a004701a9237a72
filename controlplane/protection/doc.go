// Package protection keeps up to date all that protects a managed control plane while the controller is down, or that the guard
// and the BMC server decide on: the PDB, the labels of the pods, the annotations that the server reads, the records on the
// claims, and status.members.
//
// It reads only the cache and single objects, so that nothing slow delays it. The package may import disks, managed and their
// imports.
//
// Read first: [Reconciler.Reconcile], [IsRecorded], [Budget].
package protection
