package vm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// consent holds the IDs of the risks that the user has accepted. It may have some that only a newer server knows.
type consent []string

func (c *consent) addTo(cmd *cobra.Command) {
	cmd.Flags().StringSliceVar((*[]string)(c), "accept-risk", nil,
		"Accept the risks with these `IDS` without a question. A refusal names the IDs that you need. Separate several with commas.")
}

// with returns a copy that also accepts the risk.
func (c consent) with(id risk.ID) consent { return append(slices.Clone(c), string(id)) }

// withAll returns a copy that also accepts those of the risks that need consent.
func (c consent) withAll(risks []risk.Risk) consent {
	for _, r := range risks {
		if r.Consent != "" && !c.covers(r.ID) {
			c = c.with(r.ID)
		}
	}
	return c
}

func (c consent) covers(id risk.ID) bool { return slices.Contains(c, string(id)) }

// oem returns the parameter Oem of an action, which tells the server what the user has accepted.
func (c consent) oem() oem.Object[oem.Parameters] {
	var accepted risk.Accepted
	for _, id := range c {
		accepted = append(accepted, risk.ID(id))
	}
	return oem.Accepting(accepted)
}

// acceptFlag returns the flag that accepts the risks, as the user would type it.
func acceptFlag(ids ...risk.ID) string {
	return "--accept-risk " + strings.Join(text.Strings(ids), ",")
}

// riskRemedies replaces the resolutions for which there is a flag.
var riskRemedies = map[risk.ID]string{risk.InstallerRepeats: "If nothing on the disk boots, use --disk-first."}

// risksOf returns what the server says about sending the action to this VM, as one of all.
func (t *tracker) risksOf(action risk.Action, all []*tracker) (risks []risk.Risk) {
	for _, r := range t.before.Oem.KubeVirt.Risks {
		if slices.Contains(r.Actions, action) && t.countSiblingsWith(r.ID, all) >= r.MinSystems {
			r.Resolution = cmp.Or(riskRemedies[r.ID], r.Resolution)
			risks = append(risks, r)
		}
	}
	return risks
}

// countSiblingsWith counts the VMs of this one's control plane that have the risk, including this one.
func (t *tracker) countSiblingsWith(id risk.ID, all []*tracker) (n int) {
	for _, other := range all {
		if other.before.Oem.KubeVirt.ControlPlane == t.before.Oem.KubeVirt.ControlPlane && other.before.hasRisk(id) {
			n++
		}
	}
	return n
}

func (r computerSystem) hasRisk(id risk.ID) bool {
	return slices.ContainsFunc(r.Oem.KubeVirt.Risks, func(r risk.Risk) bool { return r.ID == id })
}

// withoutRisk returns a copy that lacks the risks with that ID.
func withoutRisk(risks []risk.Risk, id risk.ID) []risk.Risk {
	return slices.DeleteFunc(slices.Clone(risks), func(r risk.Risk) bool { return r.ID == id })
}

// checkConsent sets t.unaccepted, and fails unless that is empty or the user can be asked.
func (t *tracker) checkConsent(risks []risk.Risk, c change) error {
	t.unaccepted = slices.DeleteFunc(slices.Clone(risks), func(r risk.Risk) bool { return r.Consent == "" || t.accepted.covers(r.ID) })
	canAsk := c.ask != nil && !c.dryRun
	if len(t.unaccepted) == 0 || canAsk {
		return nil
	}
	return t.refuse()
}

// refuse names all risks that lack consent, and the flag that accepts them, at once.
func (t *tracker) refuse() error {
	var sentences []string
	var ids []risk.ID
	for _, r := range t.unaccepted {
		sentences = append(sentences, r.String())
		if !slices.Contains(ids, r.ID) {
			ids = append(ids, r.ID)
		}
	}
	remedy := "To go ahead anyway, use " + acceptFlag(ids...)
	if t.byPlane {
		remedy += ", or select others with --member"
	}
	return errors.New(text.Printable(strings.Join(sentences, " ") + " " + remedy + "."))
}

// askForConsent shows the risks that lack it, and asks once for all. A yes covers each only for the VMs that have it now.
func askForConsent(ctx context.Context, trackers []*tracker, ask cmdutil.Asker) error {
	var risks text.Groups
	for _, t := range trackers {
		for _, r := range t.unaccepted {
			risks.Add(t.Name, r.String())
		}
	}
	question := "If you continue, you accept these risks:\n  " + strings.Join(risks.Lines(), "\n  ") + "\nContinue? [y/N] "
	answer, err := ask(ctx, question)
	if err != nil {
		return fmt.Errorf("nothing was changed: %w", err)
	}
	if !strings.EqualFold(answer, "y") && !strings.EqualFold(answer, "yes") {
		return errors.New("nothing was changed; the answer was not yes")
	}
	for _, t := range trackers {
		for _, r := range t.unaccepted {
			t.agreed = append(t.agreed, string(r.ID))
			t.noteShown(r.Message)
		}
	}
	return nil
}

// showRisks prints those that need no consent, and those that have it.
func (t *tracker) showRisks(risks []risk.Risk, c change) {
	for _, r := range risks {
		isAccepted := t.accepted.covers(r.ID)
		switch {
		case r.Consent == "", isAccepted && c.dryRun:
			t.warn(r.Message, r.Resolution)
		case isAccepted: // it is too late for advice on how to avoid it
			t.warn(r.Message, "")
		}
	}
}

// noteShown keeps a warning from being printed again. A risk can come back as a condition, which includes the server's
// resolution. Its ID would not do, because different warnings share one.
func (t *tracker) noteShown(message string) {
	t.warnings = append(t.warnings, message)
	for _, r := range t.before.Oem.KubeVirt.Risks {
		if r.Message == message {
			t.warnings = append(t.warnings, r.String())
		}
	}
}

// warn prints a warning unless it has been printed, perhaps with another remedy.
func (t *tracker) warn(message, remedy string) {
	if slices.Contains(t.warnings, message) {
		return
	}
	t.noteShown(message)
	t.tell("warning: " + text.Printable(strings.TrimSpace(message+" "+remedy)))
}
