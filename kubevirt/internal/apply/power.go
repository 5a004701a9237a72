package apply

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// PowerPermissions returns the permissions that a reset in the namespace should try to use.
func (c *Client) PowerPermissions(namespace string) plan.PowerPermissions {
	try := func(p kubeapi.Permission) bool { return c.Permissions.ShouldTry(p, namespace) }
	return plan.PowerPermissions{Start: try(kubeapi.StartVMs), Stop: try(kubeapi.StopVMs), Restart: try(kubeapi.RestartVMs), DeletePods: try(kubeapi.DeletePods)}
}

// Log writes a step's log record, if it has one.
func (c *Client) Log(ctx context.Context, m *model.Machine, step plan.Step) {
	if step.Log.Message == "" {
		return
	}
	level := slog.LevelInfo
	if step.Log.IsWarning {
		level = slog.LevelWarn
	}
	attrs := []any{"system", m.EnhancedID(), "namespace", m.Namespace}
	if step.Log.Reason != "" {
		attrs = append(attrs, "reason", step.Log.Reason)
	}
	if m.PendingStart.IsWaiting() {
		attrs = append(attrs, "reset", m.PendingStart.Reset)
	}
	if len(step.Calls) > 0 {
		attrs = append(attrs, "step", string(step.Calls[0].Verb), "strategy", string(step.Calls[0].RunStrategy))
	}
	c.Logger.Log(ctx, level, step.Log.Message, attrs...)
}

// send makes one call, and returns the machine that the next call of the plan is for. That has the response to a patch,
// and never the cached VM, which may have changes that the plan has not read.
func (c *Client) send(ctx context.Context, m *model.Machine, call plan.Call) (*model.Machine, error) {
	ops := call.Operations(m)
	if ops == nil {
		return m, c.callSubresource(ctx, m, call)
	}
	var subresource string
	if call.PatchesStatus() {
		subresource = "/status"
	}
	vm, err := c.sendPatch(ctx, m, subresource, ops)
	if err != nil {
		return m, err
	}
	return m.WithVM(vm), nil
}

func (c *Client) callSubresource(ctx context.Context, m *model.Machine, call plan.Call) error {
	vms := c.Virt.KubevirtV1().VirtualMachines(m.Namespace)
	vmis := c.Virt.KubevirtV1().VirtualMachineInstances(m.Namespace)
	switch call.Verb {
	case plan.Start:
		return vms.Start(ctx, m.Name, &virtv1.StartOptions{})
	case plan.Stop:
		return vms.Stop(ctx, m.Name, &virtv1.StopOptions{GracePeriod: gracePeriod(call)})
	case plan.Restart:
		return vms.Restart(ctx, m.Name, &virtv1.RestartOptions{GracePeriodSeconds: gracePeriod(call)})
	case plan.Pause:
		return vmis.Pause(ctx, m.Name, &virtv1.PauseOptions{})
	case plan.Unpause:
		return vmis.Unpause(ctx, m.Name, &virtv1.UnpauseOptions{})
	case plan.DeleteLauncher:
		return c.deleteLauncher(ctx, m, call.Optional)
	default:
		return fmt.Errorf("unknown verb %q", call.Verb)
	}
}

func gracePeriod(call plan.Call) *int64 {
	if !call.Force {
		return nil
	}
	return new(int64)
}

// deleteLauncher deletes the VMI's pod with a grace period of one second. It never force-deletes, which could run the
// VM twice if its node is unreachable.
func (c *Client) deleteLauncher(ctx context.Context, m *model.Machine, optional bool) error {
	pods := c.Kube.CoreV1().Pods(m.Namespace)
	list, err := pods.List(ctx, metav1.ListOptions{LabelSelector: virtv1.CreatedByLabel + "=" + m.VMI.UID})
	if err != nil {
		return err
	}
	if len(list.Items) == 0 && !optional { // nothing else stops the VMI, so the reset must be planned again
		return apierrors.NewConflict(virtv1.Resource("virtualmachineinstances"), m.Name, errors.New("the VMI has no pod"))
	}
	for i := range list.Items {
		uid, grace := list.Items[i].UID, int64(1)
		opts := metav1.DeleteOptions{GracePeriodSeconds: &grace, Preconditions: &metav1.Preconditions{UID: &uid}}
		if err := pods.Delete(ctx, list.Items[i].Name, opts); err != nil && !apierrors.IsNotFound(err) {
			return err
		}
	}
	return nil
}

// ClassifyError converts the error of a call to one for the client, which is [Retryable] if another plan may succeed.
func (c *Client) ClassifyError(call plan.Call, err error) error {
	_, hasFallback := optionalPermissions[call.Verb]
	switch {
	case err == nil:
		return nil
	case kubeapi.IsRBACDenied(err) && hasFallback:
		return Retryable(kubeapi.Denied(err))
	case kubeapi.IsRBACDenied(err):
		return kubeapi.Denied(err)
	case kubeapi.IsTemporary(err):
		return kubeapi.Temporary(err)
	case kubeapi.IsPermanent(err):
		rejection := kubeapi.Rejected("KubeVirt rejected the request", err)
		if c.CorrectCapabilities(err) {
			return Retryable(rejection)
		}
		return rejection
	case kubeapi.IsStateConflict(err):
		return Retryable(kubeapi.Rejected("KubeVirt rejected the request in the VM's current state", err))
	case kubeapi.IsConflict(err):
		return Retryable(Contended(err))
	case apierrors.IsNotFound(err) && (call.Verb == plan.Pause || call.Verb == plan.Unpause):
		return Retryable(&redfish.Refusal{Kind: redfish.ErrConflict, Reason: "The VM is not running.", Err: err})
	case apierrors.IsNotFound(err):
		return redfish.ErrNotFound
	default:
		return kubeapi.Unavailable(kubeapi.WriteFailureReason(err, "The Kubernetes API server did not perform the action."), err)
	}
}

// isAlreadyDone reports whether KubeVirt rejected the call as redundant. A stop that fails with "not running" does not
// count, since the VM may be between two VMIs.
func isAlreadyDone(call plan.Call, message string) bool {
	switch call.Verb {
	case plan.Stop:
		return strings.Contains(message, "shorter graceperiod")
	case plan.Pause:
		return strings.Contains(message, "already paused")
	case plan.Unpause:
		return strings.Contains(message, "not paused")
	default:
		return false
	}
}

// optionalPermissions holds the permissions for which plans have a fallback.
var optionalPermissions = map[plan.Verb]kubeapi.Permission{
	plan.Start: kubeapi.StartVMs, plan.Stop: kubeapi.StopVMs, plan.Restart: kubeapi.RestartVMs, plan.DeleteLauncher: kubeapi.DeletePods,
}
