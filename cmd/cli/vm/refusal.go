package vm

import (
	"cmp"
	"errors"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// People paste the first flag that a refusal names. So each says how to avoid a risk before it says how to accept it.

// riskRemedies replaces the resolutions for which there is a flag.
var riskRemedies = map[risk.ID]string{risk.InstallerRepeats: "If nothing on the disk boots, use --disk-first."}

// defaultResolutions are for the risks of a boot for which the server publishes none.
var defaultResolutions = map[risk.ID]string{
	risk.DataOverwritten: "To keep the data, use a VM with blank disks.",
	risk.GuestRunning:    "To spare the guest, shut it down first.",
}

// resolutionOf says how to avoid the risk. It is "" if there is no way, as for stopping a control plane's only member.
func resolutionOf(r risk.Risk) string {
	return cmp.Or(riskRemedies[r.ID], r.Resolution, defaultResolutions[r.ID])
}

// refusalOf names all risks that lack consent, and the flag that accepts them, at once.
func refusalOf(risks []risk.Risk) error {
	var sentences []string
	for _, r := range risks {
		r.Resolution = resolutionOf(r)
		sentences = append(sentences, r.String())
	}
	return errors.New(text.Printable(strings.Join(append(sentences, goAhead(risks)), " ")))
}

// remedyFor follows a refusal of the server, which has named the risks but not their resolutions.
func remedyFor(risks ...risk.Risk) string {
	var sentences []string
	for _, r := range risks {
		if resolution := resolutionOf(r); resolution != "" {
			sentences = append(sentences, resolution)
		}
	}
	return text.Printable(strings.Join(append(sentences, goAhead(risks)), " "))
}

func goAhead(risks []risk.Risk) string {
	return "To go ahead anyway, use " + acceptFlag(idsOf(risks)...) + "."
}

// describeHarmlessSelection offers the VMs that have nothing to lose, if others lack consent. After a scale-up, a user who
// boots the control plane means its new members, and the flag in the refusal would reinstall the old ones. It returns ""
// if there is nothing to offer.
func describeHarmlessSelection(trackers []*tracker) string {
	var atRisk, harmless []string
	for _, t := range trackers {
		if len(t.unaccepted) > 0 {
			atRisk = append(atRisk, t.Name)
		} else if t.hasNothingToLose {
			harmless = append(harmless, t.Name)
		}
	}
	if len(atRisk) == 0 || len(harmless) == 0 {
		return ""
	}
	selection := "vm/" + strings.Join(harmless, " vm/")
	if trackers[0].takesMemberFlag {
		selection = "--member " + strings.Join(harmless, ",")
	}
	return text.Printable(strings.Join(atRisk, ", ") + " would be at risk. To go on without that risk, select only these: " + selection)
}
