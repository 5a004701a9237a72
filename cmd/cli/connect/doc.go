// Package connect implements the command connect, which gives the controller read-only access to a target cluster.
// The administrator's credentials stay in this process.
//
// Read first: [Run], [Admin], controlPlane.
package connect
