package redfish

import (
	"encoding/json"
	"log/slog"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const acceptedRisksName = "Oem/KubeVirt/AcceptedRisks"

// oemParameter advertises Oem.KubeVirt.AcceptedRisks.
var oemParameter = actionParameter{Name: "Oem", DataType: typeObject, ObjectType: "#KubeVirt.v1_0_0.OemParameters"}

// acceptedRisks returns nil if the request has no such list. The rest of Oem is meant for other vendors, whatever its form.
func (p parameters) acceptedRisks() (risk.Accepted, error) {
	var vendors, ours map[string]json.RawMessage
	_ = json.Unmarshal(p.values["Oem"], &vendors)
	_ = json.Unmarshal(vendors["KubeVirt"], &ours)
	list, found := ours["AcceptedRisks"]
	if !found {
		return nil, nil
	}
	var accepted risk.Accepted
	if json.Unmarshal(list, &accepted) != nil {
		nested := parameters{action: p.action, values: map[string]json.RawMessage{acceptedRisksName: list}}
		return nil, nested.typeError(acceptedRisksName, "AcceptedRisks must be an array of strings.")
	}
	return accepted.Known(), nil
}

// auditAccepted records the consent with which a request may pass reset protection.
func (req *request) auditAccepted(accepted risk.Accepted) {
	if len(accepted) > 0 {
		req.auditAttrs = append(req.auditAttrs, slog.String("acceptedRisks", strings.Join(text.Strings(accepted), ",")))
	}
}
