// Package disks changes the DataVolumes and PersistentVolumeClaims of a managed control plane. Package member judges what they
// may hold.
//
// It has no reconciler. Protection uses the [Recorder], and the rollout the [Provisioner] and the [Retention]. The package may
// import managed and its imports.
//
// Read first: [Inventory], [Recorder.Record], [Provisioner.Reconcile].
package disks
