package vm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// risksOf returns what the server says about sending the action to this VM, together with its siblings.
func (t *tracker) risksOf(action risk.Action) (risks []risk.Risk) {
	for _, r := range t.before.Oem.KubeVirt.Risks {
		if slices.Contains(r.Actions, action) && t.countSiblingsWith(r.ID) >= r.MinSystems {
			r.Resolution = cmp.Or(riskRemedies[r.ID], r.Resolution)
			risks = append(risks, r)
		}
	}
	return risks
}

// countSiblingsWith counts the VMs of this one's control plane that have the risk, including this one.
func (t *tracker) countSiblingsWith(id risk.ID) (n int) {
	for _, other := range t.siblings {
		if other.before.hasRisk(id) {
			n++
		}
	}
	return n
}

// findSiblings can compare the names of control planes, because the VMs of a change are in one namespace.
func findSiblings(all []*tracker) {
	byPlane := map[oem.NullableString][]*tracker{}
	for _, t := range all {
		plane := t.before.Oem.KubeVirt.ControlPlane
		byPlane[plane] = append(byPlane[plane], t)
	}
	for _, t := range all {
		t.siblings = []*tracker{t}
		if plane := t.before.Oem.KubeVirt.ControlPlane; plane != "" {
			t.siblings = byPlane[plane]
		}
	}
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
	t.hasNothingToLose = !slices.ContainsFunc(risks, func(r risk.Risk) bool { return r.Consent != "" })
	t.unaccepted = slices.DeleteFunc(slices.Clone(risks), func(r risk.Risk) bool { return r.Consent == "" || t.accepted.covers(r.ID) })
	canAsk := c.ask != nil && !c.dryRun
	if len(t.unaccepted) == 0 || canAsk {
		return nil
	}
	return refusalOf(t.unaccepted)
}

// askForConsent shows the risks that lack it, and asks once for all.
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
		t.acceptShown()
		t.isStale = true
	}
	return nil
}

// acceptShown accepts the risks that the question has named for this VM. The loss of quorum is accepted for a control plane:
// a member that did not have this risk gains it when the others go down.
func (t *tracker) acceptShown() {
	t.accepted = t.accepted.withAll(t.unaccepted)
	for _, r := range t.unaccepted {
		t.noteShown(r.Message)
	}
	losesQuorum := slices.ContainsFunc(t.siblings, func(other *tracker) bool {
		return slices.Contains(idsOf(other.unaccepted), risk.QuorumLoss)
	})
	if losesQuorum && !t.accepted.covers(risk.QuorumLoss) {
		t.accepted = t.accepted.with(risk.QuorumLoss)
	}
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
