package apply

import (
	"context"
	"errors"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	// MaxAttempts limits how often a change is planned again after a conflict.
	MaxAttempts = 5
	// conflictWait is how long a retry waits for KubeVirt to move on from a state in which it rejects a call.
	conflictWait = 500 * time.Millisecond
)

// Contended returns the error for a change whose every attempt has conflicted with another writer.
func Contended(cause error) error {
	return kubeapi.Unavailable("Other writers keep changing the VM. Retry the request.", cause)
}

// retryableError is the error of an attempt that may succeed if it is planned again.
type retryableError struct{ error }

func (e retryableError) Unwrap() error { return e.error }

// Retryable marks err, which must not be nil, as a reason to plan the change again. The client gets err if no attempt is left.
func Retryable(err error) error { return retryableError{err} }

// RetryableIfConflict marks the API server's error if another writer has caused it. err may be nil.
func RetryableIfConflict(err error) error {
	if err != nil && kubeapi.IsConflict(err) {
		return Retryable(err)
	}
	return err
}

// IsRetryable reports whether err, which may be nil, asks for another attempt.
func IsRetryable(err error) bool { return errors.As(err, new(retryableError)) }

// Retry runs attempt on m, and on newer versions of the same VM for as long as its error is [Retryable]. A conflict in the
// last attempt is returned only if the VM has not changed since. Otherwise it says nothing about the current state, and
// the client is asked to retry.
func (c *Client) Retry(ctx context.Context, m *model.Machine, attempt func(*model.Machine) error) error {
	return c.RetryUpTo(ctx, MaxAttempts, m, attempt)
}

// RetryUpTo is [Client.Retry] with another limit than [MaxAttempts].
func (c *Client) RetryUpTo(ctx context.Context, attempts int, m *model.Machine, attempt func(*model.Machine) error) (err error) {
	uid := m.VM.UID
	var attempted *model.Machine
	for range attempts {
		if err = attempt(m); !IsRetryable(err) {
			return err
		}
		attempted = m
		if errors.Is(err, redfish.ErrForbidden) {
			m = c.Store.Get(m.Key) // the fallback for a missing permission needs no change of the VM
		} else {
			m = c.AwaitChange(ctx, m)
		}
		if !m.IsVM(uid) {
			return redfish.ErrNotFound
		}
	}
	if errors.Is(err, redfish.ErrConflict) && !m.HasVersionsOf(attempted) {
		return Contended(errors.New(err.Error())) // wrapping err would make this a conflict too
	}
	return err
}

// AwaitChange returns the current version of m after a conflict, or nil if the VM is gone. It always reads the VM live:
// a cached version that is newer than m can still be older than the write that caused the conflict. If nothing has
// changed, it waits briefly.
func (c *Client) AwaitChange(ctx context.Context, m *model.Machine) *model.Machine {
	_, _ = c.ReadLive(ctx, m) // the next attempt tests its preconditions and reports the failure
	ctx, cancel := context.WithTimeout(ctx, conflictWait)
	defer cancel()
	c.Store.Await(ctx, m.Key, func(current *model.Machine) bool { return current == nil || current.Revision != m.Revision })
	return c.Store.Get(m.Key)
}
