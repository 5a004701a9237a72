// Package lint lists VMs and related objects, audits them with vmpolicy and writes the findings.
//
// It imports vmpolicy, API types and clients.
//
// Read first: [Run], [Report].
package lint
