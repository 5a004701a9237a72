package vm

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// pollInterval is the delay before each poll, which lets all replicas see a change. Tests lower it.
var pollInterval = time.Second

// ErrChecksFailed is returned before the first change to a VM.
var ErrChecksFailed = errors.New("nothing was changed; checks failed")

// DryRunSummary is the last line of a dry run that nothing has refused.
func DryRunSummary(isUnchecked bool) string {
	if isUnchecked {
		return "not every check could be made; nothing was changed (dry run)"
	}
	return "no check has failed; nothing was changed (dry run)"
}

// operation changes one VM through Redfish.
type operation interface {
	// check changes nothing. It gets the risks of the action, and returns those that remain in the way that it is sent.
	check(context.Context, []risk.Risk) ([]risk.Risk, error)
	run(context.Context) error
}

// change is what a command does to its VMs.
type change struct {
	// verb completes "failed to".
	verb     string
	action   risk.Action
	accepted consent
	// confirm, if set, takes the place of accepted.
	confirm confirmation
	// quorumFlag is the flag that is short for --accept-risk QuorumLoss with this selection, or "".
	quorumFlag string
	// dryRun ends the change after its checks.
	dryRun bool
	create func(*tracker) operation
}

// confirmation judges the selection as a whole, once its systems have been read. It returns the user's consent for it.
type confirmation func(risk.Action, []*tracker) (consent, error)

// apply runs an operation on all VMs in parallel. It changes nothing unless all pass their checks; after that, one
// failure does not stop the others.
func (vms targets) apply(ctx context.Context, out io.Writer, c change) error {
	lines := log.New(out, "", 0) // it serializes the VMs' writes
	trackers := make([]*tracker, len(vms))
	for i, t := range vms {
		trackers[i] = &tracker{targetBMC: t.connect(), report: cmdutil.Progress(func(line string) { lines.Printf("%s: %s", t.Name, line) })}
		defer trackers[i].client.CloseIdleConnections()
		trackers[i].operation = c.create(trackers[i])
	}
	if err := checkAll(ctx, trackers, c); err != nil {
		return err
	}
	if c.dryRun {
		lines.Print(DryRunSummary(slices.ContainsFunc(trackers, func(t *tracker) bool { return t.isUnchecked })))
		return nil
	}
	if failed := runAll(trackers, func(t *tracker) error { return t.perform(ctx) }); failed != "" {
		return fmt.Errorf("failed to %s %s", c.verb, failed)
	}
	return nil
}

// checkAll reads all systems before it judges any, because some risks come only from acting on several.
func checkAll(ctx context.Context, trackers []*tracker, c change) (err error) {
	if len(trackers) > 1 { // a wrong password, sent for every VM, would lock the account
		if _, err := trackers[0].readSystem(ctx); trackers[0].access.Login.IsSharedAndRejected(err) {
			return fmt.Errorf("%w: %w", ErrChecksFailed, err)
		}
	}
	failed := runAll(trackers, func(t *tracker) error { return t.tryBriefly(ctx, t.readBefore) })
	if failed == "" && c.confirm != nil {
		if c.accepted, err = c.confirm(c.action, trackers); err != nil {
			return err
		}
	}
	if failed == "" {
		failed = runAll(trackers, func(t *tracker) error { return t.checkChange(ctx, c, t.risksOf(c.action, trackers)) })
	}
	if failed != "" {
		return fmt.Errorf("%w for %s", ErrChecksFailed, failed)
	}
	return nil
}

// runAll runs step concurrently and returns the failed VMs in the format of --member.
func runAll(trackers []*tracker, step func(*tracker) error) string {
	var running sync.WaitGroup
	failed := make([]string, len(trackers))
	for i, t := range trackers {
		running.Go(func() {
			if err := step(t); err != nil {
				failed[i] = t.Name
				t.report("failed: " + err.Error())
			}
		})
	}
	running.Wait()
	return strings.Join(slices.DeleteFunc(failed, func(name string) bool { return name == "" }), ",")
}

