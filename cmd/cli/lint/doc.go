// Package lint lists VMs and related objects, audits them with vmpolicy and writes the findings.
//
// Read first: [Run], [Report].
package lint
