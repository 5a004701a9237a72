// Package vmpolicy holds the rules of the VMs of a virtualized control plane as pure functions: what such a VM and its
// disruption budget have to look like, and what is wrong with those that there are.
//
// One file holds one rule with its reason, and the value that the rule asks for where there is one. A rule looks at a
// spec, not at where it comes from: the audit applies it to the template, which the next start uses, and to the instance
// that runs now. The package does no I/O. It may import the API types, apimachinery and kubevirt/markers.
//
// Read first: [Machine] (a member as it is made), [Drift] (how it is kept), [Audit] (all rules on what a cluster holds).
package vmpolicy
