package maintain

import (
	"context"
	"errors"
	"reflect"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

const (
	watchInterval = 2 * time.Second
	// readTimeout keeps an API server that hangs from passing for a cluster in which nothing changes.
	readTimeout = 30 * time.Second
)

// Watch calls show with the status, and again whenever that changes, until ctx is done. It fails if it ends during an
// outage. It polls, since the status also changes with time alone.
func (c runner) Watch(ctx context.Context, scope Scope, show func(*Report) error) error {
	w := &statusWatch{runner: c, scope: scope, show: show, report: c.newProgress()}
	warn := func(line string) { w.report("warning: the status is unknown; " + line) }
	err := cmdutil.Wait{Interval: watchInterval, FailFast: true, Report: warn}.Until(ctx, w.step)
	if ctx.Err() != nil && w.last != nil {
		return nil // stopping it is the normal end
	}
	return err
}

// statusWatch is one run of status --watch.
type statusWatch struct {
	runner
	scope  Scope
	show   func(*Report) error
	report func(line string)
	// last is the status that was shown last, or nil during an outage. started stays true after the first.
	last    *Report
	started bool
}

func (w *statusWatch) step(ctx context.Context) (done bool, err error) {
	r, err := w.statusWithTimeout(ctx, w.scope)
	if w.started && ctx.Err() != nil {
		return false, ctx.Err() // r may be incomplete
	}
	if err != nil {
		w.last = nil
		if w.started && errors.Is(err, errNotFound) {
			return false, cmdutil.Transient(err) // it may be created again
		}
		return false, err
	}
	if reflect.DeepEqual(r, w.last) {
		return false, nil
	}
	w.last = r
	w.started = true
	w.report = w.newProgress() // so that the next outage is reported even if it has the same cause
	return false, w.show(r)
}

func (c runner) statusWithTimeout(ctx context.Context, scope Scope) (*Report, error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	return c.Status(ctx, scope)
}
