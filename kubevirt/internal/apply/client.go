package apply

import (
	"context"
	"log/slog"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
)

// Client writes to VMs and keeps the store consistent with the results.
type Client struct {
	*kubeapi.Clients
	Store       *store.Store
	Permissions *kubeapi.Permissions
	Backoff     *Backoff
	Logger      *slog.Logger
	Now         func() time.Time
	// UpdateTimeout, unless zero, limits each patch of a VM.
	UpdateTimeout time.Duration
	// OnCapabilityLoss is called when KubeVirt loses a capability, so that its uses are removed from templates.
	OnCapabilityLoss func()
	// OnPatch, if set, gets the machine for which a patch was planned, and the VM that has resulted.
	OnPatch func(m *model.Machine, patched *model.VM)

	detected      capabilityCache
	confirmations confirmations
}

// SendPatch sends a JSON patch for the VM and caches the response, so that reads show it at once.
func (c *Client) SendPatch(ctx context.Context, m *model.Machine, subresource string, ops []plan.Operation) error {
	_, err := c.sendPatch(ctx, m, subresource, ops)
	return err
}

func (c *Client) sendPatch(ctx context.Context, m *model.Machine, subresource string, ops []plan.Operation) (*model.VM, error) {
	ctx, cancel := kubeapi.WithOptionalTimeout(ctx, c.UpdateTimeout)
	defer cancel()
	request := c.Raw.Patch(types.JSONPatchType).AbsPath(kubeapi.VMPath(m.Namespace) + "/" + m.Name + subresource)
	var patched model.WireVM
	if err := kubeapi.Send(ctx, request, append([]plan.Operation{plan.TestUID(m.VM.UID)}, ops...), &patched); err != nil {
		return nil, err
	}
	vm, err := patched.Convert()
	if err != nil {
		return nil, err
	}
	c.Store.SetVMFromResponse(vm)
	if c.OnPatch != nil {
		c.OnPatch(m, vm)
	}
	return vm, nil
}

// PatchVM applies a patch. An empty patch makes no request.
func (c *Client) PatchVM(ctx context.Context, m *model.Machine, patch plan.Patch) error {
	if patch.IsEmpty() {
		return nil
	}
	return c.SendPatch(ctx, m, "", patch.Operations(m))
}
