// Package list implements the command list, which shows the VMs that the server exposes. It takes the VMs from the
// cluster, and asks the server about each.
//
// Read first: [NewCommand], report.
package list
