package members

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// BMCOptions configures the connection to the members' BMC.
type BMCOptions struct {
	bmc.Transport
	// Interval is the delay before each poll. The default of 1 s lets all replicas see a change.
	Interval time.Duration
}

// ErrChecksFailed is returned before the first change to a member.
var ErrChecksFailed = errors.New("nothing was changed; checks failed")

// operation changes one member through Redfish. check changes nothing.
type operation interface {
	check(context.Context) error
	run(context.Context) error
}

// apply runs an operation on all members in parallel. It changes nothing unless all pass their checks; after that, one
// failure does not stop the others. verb completes "failed to".
func (p *ControlPlane) apply(ctx context.Context, out io.Writer, o BMCOptions, verb string, create func(*tracker) operation) error {
	lines := log.New(out, "", 0) // it serializes the members' writes
	trackers := make([]*tracker, len(p.Members))
	operations := make([]operation, len(p.Members))
	for i, m := range p.Members {
		trackers[i] = &tracker{
			memberBMC: newMemberBMC(m, o.Transport),
			interval:  cmp.Or(o.Interval, time.Second),
			report:    cmdutil.Progress(func(line string) { lines.Printf("%s: %s", m.Name, line) }),
		}
		defer trackers[i].client.CloseIdleConnections()
		operations[i] = create(trackers[i])
	}
	if failed := runAll(trackers, func(i int) error { return trackers[i].runCheck(ctx, operations[i]) }); failed != "" {
		return fmt.Errorf("%w for %s", ErrChecksFailed, failed)
	}
	if failed := runAll(trackers, func(i int) error { return operations[i].run(ctx) }); failed != "" {
		return fmt.Errorf("failed to %s %s", verb, failed)
	}
	return nil
}

// runAll runs step concurrently and returns the failed members in the format of --member.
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

// tracker repeats one member's requests during an outage, which the BMC's state outlasts, and prints its progress.
type tracker struct {
	memberBMC
	interval time.Duration
	report   func(line string)
}

// runCheck is the first contact with the BMC.
func (t *tracker) runCheck(ctx context.Context, o operation) error {
	return cmdutil.Wait{Interval: t.interval, FailFast: true, Report: t.report}.Retry(ctx, o.check)
}

// retry is for a request that is safe to repeat.
func (t *tracker) retry(ctx context.Context, request func(context.Context) error) error {
	return cmdutil.Wait{Interval: t.interval, Report: t.report}.Retry(ctx, request)
}

// sendReset repeats only the resets that ask for a state. A restart that seemed to fail may have happened, and a second
// one would interrupt the new guest and find a one-time boot override spent.
func (t *tracker) sendReset(ctx context.Context, resetType redfish.ResetType) error {
	if resetType != redfish.ResetForceRestart && resetType != redfish.ResetGracefulRestart {
		return t.retry(ctx, func(ctx context.Context) error { return t.reset(ctx, resetType) })
	}
	err := t.reset(ctx, resetType)
	if cmdutil.IsTransient(err) {
		return fmt.Errorf("%w; the restart may have happened, so check %s power status", err, cmdutil.Program)
	}
	return err
}

// poll reads path after each interval until judge is done with it or fails.
func (t *tracker) poll(ctx context.Context, path string, judge func(resource) (done bool, err error)) error {
	return cmdutil.Wait{Interval: t.interval, DelayFirst: true, Report: t.report}.Until(ctx, func(ctx context.Context) (bool, error) {
		res, err := t.get(ctx, path)
		if err != nil {
			return false, err
		}
		return judge(res)
	})
}
