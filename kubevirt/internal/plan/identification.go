package plan

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const chassisPath = domainPath + "/chassis"

// assetTagOps sets the SMBIOS asset tag, which the guest sees from its next start.
func assetTagOps(template *model.Hardware, tag *string) []Operation {
	switch {
	case tag == nil, *tag == template.Asset:
		return nil
	case *tag == "" && template.Present.Details.Has(model.OnlyAsset):
		return []Operation{{Op: "remove", Path: chassisPath}}
	case *tag == "":
		return []Operation{{Op: "remove", Path: chassisPath + "/asset"}}
	case template.Present.Chassis:
		return []Operation{{Op: "add", Path: chassisPath + "/asset", Value: *tag}}
	default:
		return []Operation{{Op: "add", Path: chassisPath, Value: map[string]any{"asset": *tag}}}
	}
}

// setIndicator stores the state of the indicator. Off needs no annotation.
func (p *Patch) setIndicator(m *model.Machine, state *redfish.Indicator) {
	switch {
	case state == nil:
	case *state == redfish.IndicatorOff:
		p.SetAnnotation(m, markers.Indicator, "")
	default:
		p.SetAnnotation(m, markers.Indicator, string(*state))
	}
}
