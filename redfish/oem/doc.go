// Package oem holds the JSON types of Oem.KubeVirt. The server encodes them and the commands decode them, so the two
// cannot disagree about a name. The JSON Schema in package schemas describes the same objects.
//
// The package imports only internal/risk and internal/remedy.
//
// Read first: [Object], [System], [Refusal].
package oem
