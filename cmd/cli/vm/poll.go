package vm

import (
	"cmp"
	"context"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

// pollInterval is the least time between two polls of a VM. It also lets all replicas see a change. Tests lower it.
var pollInterval = time.Second

// attempt reads a VM's state once, and reports whether the wait for it is over.
type attempt = func(context.Context) (done bool, err error)

// poll repeats isDone until that is true or fails.
//
// More VMs take longer, so polling each in every interval would cost the square of their number. They take turns instead.
// A turn that finds its VM done ends at once, and any other lasts for the interval. That limits the polls that are in
// vain, but not how fast finished VMs are seen.
func (t *tracker) poll(ctx context.Context, isDone attempt) error {
	endTurn := func() {}
	defer func() { endTurn() }()
	return cmdutil.Wait{Interval: pollInterval, Report: t.report}.Until(ctx, func(ctx context.Context) (bool, error) {
		endTurn()
		endTurn = t.client.AwaitPollTurn(ctx)
		return isDone(ctx)
	})
}

// pollFor is [tracker.poll] with a time limit. It ends with one more attempt, because the VM may have spent most of that
// time waiting for its turn.
func (t *tracker) pollFor(ctx context.Context, limit time.Duration, isDone attempt) error {
	limited, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	err := t.poll(limited, isDone)
	if hasReachedLimit := err != nil && limited.Err() != nil && ctx.Err() == nil; !hasReachedLimit {
		return err
	}
	done, lastErr := isDone(ctx)
	if done {
		return lastErr
	}
	return cmp.Or(lastErr, err)
}

// reportWait prints why a poll has found the VM unfinished.
func (t *tracker) reportWait(line string) {
	t.waitingFor = line
	t.report(line)
}

// awaitReplicas follows a change, so that the first poll does not find the state before it. The poll reports an end of ctx.
func awaitReplicas(ctx context.Context) { _ = cmdutil.Sleep(ctx, pollInterval) }

// judgeSystem returns the attempt that reads the system and passes it to judge.
func (t *tracker) judgeSystem(judge func(computerSystem) (done bool, err error)) attempt {
	return func(ctx context.Context) (bool, error) {
		system, err := t.getSystem(ctx)
		if err != nil {
			return false, err
		}
		return judge(system)
	}
}
