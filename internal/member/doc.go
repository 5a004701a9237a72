// Package member decides what the disks of a control plane member may hold.
package member
