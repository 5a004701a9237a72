package vm

import (
	"context"
	"fmt"
	"log"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// checkAll fails unless the change may be sent to every VM. If nothing but consent is lacking, it asks for that where it
// can. The server refuses a request for a VM that gains another risk after that.
func checkAll(ctx context.Context, trackers []*tracker, c change, lines *log.Logger) error {
	if len(trackers) > 1 {
		if err := trackers[0].checkSharedLogin(ctx); err != nil {
			return err
		}
	}
	failed, err := checkEach(ctx, trackers, c, lines)
	if err != nil {
		return err
	}
	if offer := describeHarmlessSelection(trackers); offer != "" {
		lines.Print(offer)
	}
	printFindings(trackers, lines)
	if failed != "" {
		return fmt.Errorf("%w for %s", ErrChecksFailed, failed)
	}
	if slices.ContainsFunc(trackers, func(t *tracker) bool { return len(t.unaccepted) > 0 }) {
		return askForConsent(ctx, trackers, c.ask)
	}
	return nil
}

// checkSharedLogin fails only for a wrong password which, sent for every VM, would lock the account.
func (b targetBMC) checkSharedLogin(ctx context.Context) error {
	if _, err := b.readSystem(ctx); b.access.Login.IsSharedAndRejected(err) {
		return fmt.Errorf("%w: %w", ErrChecksFailed, err)
	}
	return nil
}

// checkEach reads all systems before it judges any, because some risks come only from acting on several.
func checkEach(ctx context.Context, trackers []*tracker, c change, lines *log.Logger) (failed string, err error) {
	failed = runAll(trackers, func(t *tracker) error { return t.tryBriefly(ctx, t.readBefore) })
	if failed != "" {
		return failed, nil
	}
	findSiblings(trackers)
	for _, line := range c.accepted.describeUnknown(publishedRisks(trackers)) {
		lines.Print("warning: " + line)
	}
	if c.confirm != nil {
		if c.accepted, err = c.confirm(c.action, trackers); err != nil {
			return "", err
		}
	}
	return runAll(trackers, func(t *tracker) error {
		t.accepted = c.accepted
		return t.checkChange(ctx, c, t.risksOf(c.action))
	}), nil
}

func publishedRisks(trackers []*tracker) (risks []risk.Risk) {
	for _, t := range trackers {
		risks = append(risks, t.before.Oem.KubeVirt.Risks...)
	}
	return risks
}

// tryBriefly is for the checks, which are the first contact with the BMC.
func (t *tracker) tryBriefly(ctx context.Context, check func(context.Context) error) error {
	return cmdutil.Wait{Interval: pollInterval, FailFast: true, Report: t.report}.Retry(ctx, check)
}

func (t *tracker) readBefore(ctx context.Context) (err error) {
	t.before, err = t.readForChange(ctx)
	return err
}

func (t *tracker) checkChange(ctx context.Context, c change, risks []risk.Risk) error {
	return t.tryBriefly(ctx, func(ctx context.Context) error {
		remaining, err := t.operation.check(ctx, risks)
		if err != nil {
			return err
		}
		t.showRisks(remaining, c)
		return t.checkConsent(remaining, c)
	})
}

// tell prints a warning or a result. During the checks it waits for the other VMs, which often have the same.
func (t *tracker) tell(line string) {
	if t.isRunning {
		t.report(line)
	} else if !slices.Contains(t.findings, line) {
		t.findings = append(t.findings, line)
	}
}

// printOutlooks must follow all checks and questions, because a refused change has no outlook.
func printOutlooks(trackers []*tracker, lines *log.Logger) {
	for _, t := range trackers {
		if t.outlook != "" {
			t.tell(t.outlook)
		}
	}
	printFindings(trackers, lines)
}

// printFindings prints those that are new.
func printFindings(trackers []*tracker, lines *log.Logger) {
	var findings text.Groups
	for _, t := range trackers {
		for _, line := range t.findings[t.printedFindings:] {
			findings.Add(t.Name, line)
		}
		t.printedFindings = len(t.findings)
	}
	for _, line := range findings.Lines() {
		lines.Print(line)
	}
}
