// Package vmpolicy builds control plane VMs and lints existing ones, using pure functions. It also has the rules for the
// Secrets that a VM names: its BMC login and its user data.
//
// Each rule has a file with its rationale and recommended value. Rules on a spec apply both to the template, which the
// next start uses, and to the running VMI. The package does no I/O. It may import API types, apimachinery,
// component-helpers, auth and the packages in internal that do no I/O either.
//
// Read first: [Machine] (the desired VM), [Drift] (the patch towards it), [Audit] and [Warnings] (lint).
package vmpolicy
