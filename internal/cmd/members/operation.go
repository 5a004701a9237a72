package members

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
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// pollInterval is the delay before each poll, which lets all replicas see a change. Tests lower it.
var pollInterval = time.Second

// ErrChecksFailed is returned before the first change to a VM.
var ErrChecksFailed = errors.New("nothing was changed; checks failed")

// operation changes one VM through Redfish. check changes nothing.
type operation interface {
	check(context.Context) error
	run(context.Context) error
}

// apply runs an operation on all VMs in parallel. It changes nothing unless all pass their checks; after that, one
// failure does not stop the others. verb completes "failed to".
func (vms targets) apply(ctx context.Context, out io.Writer, verb string, create func(*tracker) operation) error {
	lines := log.New(out, "", 0) // it serializes the VMs' writes
	trackers := make([]*tracker, len(vms))
	operations := make([]operation, len(vms))
	for i, t := range vms {
		trackers[i] = &tracker{targetBMC: t.connect(), report: cmdutil.Progress(func(line string) { lines.Printf("%s: %s", t.Name, line) })}
		defer trackers[i].client.CloseIdleConnections()
		operations[i] = create(trackers[i])
	}
	if len(trackers) > 1 { // a wrong password, sent for every VM, would lock the account
		if _, err := trackers[0].readSystem(ctx); vms[0].access.Login.IsSharedAndRejected(err) {
			return fmt.Errorf("%w: %w", ErrChecksFailed, err)
		}
	}
	if failed := runAll(trackers, func(i int) error { return trackers[i].runCheck(ctx, operations[i]) }); failed != "" {
		return fmt.Errorf("%w for %s", ErrChecksFailed, failed)
	}
	if failed := runAll(trackers, func(i int) error { return operations[i].run(ctx) }); failed != "" {
		return fmt.Errorf("failed to %s %s", verb, failed)
	}
	return nil
}

// runAll runs step concurrently and returns the failed VMs in the format of --member.
func runAll(trackers []*tracker, step func(index int) error) string {
	var running sync.WaitGroup
	failed := make([]string, len(trackers))
	for i, t := range trackers {
		running.Go(func() {
			if err := step(i); err != nil {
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
	report func(line string)
}

// runCheck is the first contact with the BMC.
func (t *tracker) runCheck(ctx context.Context, o operation) error {
	return cmdutil.Wait{Interval: pollInterval, FailFast: true, Report: t.report}.Retry(ctx, o.check)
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
			t.report("warning: " + m.Message)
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
