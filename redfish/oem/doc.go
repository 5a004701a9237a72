// Package oem holds the JSON types of Oem.KubeVirt and of a console's status. The server encodes them and the commands
// decode them, so the two cannot disagree about a name. The JSON Schema in package schemas describes Oem.KubeVirt too.
// bootimage.go has what both sides share about the action KubeVirt.BootImage.
//
// The package imports only redfish/risk and internal/remedy.
//
// Read first: [Object], [System], [Refusal].
package oem
