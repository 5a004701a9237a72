package apply

import (
	"context"
	"errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// ResetClaim announces a reset that has been allowed but may not show yet. All replicas write it to the first member,
// and only if that is unchanged since they read the members, so of two concurrent resets one sees the other. The eviction
// guard does the same.
type ResetClaim struct {
	// On is the member that holds the claim, as it was before.
	On     *model.Machine
	client *Client
	member model.Key
	value  string
}

// ClaimReset announces the reset of m on holder. Its error is [Retryable] if holder has changed.
func (c *Client) ClaimReset(ctx context.Context, m *model.Machine, holder Member) (*ResetClaim, error) {
	value := record.ResetClaim(m.VMI.UID, c.Now().Add(record.ResetClaimTTL))
	if err := c.SendPatch(ctx, holder.Machine, "", plan.ClaimOps(holder.Machine, holder.ClaimVersion, value)); err != nil {
		return nil, c.ClassifyError(plan.Call{Verb: plan.Annotate}, err)
	}
	return &ResetClaim{On: holder.Machine, client: c, member: m.Key, value: value}, nil
}

// Release removes the claim if the reset shows or has certainly failed. Otherwise the claim expires. c may be nil.
func (c *ResetClaim) Release(ctx context.Context, outcome error) {
	unknown := errors.Is(outcome, redfish.ErrUnavailable) && !errors.Is(outcome, kubeapi.ErrPostponed)
	if c == nil || c.client.Store.Get(c.member).IsReady() && (outcome == nil || unknown) {
		return
	}
	if err := c.client.SendPatch(ctx, c.On, "", plan.ReleaseClaimOps(c.value)); err != nil {
		c.client.Logger.Debug("failed to remove the reset claim", "system", c.On.EnhancedID(), "namespace", c.On.Namespace, "err", err)
	}
}
