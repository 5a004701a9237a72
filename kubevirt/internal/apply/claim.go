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
	client *Client
	// holder has the claim, which is about member.
	holder *model.Machine
	member model.Key
	value  string
	// replaced is the claim for the same VMI that this one has overwritten, or "".
	replaced string
}

// ClaimReset announces the reset of m on holder, and returns m for the plan of that reset. Its error is [Retryable] if holder
// has changed.
func (c *Client) ClaimReset(ctx context.Context, m *model.Machine, holder Member) (*ResetClaim, *model.Machine, error) {
	now := c.Now()
	value := record.ResetClaim(m.VMI.UID, now.Add(record.ResetClaimTTL))
	claim := &ResetClaim{client: c, holder: holder.Machine, member: m.Key, value: value}
	if record.ClaimedVMI(holder.Claim, now) == m.VMI.UID {
		claim.replaced = holder.Claim
	}
	patched, err := c.sendPatch(ctx, holder.Machine, "", plan.ClaimOps(holder.Machine, holder.ClaimVersion, value))
	if err != nil {
		return nil, nil, c.ClassifyError(plan.Call{Verb: plan.Annotate}, err)
	}
	// A claim on the VM itself must not count as another writer's change.
	if holder.Key == m.Key && holder.ClaimVersion == m.VM.ResourceVersion {
		m = m.WithVMVersion(patched.ResourceVersion)
	}
	return claim, m, nil
}

// IsOn reports whether holder has this claim. c may be nil.
func (c *ResetClaim) IsOn(holder Member) bool { return c != nil && c.value == holder.Claim }

// Release removes the claim if the reset shows or has certainly failed. Otherwise the claim expires. c may be nil.
func (c *ResetClaim) Release(ctx context.Context, outcome error) {
	unknown := errors.Is(outcome, redfish.ErrUnavailable) && !errors.Is(outcome, kubeapi.ErrPostponed)
	if c == nil || c.client.Store.Get(c.member).IsReady() && (outcome == nil || unknown) {
		return
	}
	// After a failure, the eviction or reset that claimed the member first may still take it down.
	var remaining string
	if outcome != nil {
		remaining = c.replaced
	}
	if err := c.client.SendPatch(ctx, c.holder, "", plan.ReleaseClaimOps(c.value, remaining)); err != nil {
		c.client.Logger.Debug("failed to remove the reset claim",
			"system", c.holder.EnhancedID(), "namespace", c.holder.Namespace, "err", err)
	}
}
