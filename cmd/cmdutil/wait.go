package cmdutil

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"time"

	"golang.org/x/net/http2"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	utilnet "k8s.io/apimachinery/pkg/util/net"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

// Wait repeats a step until it is done. Commands poll instead of watching, to outlast servers that go down with the
// node under maintenance.
type Wait struct {
	// Interval separates the attempts.
	Interval time.Duration
	// FailFast gives up if the first attempt gets no response or is denied. Set it for a command's first contact with a
	// server, when a wrong address or a missing permission is more likely than an outage.
	FailFast bool
	// Report, if set, gets a line for each failure that is retried. See [Progress].
	Report func(line string)
}

// denialGrace is how long a wait retries a 403 from the API server. One that has just started denies requests until it
// has loaded the RBAC roles.
const denialGrace = 30 * time.Second

// Until returns nil once step is done. It returns the error of step unless that [IsTransient], or is a denial by the API
// server that has not lasted long. When ctx ends it returns the cause, together with the error of the last attempt if
// that had failed.
func (w Wait) Until(ctx context.Context, step func(context.Context) (done bool, err error)) error {
	var failure error
	var deniedSince time.Time
	for first := true; ; first = false {
		if !first && Sleep(ctx, w.Interval) != nil {
			return stopped(ctx, failure)
		}
		done, err := step(ctx)
		if err == nil && done {
			return nil
		}
		if ctx.Err() != nil { // err may only be a consequence
			return stopped(ctx, failure)
		}
		if !apierrors.IsForbidden(failure) {
			deniedSince = time.Now()
		}
		failure = nil
		if err == nil || apierrors.IsConflict(err) { // conflicts are routine, and not worth a line
			continue
		}
		if !isWorthRetrying(err, first && w.FailFast, deniedSince) {
			return err
		}
		failure = err
		if w.Report != nil {
			w.Report("retrying: " + err.Error())
		}
	}
}

func isWorthRetrying(err error, firstContact bool, deniedSince time.Time) bool {
	if firstContact {
		return IsTransient(err) && statusOf(err) != 0
	}
	return IsTransient(err) || apierrors.IsForbidden(err) && time.Since(deniedSince) < denialGrace
}

// Retry is [Wait.Until] for a request that is done when it succeeds. The request must be safe to repeat, because an
// attempt that failed may have taken effect.
func (w Wait) Retry(ctx context.Context, request func(context.Context) error) error {
	return w.Until(ctx, func(ctx context.Context) (bool, error) { return true, request(ctx) })
}

// Sleep returns the error of ctx if that ends first.
func Sleep(ctx context.Context, duration time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(duration):
		return nil
	}
}

func stopped(ctx context.Context, failure error) error {
	if failure == nil {
		return context.Cause(ctx)
	}
	return fmt.Errorf("%w (last error: %w)", context.Cause(ctx), failure)
}

// IsTransient reports whether a failed request to the API server or the BMC may succeed later without the user's help.
// An error of an unknown kind is not transient.
func IsTransient(err error) bool {
	if errors.As(err, new(transientError)) || apierrors.IsConflict(err) {
		return true
	}
	if status := statusOf(err); status != 0 {
		return status == http.StatusTooManyRequests || status == http.StatusRequestTimeout ||
			status >= http.StatusInternalServerError && status != http.StatusNotImplemented
	}
	if bmcclient.IsUntrusted(err) || bmcclient.IsHandshakeRefused(err) {
		return false
	}
	return errors.As(err, new(*url.Error)) || errors.Is(err, context.DeadlineExceeded) || isBrokenResponse(err)
}

// statusOf returns the HTTP status of a refusal, or 0 for another error.
func statusOf(err error) int {
	if refusal, ok := errors.AsType[*bmcclient.StatusError](err); ok {
		return refusal.Status
	}
	if refusal, ok := errors.AsType[*apierrors.StatusError](err); ok {
		return int(refusal.Status().Code)
	}
	return 0
}

// isBrokenResponse recognizes a connection that broke while client-go read a body, which is no *url.Error.
func isBrokenResponse(err error) bool {
	return errors.As(err, new(*net.OpError)) || errors.As(err, new(http2.StreamError)) || errors.Is(err, io.ErrUnexpectedEOF) ||
		utilnet.IsProbableEOF(err) || utilnet.IsHTTP2ConnectionLost(err)
}

type transientError struct{ error }

func (e transientError) Unwrap() error { return e.error }

// Transient marks an error that the caller knows will pass, such as a denial of a role that was just granted. It returns
// nil for nil.
func Transient(err error) error {
	if err == nil {
		return nil
	}
	return transientError{err}
}

// Progress returns a function that passes a line to write unless it repeats the last one. It makes the line safe for a
// terminal.
func Progress(write func(line string)) (report func(line string)) {
	var last string
	return func(line string) {
		if line != last {
			last = line
			write(text.Printable(line))
		}
	}
}
