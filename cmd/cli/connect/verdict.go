package connect

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const pollInterval = 250 * time.Millisecond

// member is a VM with the controller's verdict.
type member struct {
	name string
	quorum.Verdict
}

func (m member) isUnanswered() bool { return m.Unknown }

// isUndecided reports whether the next checks may find a running member healthy without any change in it.
func (m member) isUndecided() bool {
	return m.Unknown || m.VMIUID != "" && m.Problem.Cause == problem.TargetNotWatchedYet
}

// awaitController reports once the members' health rests on the new connection. The first check only shows that the controller
// reaches the target cluster. A member is unknown until a later check has seen its Leases change, and its stabilization period
// begins only then. To end sooner would leave the user with a control plane that seems to have no healthy member.
func (o *Options) awaitController(ctx context.Context, p *controlPlane) error {
	o.printf("Waiting for the controller's next check.\n")
	members, err := o.waitForVerdicts(ctx, p, func(member) bool { return false })
	if err == nil && !slices.ContainsFunc(members, member.isUnanswered) {
		members, err = o.waitUntilStable(ctx, p)
	}
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(members, member.isUnanswered); i >= 0 {
		return fmt.Errorf("the controller reports: %s; %s; if it needs another address, pass --target-server",
			text.Excerpt(members[i].Problem.String()), p.restore(ctx))
	}
	o.report(p, members)
	return nil
}

// waitUntilStable does not wait for a stabilization period that exceeds the timeout.
func (o *Options) waitUntilStable(ctx context.Context, p *controlPlane) ([]member, error) {
	members, err := o.waitForVerdicts(ctx, p, member.isUndecided)
	left := p.timeUntilStable(members)
	if err != nil || left == 0 || left > o.Timeout {
		return members, err
	}
	o.printf("Waiting for the members' stabilization period of %s.\n", p.stabilization)
	_ = cmdutil.Sleep(ctx, left) // the next wait reports an interruption
	return o.waitForVerdicts(ctx, p, member.isUndecided)
}

// timeUntilStable returns how long the running members that pass the target cluster's checks have yet to do so.
func (p *controlPlane) timeUntilStable(members []member) (left time.Duration) {
	for _, m := range members {
		if m.VMIUID != "" && !m.Problem.Exists() {
			left = max(left, time.Until(m.Since.Add(p.stabilization)))
		}
	}
	return min(left, p.stabilization) // the controller's clock may be ahead
}

// waitForVerdicts waits until the controller has checked every member, and none is awaited. After the timeout it returns the
// last verdicts, if there are any.
func (o *Options) waitForVerdicts(ctx context.Context, p *controlPlane, isAwaited func(member) bool) (members []member, err error) {
	ctx, cancel := context.WithTimeout(ctx, o.Timeout)
	defer cancel()
	report := cmdutil.Progress(func(line string) { o.printf("%s\n", line) })
	err = cmdutil.Wait{Interval: pollInterval, Report: report}.Until(ctx, func(ctx context.Context) (bool, error) {
		current, err := p.readVerdicts(ctx)
		if err != nil {
			return false, err
		}
		members = current
		return members != nil && !slices.ContainsFunc(members, isAwaited), nil
	})
	timedOut := errors.Is(ctx.Err(), context.DeadlineExceeded)
	switch {
	case err == nil, timedOut && members != nil:
		return members, nil
	case timedOut:
		return nil, fmt.Errorf("the settings are stored, but the controller has not checked the target cluster within --timeout; "+
			"to see why, run: kubevirt-redfish status %s -n %s", p.key.Name, p.key.Namespace)
	default:
		return nil, fmt.Errorf("the settings are stored, but the controller's check is unknown: %w", err)
	}
}

// readVerdicts returns nil unless the controller has checked every member with the Secret and the permissions as they are now.
func (p *controlPlane) readVerdicts(ctx context.Context) (members []member, err error) {
	group, err := p.readGroup(ctx)
	if err != nil {
		return nil, err
	}
	for _, m := range group.Members {
		if m.VM == nil {
			continue
		}
		verdict := quorum.VerdictOf(m.VM)
		if verdict.SecretVersion != p.secret.ResourceVersion || verdict.Limited {
			return nil, nil
		}
		members = append(members, member{m.Name, verdict})
	}
	return members, nil
}
