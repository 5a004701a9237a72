package apply

import (
	"context"
	"log/slog"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/informer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Client writes to VMs and keeps the store consistent with the results.
type Client struct {
	*kubeapi.Clients
	Store       *store.Store
	Permissions *kubeapi.Permissions
	Backoff     *Backoff
	Logger      *slog.Logger
	Now         func() time.Time
	// OnCapabilityLoss is called when KubeVirt loses a capability, so that its uses are removed from templates.
	OnCapabilityLoss func()

	detected capabilityCache
}

// Retry runs attempt on m, and on newer versions of the same VM for as long as it asks for a retry.
func (c *Client) Retry(ctx context.Context, m *model.Machine, attempt func(*model.Machine) (retry bool, err error)) (err error) {
	uid := m.VM.UID
	for range MaxAttempts {
		if !m.IsVM(uid) {
			return redfish.ErrNotFound
		}
		var retry bool
		if retry, err = attempt(m); !retry {
			return err
		}
		m = c.AwaitChange(ctx, m)
	}
	return err
}

// SendPatch sends a JSON patch for the VM and caches the response, so that reads show it at once.
func (c *Client) SendPatch(ctx context.Context, m *model.Machine, subresource string, ops []plan.Operation) error {
	request := c.Raw.Patch(types.JSONPatchType).AbsPath(kubeapi.VMPath(m.Namespace) + "/" + m.Name + subresource)
	var patched model.WireVM
	if err := kubeapi.Send(ctx, request, append([]plan.Operation{plan.TestUID(m.VM.UID)}, ops...), &patched); err != nil {
		return err
	}
	vm, err := patched.Convert()
	if err == nil {
		c.Store.SetVMFromResponse(vm)
	}
	return err
}

// PatchVM applies a patch. An empty patch makes no request.
func (c *Client) PatchVM(ctx context.Context, m *model.Machine, patch plan.Patch) error {
	if patch.IsEmpty() {
		return nil
	}
	return c.SendPatch(ctx, m, "", patch.Operations(m))
}

const liveReadTimeout = 5 * time.Second

// ReadLive updates the cache with the VM and VMI from the API server. The store then ignores older watch events.
func (c *Client) ReadLive(ctx context.Context, m *model.Machine) error {
	ctx, cancel := context.WithTimeout(ctx, liveReadTimeout)
	defer cancel()
	vmis, version, err := informer.ListByName[model.WireVMI, *model.VMI](ctx, c.Clients, kubeapi.VMIPath(m.Namespace), m.Name)
	if err != nil {
		return err
	}
	vms, _, err := informer.ListByName[model.WireVM, *model.VM](ctx, c.Clients, kubeapi.VMPath(m.Namespace), m.Name)
	if err != nil {
		return err
	}
	for _, vm := range vms {
		c.Store.SetVMFromResponse(vm)
	}
	var vmi *model.VMI
	if len(vmis) > 0 {
		vmi = vmis[0]
	}
	c.Store.SetLiveVMI(m.Key, vmi, version)
	return nil
}

// RefreshIfStale reads the VM and VMI live if a previous write had an unknown outcome.
func (c *Client) RefreshIfStale(ctx context.Context, m *model.Machine) (*model.Machine, error) {
	if m == nil || !m.MaybeStale {
		return m, nil
	}
	if err := c.ReadLive(ctx, m); err != nil {
		return nil, err
	}
	return c.Store.Get(m.Key), nil
}

const (
	// MaxAttempts limits how often a change is planned again after a conflict.
	MaxAttempts = 5
	// conflictWait is how long a retry waits for the conflicting change to reach the cache.
	conflictWait = 500 * time.Millisecond
)

// AwaitChange waits briefly for a newer version of m, and returns the current machine or nil.
func (c *Client) AwaitChange(ctx context.Context, m *model.Machine) *model.Machine {
	ctx, cancel := context.WithTimeout(ctx, conflictWait)
	defer cancel()
	c.Store.Await(ctx, m.Key, func(current *model.Machine) bool { return current == nil || current.Revision != m.Revision })
	return c.Store.Get(m.Key)
}
