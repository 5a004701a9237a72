// Package remedy lists the remedies that name a parameter or property of the Redfish API.
//
// The server ends a refusal with such a sentence, and sends its identifier along. A command or the web UI then names its
// own flag or control instead. Up to the response, a [Failure] keeps the reason and the remedy apart.
//
// The package imports no other part of the project.
package remedy

import (
	"maps"
	"slices"
)

// ID identifies a remedy. The values are part of the API and must not change.
type ID string

// The remedies.
const (
	SetImageLogin     ID = "SetImageLogin"
	CorrectImageLogin ID = "CorrectImageLogin"
	TrustImageCA      ID = "TrustImageCA"
	RenewCertificate  ID = "RenewCertificate"
	OverwriteData     ID = "OverwriteData"
	AcceptRisks       ID = "AcceptRisks"
	Restart           ID = "Restart"
	ForceRestart      ID = "ForceRestart"
	UseBIOS           ID = "UseBIOS"
	UseUEFI           ID = "UseUEFI"
)

const skipVerification = " To import without verification, add the source's host to datavolume.insecure_hosts in the service's configuration, " +
	"or set VerifyCertificate to false in the request or on the empty device. That property takes precedence, and is required with a login."

var texts = map[ID]string{
	SetImageLogin:     "Set UserName and Password.",
	CorrectImageLogin: "Correct UserName and Password.",
	TrustImageCA:      "To trust its CA, put that into a ConfigMap in the VM's namespace and name it in datavolume.cert_config_map." + skipVerification,
	RenewCertificate:  "Give the source a valid certificate." + skipVerification,
	OverwriteData:     "To boot it anyway, set OverwriteData to true.",
	AcceptRisks:       "To go ahead anyway, list the ID of each risk in Oem.KubeVirt.AcceptedRisks.",
	Restart:           "To restart it, set ResetType to GracefulRestart or ForceRestart.",
	ForceRestart:      "Resume it, or set ResetType to ForceRestart.",
	UseBIOS:           "Use an image for UEFI, or set BootSourceOverrideMode to Legacy.",
	UseUEFI:           "Use an image for BIOS, or set BootSourceOverrideMode to UEFI.",
}

// All returns every remedy, sorted.
func All() []ID { return slices.Sorted(maps.Keys(texts)) }

// Text returns the remedy in the terms of the API.
func (id ID) Text() string { return texts[id] }

// Known returns id, or "" if this version does not know it.
func (id ID) Known() ID {
	if id.Text() == "" {
		return ""
	}
	return id
}
