package replace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Options configures [Run]. Only Boot, CheckBoot and the booleans are optional.
type Options struct {
	// Member names the VM.
	Member client.ObjectKey
	// LeftEtcd is the user's statement that the member has been removed from etcd.
	LeftEtcd bool
	// Again allows replacing a VM that is itself a replacement.
	Again bool
	// Confirm shows what will be deleted, and returns an error unless the user agrees.
	Confirm func(ctx context.Context, warning string) error
	// Boot starts the member of that control plane from an image. Nil leaves the installation to someone else.
	Boot func(ctx context.Context, plane string) error
	// CheckBoot runs before a new replacement deletes anything, and fails if Boot would.
	CheckBoot func(ctx context.Context, plane string) error
	// Timeout starts after the confirmation.
	Timeout time.Duration
	// Out receives the progress.
	Out io.Writer
	Now func() time.Time
}

// interval separates the steps. It also lets the BMC server's cache catch up before a boot.
const interval = 2 * time.Second

// replacement is one run of the command.
type replacement struct {
	Options
	client client.Client
	plane  string
	record record
	// saved is true once the record has been on the control plane, and invited once the user was told to install.
	saved, invited, done bool
	lastLine             string
}

// Run begins or resumes the replacement and returns once the new member is healthy. c must not read from a cache.
func Run(ctx context.Context, c client.Client, o Options) error {
	plane, err := findPlane(ctx, c, o.Member)
	if err != nil {
		return err
	}
	r := &replacement{Options: o, client: c, plane: plane}
	if err := r.plan(ctx); err != nil {
		return fmt.Errorf("cannot replace %s: %w", o.Member.Name, err)
	}
	ctx, cancel := context.WithTimeoutCause(ctx, o.Timeout, errors.New("--timeout exceeded"))
	defer cancel()
	if err := r.poll(ctx); err != nil {
		return fmt.Errorf("the replacement of %s is not finished: %w; run the command again to resume", o.Member.Name, err)
	}
	return nil
}

func (r *replacement) poll(ctx context.Context) error {
	for {
		switch err := r.step(ctx); {
		case r.done:
			return nil
		case err == nil, apierrors.IsConflict(err):
		case ctx.Err() != nil, !isTransient(err):
			return cmp.Or(context.Cause(ctx), err)
		default:
			r.report("retrying: " + err.Error())
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(interval):
		}
	}
}

func isTransient(err error) bool {
	return errors.As(err, new(*url.Error)) || apierrors.IsInternalError(err) || apierrors.IsServiceUnavailable(err) ||
		apierrors.IsTooManyRequests(err) || apierrors.IsTimeout(err) || apierrors.IsServerTimeout(err)
}

// report prints text unless it repeats the last line.
func (r *replacement) report(text string) {
	if text != r.lastLine {
		r.lastLine = text
		_, _ = fmt.Fprintf(r.Out, "%s: %s\n", r.Member.Name, text)
	}
}
