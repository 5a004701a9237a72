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

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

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
	verb   string
	action risk.Action
	permission
	// dryRun ends the change after its checks.
	dryRun bool
	create func(*tracker) operation
}

// permission is how the user consents to the risks of a change.
type permission struct {
	accepted consent
	// confirm, if set, may add to accepted.
	confirm confirmation
	// ask is nil if nobody can answer a question.
	ask cmdutil.Asker
}

// confirmation judges the selection as a whole, once its systems have been read. It returns the user's consent for it.
type confirmation func(risk.Action, []*tracker) (consent, error)

// apply runs an operation on all VMs at once, since only the requests in flight are limited. It changes nothing unless all pass their checks; after that, one
// failure does not stop the others.
func (vms targets) apply(ctx context.Context, out io.Writer, c change) error {
	lines := log.New(out, "", 0) // it serializes the VMs' writes
	trackers := make([]*tracker, len(vms))
	for i, t := range vms {
		trackers[i] = &tracker{targetBMC: t.connect(), report: cmdutil.Progress(func(line string) { lines.Printf("%s: %s", t.Name, line) })}
		trackers[i].operation = c.create(trackers[i])
	}
	if err := checkAll(ctx, trackers, c, lines); err != nil {
		return err
	}
	printOutlooks(trackers, lines)
	if c.dryRun {
		lines.Print(DryRunSummary(slices.ContainsFunc(trackers, func(t *tracker) bool { return t.isUnchecked })))
		return nil
	}
	for _, t := range trackers {
		t.isRunning = true
	}
	if failed := runAll(trackers, func(t *tracker) error { return t.perform(ctx) }); failed != "" {
		return fmt.Errorf("failed to %s %s", c.verb, failed)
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
				t.tell("failed: " + err.Error())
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
	// isRunning is true once all VMs have passed their checks.
	isRunning bool
	// findings are the lines of the checks, of which the first printedFindings have been printed.
	findings        []string
	printedFindings int
	// accepted is the consent that every request for this VM carries. unaccepted are the risks to ask the user about.
	accepted   consent
	unaccepted []risk.Risk
	// hasNothingToLose is true if the VM has passed its checks without any consent.
	hasNothingToLose bool
	// before is the system before the change. It is stale once the user has been asked, which can take any time.
	before  computerSystem
	isStale bool
	// siblings are the selected VMs of its control plane, including itself.
	siblings []*tracker
	// isUnchecked is true if a check could not be made.
	isUnchecked bool
	// outlook says what the VM will do after the change, or is "".
	outlook string
	// waitingFor is the last line of [tracker.reportWait].
	waitingFor string
	// warnings have been printed.
	warnings []string
}

// perform runs the operation, and then prints the warnings that the system has gained.
func (t *tracker) perform(ctx context.Context) error {
	if t.isStale { // an operation must know which guest and which boot override it ends
		if err := t.retry(ctx, t.readBefore); err != nil {
			return err
		}
	}
	if err := t.operation.run(ctx); err != nil {
		if wasCutShort := ctx.Err() != nil && t.waitingFor != ""; wasCutShort { // among many VMs, that line is far up
			return fmt.Errorf("%w (last progress: %s)", err, t.waitingFor)
		}
		return err
	}
	after, _ := t.getSystem(ctx) // the change has succeeded in any case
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
		response, err := t.reset(ctx, resetType, t.accepted)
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
func (t *tracker) reportWarnings(response actionResult) {
	for _, m := range slices.Concat(response.Messages, response.Error.Messages) {
		if m.MessageSeverity == "Warning" {
			t.warn(m.Message, "")
		}
	}
}

// showsPreviousGuest reports whether the system's guest is one that a restart ends. A VMI that was still starting may be the
// result of the change, if the command has joined a start that was pending. If not, it shows as shutting down.
func (t *tracker) showsPreviousGuest(system computerSystem) bool {
	vmi := system.Oem.KubeVirt.InstanceUID
	isSameVMI := vmi != "" && vmi == t.before.Oem.KubeVirt.InstanceUID
	wasStarting := t.before.PowerState == redfish.PowerPoweringOn
	return isSameVMI && !wasStarting || system.Oem.KubeVirt.Has(risk.ShuttingDown)
}
