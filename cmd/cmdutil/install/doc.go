// Package install finds an installation of kubevirt-redfish in a cluster, and reads its Deployments, the files that they
// mount and the addresses of the server. It changes nothing.
//
// It imports config and markers.
//
// Read first: [Locate], [Workload], [Exposure].
package install
