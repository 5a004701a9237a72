package vm

import (
	"errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

const firmwareField = "spec.template.spec.domain.firmware.bootloader"

var restartRemedy = defaultResolutions[risk.GuestRunning] + " To cut its power and restart it, use " + acceptFlag(risk.GuestRunning) + "."

// remedies has each of the server's remedies in the terms of the commands.
var remedies = map[remedy.ID]string{
	remedy.SetImageLogin:     "Use --iso-username, with the password in --iso-password-file.",
	remedy.CorrectImageLogin: "Check --iso-username and its password.",
	remedy.TrustImageCA:      "Use --iso-insecure, or have the server trust that CA with datavolume.cert_config_map.",
	remedy.RenewCertificate:  "Give the source a valid certificate, or use --iso-insecure.",
	remedy.OverwriteData:     remedyFor(risk.Risk{ID: risk.DataOverwritten}),
	remedy.AcceptRisks:       "Repeat the command to see how to avoid that risk. To go ahead anyway, answer yes or name it in --accept-risk.",
	remedy.Restart:           restartRemedy,
	remedy.ForceRestart:      restartRemedy,
	remedy.UseBIOS:           "Use an ISO for UEFI, or set " + firmwareField + " to {bios: {}} in the VirtualMachine.",
	remedy.UseUEFI:           "Use an ISO for BIOS, or set " + firmwareField + " to {efi: {secureBoot: false}} in the VirtualMachine.",
}

// withFlags makes a refusal of the server name flags instead of parameters. It returns err.
func withFlags(err error) error {
	refusal, ok := errors.AsType[*bmcclient.StatusError](err)
	if !ok {
		return err
	}
	if len(refusal.Risks) > 0 {
		refusal.Remedy = remedyFor(refusal.Risks...)
	} else if remedies[refusal.RemedyID] != "" {
		refusal.Remedy = remedies[refusal.RemedyID]
	}
	return err
}

// localRefusal is withFlags for the result of a check that the command shares with the server.
func localRefusal(err error) error {
	var failure remedy.Failure
	if unusable, ok := errors.AsType[*imagesource.Unusable](err); ok {
		failure = remedy.Failure(*unusable)
	} else if defect, ok := errors.AsType[iso.Defect](err); ok {
		failure = remedy.Failure(defect)
	}
	if failure.Remedy == "" {
		return err
	}
	return errors.New(failure.Reason + " " + remedies[failure.Remedy])
}
