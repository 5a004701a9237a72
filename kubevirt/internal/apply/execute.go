package apply

import (
	"context"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
)

// Execute makes calls that were planned for m, in order, for a request or a step in the background. It stops at the
// first call that fails, and returns that with the API server's error.
func (c *Client) Execute(ctx context.Context, m *model.Machine, calls []plan.Call) (failed plan.Call, err error) {
	var start *record.PendingStart // that these calls have stored
	for _, call := range calls {
		m, err = c.executeCall(ctx, m, call, start)
		if call.Optional && err != nil {
			err = c.makeUpFor(ctx, m, call, err)
		}
		switch {
		case err != nil && call.Optional && start != nil:
			c.Logger.Warn("failed to finish a restart; the reconciler continues it", "system", m.EnhancedID(), "namespace", m.Namespace, "err", err)
			return plan.Call{}, nil
		case err != nil:
			return call, err
		case call.PendingStart.IsWaiting():
			start = call.PendingStart
		}
	}
	return plan.Call{}, nil
}

// stopMargin is how long before the end of its lock a stop is given up, since the cluster may be handling it just then.
const stopMargin = time.Second

// executeCall makes one call. start is the pending start that the plan has stored, or nil.
func (c *Client) executeCall(ctx context.Context, m *model.Machine, call plan.Call, start *record.PendingStart) (*model.Machine, error) {
	switch {
	case call.Verb == plan.Stop && start != nil: // after the lock, it could hit the next VMI
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, start.NotBefore.Sub(c.Now())-stopMargin)
		defer cancel()
	case call.Verb == plan.DeleteLauncher && m.VMI == nil:
		return m, nil
	case call.Verb == plan.DeleteLauncher && !c.awaitSafeKill(ctx, m):
		c.Store.SetForceRefused(m)
		return m, nil
	}
	next, err := c.send(ctx, m, call)
	return next, c.observeResult(m, call, err)
}

// observeResult remembers what a call's result says about the permissions. It returns nil if the call was redundant.
func (c *Client) observeResult(m *model.Machine, call plan.Call, err error) error {
	permission, hasFallback := optionalPermissions[call.Verb]
	switch {
	case err == nil && hasFallback:
		c.Permissions.RecordAllowed(permission, m.Namespace)
	case err == nil, isAlreadyDone(call, err.Error()):
		return nil
	case hasFallback && kubeapi.IsRBACDenied(err):
		c.Permissions.RecordDenied(permission, m.Namespace)
	}
	return err
}

// makeUpFor handles the failure of an optional call. It returns the error only if the call may yet take effect, or may
// succeed if it is repeated.
func (c *Client) makeUpFor(ctx context.Context, m *model.Machine, call plan.Call, err error) error {
	isRefused := kubeapi.IsPermanent(err) || kubeapi.IsTemporary(err)
	switch {
	case call.Verb == plan.Annotate && kubeapi.IsConflict(err): // another request has taken over the pending start
		return nil
	case call.Verb == plan.Stop && kubeapi.IsStateConflict(err): // the guest has ended
		return nil
	case call.Verb == plan.Stop && c.PowerPermissions(m.Namespace).DeletePods:
		kill := plan.Call{Verb: plan.DeleteLauncher, Optional: true}
		if _, killErr := c.executeCall(ctx, m, kill, nil); killErr != nil {
			isRefused = c.makeUpFor(ctx, m, kill, killErr) == nil && isRefused
		}
	case call.Verb != plan.Annotate && isRefused:
		c.Store.SetForceRefused(m)
	}
	if isRefused {
		return nil
	}
	return err
}
