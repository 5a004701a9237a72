// Package vm implements the commands boot, power and eject, for any exposed VM or the members of a
// VirtualizedControlPlane. Changes go through Redfish, except for an upload and the annotation of --disk-first. The
// server says what a change puts at risk.
//
// Of package redfish it uses only the enums, and the types in redfish/oem. Package bmcaccess finds the server
// and the login.
//
// Read first: target, operation, [Installer].
package vm
