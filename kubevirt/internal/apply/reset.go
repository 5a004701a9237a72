package apply

import (
	"context"
	"errors"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// ExecuteReset plans a reset and makes its calls. If the cluster refuses one, it plans again without that kind of call,
// until a plan succeeds or no other is left. After a [Retryable] error, the caller begins again.
func (c *Client) ExecuteReset(ctx context.Context, m *model.Machine, resetType redfish.ResetType, in plan.ResetInput) (p plan.Plan, err error) {
	var refusal error
	for {
		p = plan.Reset(m, resetType, in)
		switch {
		case p.Postponement != "":
			return p, kubeapi.Postponed(p.Postponement, refusal)
		case p.Rejection.Exists():
			return p, redfish.Refuse(redfish.ErrConflict, p.Rejection)
		case p.Uses(in.Refused...):
			return p, refusal
		}
		failed, err := c.executePlan(ctx, m, p)
		if err == nil && plan.IsForced(resetType) && len(in.Refused) > 0 && !p.Forces() {
			c.Store.SetForceRefused(m)
		}
		if IsRetryable(err) || !allowsFallback(resetType, failed, err) {
			return p, err
		}
		if refusal == nil || errors.Is(err, kubeapi.ErrPostponed) { // a client that waits will then succeed
			refusal = err
		}
		in.Refused = append(in.Refused, failed.Verb)
		in.Now = c.Now()
		if m, err = c.ReadLive(ctx, m); err != nil { // a refused subresource call can have changed the VMI
			return p, err
		}
	}
}

// allowsFallback reports whether another kind of call should be tried after err. Only a forced reset goes around a
// temporary refusal, such as that of a stop during a backup.
func allowsFallback(resetType redfish.ResetType, failed plan.Call, err error) bool {
	if kubeapi.IsPermanent(err) {
		return true
	}
	// A stop does no harm if it is repeated, so it need not be known whether virt-api has received it.
	return plan.IsForced(resetType) && (kubeapi.IsTemporary(err) || failed.Verb == plan.Stop && apierrors.IsServiceUnavailable(err))
}

// executePlan makes the calls of a reset. It does not prepare a stop that a dry run shows to be refused.
func (c *Client) executePlan(ctx context.Context, m *model.Machine, p plan.Plan) (failed plan.Call, err error) {
	i := slices.IndexFunc(p.Calls, func(call plan.Call) bool { return call.NewStrategy(m) == model.Halted })
	if i > 0 {
		_, err = c.DryRun(ctx, m, plan.StrategyOps(m, model.Halted))
	}
	if err != nil && !kubeapi.IsRBACDenied(err) { // virt-api has permissions of its own
		return p.Calls[i], c.ClassifyError(plan.Call{Verb: plan.SetStrategy}, err)
	}
	failed, err = c.Execute(ctx, m, p.Calls)
	return failed, c.ClassifyError(failed, err)
}

// deletionWait is how long virt-controller is given to act on a stop request.
const deletionWait = 3 * time.Second

// awaitSafeKill waits until KubeVirt will not take the end of the pod for a crash. RerunOnFailure replaces a VMI that
// fails before it is deleted, even if there is a stop request.
func (c *Client) awaitSafeKill(ctx context.Context, planned *model.Machine) bool {
	ctx, cancel := context.WithTimeout(ctx, deletionWait)
	defer cancel()
	return c.Store.Await(ctx, planned.Key, func(m *model.Machine) bool {
		if !m.HasVM() || m.VM.RunStrategy != model.RerunOnFailure {
			return true
		}
		return m.VMI == nil || m.VMI.UID != planned.VMI.UID || !m.VMI.Deleted.IsZero()
	})
}

const restoreTimeout = 10 * time.Second

// RestoreGracePeriod undoes what a refused forced stop has left behind: virt-api sets the VMI's grace period to 0 before
// it updates the VM, so the next graceful shutdown would cut the power. The service may not patch VMIs, so it asks for a
// stop with the original period, which is refused at the same point. It reports whether that stop was accepted after all.
func (c *Client) RestoreGracePeriod(ctx context.Context, before *model.Machine) (stopped bool) {
	isShortened := func(m *model.Machine) bool {
		return m.HasVM() && m.IsActive() && m.VMI.UID == before.VMI.UID && m.VMI.Hardware.GracePeriod == 0 && !m.IsStopping()
	}
	if !before.IsActive() || before.VMI.Hardware.GracePeriod == 0 || !isShortened(c.Store.Get(before.Key)) {
		return false
	}
	// The request may be out of time by now, and nothing else would repair the VMI.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), restoreTimeout)
	defer cancel()
	if live, err := c.ReadLive(ctx, before); err != nil || !isShortened(live) {
		return false
	}
	grace := before.VMI.GraceSeconds()
	err := c.Virt.KubevirtV1().VirtualMachines(before.Namespace).Stop(ctx, before.Name, &virtv1.StopOptions{GracePeriod: &grace})
	if live, readErr := c.ReadLive(ctx, before); err != nil && readErr == nil && isShortened(live) {
		c.Logger.Warn("failed to restore the VMI's grace period after a refused stop", "system", before.EnhancedID(), "namespace", before.Namespace, "err", err)
	}
	return err == nil
}
