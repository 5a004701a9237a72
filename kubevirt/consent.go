package kubevirt

import (
	"context"
	"math"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/consent"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// consentCheck returns the check of a request for the live machine m, and m with what its live PVCs show. Without a list
// of accepted risks it makes no API call.
func (b *Backend) consentCheck(ctx context.Context, m *model.Machine, accepted risk.Accepted) (consent.Check, *model.Machine, error) {
	check := consent.Check{Accepted: accepted, Now: b.Now()}
	if accepted == nil {
		return check, m, nil
	}
	m, err := b.withConfirmedDisks(ctx, m)
	if err != nil || b.claims(m.Namespace) == nil {
		return check, m, err
	}
	pvcs, err := b.client.ReadPVCs(ctx, m.Namespace, m.PersistentPVCs())
	if pvcs == nil {
		return check, m, err
	}
	check.Claims = func(k model.Key) record.ClaimOrigin { return pvcs[k].Origin }
	live := *m
	live.TerminatingClaim = m.FindGuestClaim(func(k model.Key) bool { return !pvcs[k].Deleted.IsZero() })
	return check, &live, nil
}

// withConfirmedDisks withdraws the controller's report of blank disks unless [Backend.dataReason] confirms it.
func (b *Backend) withConfirmedDisks(ctx context.Context, m *model.Machine) (*model.Machine, error) {
	if m.UnusedDisks(b.Now()) == nil {
		return m, nil
	}
	reason, err := b.dataReason(ctx, m)
	if reason.MayHoldData() {
		return m.WithoutUnusedDisks(), err
	}
	return m, err
}

// checkInsertion returns the refusal of an insertion into the live machine that lacks consent, or nil.
func (b *Backend) checkInsertion(ctx context.Context, m *model.Machine, device redfish.MediaID, accepted risk.Accepted) error {
	check, m, err := b.consentCheck(ctx, m, accepted)
	if err != nil {
		return err
	}
	return consent.Refusal(check.Insert(m, device))
}

// checkChange returns the refusal of a change of the live machine that lacks consent, or nil. A dry run shows what the VM
// would boot after the patch.
func (b *Backend) checkChange(ctx context.Context, m *model.Machine, change redfish.Change, patch plan.Patch) error {
	if change.Accepted == nil || !plan.AffectsBoot(change) || patch.IsEmpty() {
		return nil
	}
	patched, err := b.client.DryRun(ctx, m, patch.Operations(m))
	if err != nil {
		return b.client.ClassifyError(plan.Call{Verb: plan.PatchTemplate}, err)
	}
	vm, err := patched.Convert()
	if err != nil {
		return kubeapi.Unavailable(kubeapi.ReadFailedReason, err)
	}
	vm.ResourceVersion = math.MaxUint64 // a dry run keeps the old one, which would make a new override look copied
	check, before, err := b.consentCheck(ctx, m, change.Accepted)
	if err != nil {
		return err
	}
	after := before.WithVM(vm)
	if before.UnusedDisks(check.Now) == nil {
		after = after.WithoutUnusedDisks()
	}
	return consent.Refusal(check.Configure(before, after))
}
