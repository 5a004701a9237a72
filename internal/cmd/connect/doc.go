// Package connect implements the command connect, which gives the controller read-only access to a target cluster.
// The administrator's credentials stay in this process.
//
// It may import the controlplane packages and the embedded manifests.
//
// Read first: [Run], [Admin], controlPlane.
package connect
