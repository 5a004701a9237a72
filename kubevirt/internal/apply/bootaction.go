package apply

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
)

// EndBootAction stores the outcome of an action that has nothing to undo.
func (c *Client) EndBootAction(ctx context.Context, m *model.Machine, outcome model.ActionState, reason string) error {
	ended := m.BootAction().WithOutcome(outcome, reason, c.Now())
	if err := c.PatchVM(ctx, m, plan.StoreBootAction(m, ended)); err != nil {
		return err
	}
	if outcome != model.ActionDone {
		c.LogUnbootedImage(m, reason)
	}
	return nil
}

// LogUnbootedImage logs that an accepted KubeVirt.BootImage has failed or was cancelled.
func (c *Client) LogUnbootedImage(m *model.Machine, reason string) {
	c.Logger.Warn("the image was not booted", "system", m.EnhancedID(), "namespace", m.Namespace, "reason", reason)
}
