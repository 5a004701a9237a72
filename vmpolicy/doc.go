// Package vmpolicy builds control plane VMs and lints existing ones, using pure functions.
//
// Each rule has a file with its rationale and recommended value. Rules on a spec apply both to the template, which the
// next start uses, and to the running VMI. The package does no I/O. It may import API types, apimachinery,
// component-helpers, internal/markers and internal/record.
//
// Read first: [Machine] (the desired VM), [Drift] (the patch towards it), [Audit] and [Warnings] (lint).
package vmpolicy
