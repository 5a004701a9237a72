// Package model holds the cached form of VMs, VMIs and volumes, and the formats of the service's annotations. It does
// no I/O and imports no sibling package.
//
// Read first: [Machine], [BootState], [Medium].
package model
