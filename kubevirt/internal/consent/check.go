package consent

import (
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// Check holds what a decision depends on besides the machine. Each method that is named after a request returns the risks
// of that request that lack consent. The quorum is the machine's.
type Check struct {
	// Accepted is nil for a request without a list, which needs no consent.
	Accepted risk.Accepted
	Now      time.Time
	Claims   model.Claims
	// Capabilities is nil if they are unknown. Only BootImage depends on them.
	Capabilities *model.Capabilities
	// UnknownMembers counts the other members of the control plane that may vote, but are not known to.
	UnknownMembers uint8
}

// BootImage is for the request, and [Check.PendingBoot] for the moment at which it takes effect.
func (c Check) BootImage(m *model.Machine) []risk.Risk { return c.forAction(m, risk.BootImage) }

// Insert is for an insertion that replaces the device's medium.
func (c Check) Insert(m *model.Machine, device redfish.MediaID) []risk.Risk {
	if device == redfish.MediaUSB {
		return c.forAction(m, risk.InsertUSB)
	}
	return c.forAction(m, risk.Insert)
}

// Eject is for EjectMedia.
func (c Check) Eject(m *model.Machine, device redfish.MediaID) []risk.Risk {
	if device != redfish.MediaCd {
		return nil
	}
	return c.forAction(m, risk.Eject)
}

func (c Check) forAction(m *model.Machine, action risk.Action) []risk.Risk {
	return c.unaccepted(m, func(r risk.Risk) bool { return slices.Contains(r.Actions, action) })
}

// unaccepted leaves a risk with MinSystems to the client, which knows how many systems it changes.
func (c Check) unaccepted(m *model.Machine, applies func(risk.Risk) bool) (list []risk.Risk) {
	if c.Accepted == nil {
		return nil
	}
	for _, r := range render.Risks(m, render.Input{Now: c.Now, Claims: c.Claims, Capabilities: c.Capabilities}) {
		needsConsent := r.Consent != "" && r.MinSystems == 0
		if needsConsent && applies(r) && !c.Accepted.Has(r.ID) {
			list = append(list, r)
		}
	}
	return list
}

// Refusal returns the error for a request with these unaccepted risks, or nil if there are none.
func Refusal(unaccepted []risk.Risk) error {
	if len(unaccepted) == 0 {
		return nil
	}
	return refusal("The request", unaccepted)
}

// refusal names the IDs first, because a task stores only the start of the reason. subject begins that sentence.
func refusal(subject string, risks []risk.Risk) error {
	var ids, messages []string
	for _, r := range risks {
		if !slices.Contains(ids, string(r.ID)) {
			ids = append(ids, string(r.ID))
		}
		messages = append(messages, r.Message)
	}
	reason := subject + " has not accepted " + strings.Join(ids, " and ") + ". " + strings.Join(messages, " ")
	return &redfish.Refusal{Kind: redfish.ErrConsent, Reason: reason, Remedy: remedy.AcceptRisks, Risks: risks}
}