// tracker repeats one VM's requests during an outage, which the BMC's state outlasts, and prints its progress.
type tracker struct {
	targetBMC
	operation operation
	report    func(line string)
	// before is the system as the checks have seen it, with its risks.
	before resource
	// hasReleasedServer is true if the risks are the command's own.
	hasReleasedServer bool
	// isUnchecked is true if a check could not be made.
	isUnchecked bool
	// warnings have been printed.
	warnings []string
}

// tryBriefly is for the checks, which are the first contact with the BMC.
func (t *tracker) tryBriefly(ctx context.Context, check func(context.Context) error) error {
	return cmdutil.Wait{Interval: pollInterval, FailFast: true, Report: t.report}.Retry(ctx, check)
}

func (t *tracker) readBefore(ctx context.Context) (err error) {
	if t.before, err = t.readSystem(ctx); err != nil || t.before.Oem.KubeVirt.Risks != nil {
		return err
	}
	t.hasReleasedServer = true
	if err := t.access.Verify(ctx, t.client); err != nil { // a refusal must come before any other VM is changed
		return err
	}
	t.before.Oem.KubeVirt.Risks, err = t.assessRisks(ctx, t.before)
	return err
}

func (t *tracker) checkChange(ctx context.Context, c change, risks []risk.Risk) error {
	if i := slices.IndexFunc(risks, func(r risk.Risk) bool { return r.ID == risk.ResetRefused }); i >= 0 {
		return errors.New(text.Printable(risks[i].String()))
	}
	return t.tryBriefly(ctx, func(ctx context.Context) error {
		remaining, err := t.operation.check(ctx, risks)
		if err != nil {
			return err
		}
		t.showRisks(remaining, c)
		return t.checkConsent(remaining, c)
	})
}

// perform runs the operation, and then prints the warnings that the system has gained.
func (t *tracker) perform(ctx context.Context) error {
	if err := t.operation.run(ctx); err != nil {
		return err
	}
	after, _ := t.get(ctx, t.systemPath()) // the change has succeeded in any case
	for _, c := range after.Status.Conditions.since(t.before.Status.Conditions) {
		if c.Severity != string(redfish.HealthOK) {
			t.warn(c.Message, "")
		}
	}
	return nil
}

// retry is for a request that is safe to repeat.
func (t *tracker) retry(ctx context.Context, request func(context.Context) error) error {
	return cmdutil.Wait{Interval: pollInterval, Report: t.report}.Retry(ctx, request)
}

// sendReset repeats only the resets that ask for a state. A restart that seemed to fail may have happened, and a second
// one would interrupt the new guest and find a one-time boot override spent.
func (t *tracker) sendReset(ctx context.Context, resetType redfish.ResetType) error {
	send := func(ctx context.Context) error {
		response, err := t.reset(ctx, resetType)
		t.reportWarnings(response)
		return err
	}
	if resetType != redfish.ResetForceRestart && resetType != redfish.ResetGracefulRestart {
		return t.retry(ctx, send)
	}
	err := send(ctx)
	if cmdutil.IsTransient(err) {
		return fmt.Errorf("%w; the restart may have happened, so check %s power status", err, cmdutil.Program)
	}
	return err
}

// reportWarnings prints those of an accepted action, such as a loss of quorum.
func (t *tracker) reportWarnings(response resource) {
	for _, m := range slices.Concat(response.Messages, response.Error.Messages) {
		if m.MessageSeverity == "Warning" {
			t.warn(m.Message, "")
		}
	}
}

// poll reads path after each interval until judge is done with it or fails.
func (t *tracker) poll(ctx context.Context, path string, judge func(resource) (done bool, err error)) error {
	return cmdutil.Wait{Interval: pollInterval, DelayFirst: true, Report: t.report}.Until(ctx, func(ctx context.Context) (bool, error) {
		res, err := t.get(ctx, path)
		if err != nil {
			return false, err
		}
		return judge(res)
	})
}
