package kubevirt

import (
	"context"
	"math"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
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

// resetRequest is a reset, or that of a BootImage, with the risks that its client has accepted.
type resetRequest struct {
	resetType redfish.ResetType
	accepted  risk.Accepted
	// decide returns the refusal of a request that lacks consent, or nil.
	decide func(context.Context, consent.Check, *model.Machine) error
}

func newResetRequest(resetType redfish.ResetType, accepted risk.Accepted) resetRequest {
	return resetRequest{resetType, accepted, func(_ context.Context, check consent.Check, m *model.Machine) error {
		return consent.Refusal(check.Reset(m, resetType))
	}}
}

// newBootRequest detects KubeVirt's capabilities for a request with a list, since some risks depend on them.
func (b *Backend) newBootRequest(resetType redfish.ResetType, accepted risk.Accepted, decide func(consent.Check, *model.Machine) error) resetRequest {
	return resetRequest{resetType, accepted, func(ctx context.Context, check consent.Check, m *model.Machine) error {
		if accepted != nil {
			caps, err := b.client.Capabilities(ctx, m)
			if err != nil {
				return b.client.ClassifyError(plan.Call{}, err)
			}
			check.Capabilities = &caps
		}
		return decide(check, m)
	}}
}

// checkConsent returns an error unless the request may go ahead on the live machine. It claims nothing.
func (s *system) checkConsent(ctx context.Context, m *model.Machine, request resetRequest) error {
	var count *liveCount
	if request.mustKeepQuorum(m) {
		var err error
		if m, count, err = s.countMembers(ctx, m.ControlPlane(), request); err != nil {
			return err
		}
	}
	switch {
	case count != nil:
		return s.checkCount(ctx, count, request)
	case request.mustKeepQuorum(m):
		return apply.Retryable(apply.Contended(nil))
	}
	check, m, err := s.backend.consentCheck(ctx, m, request.accepted)
	if err != nil {
		return err
	}
	return request.decide(ctx, check, m)
}

// checkCount applies reset protection and the request's list to a member that has been counted. A client with a list
// learns of all its unaccepted risks at once.
func (s *system) checkCount(ctx context.Context, count *liveCount, request resetRequest) error {
	refusal := s.enforceProtection(count, request)
	check, m, err := s.backend.consentCheck(ctx, count.member, request.accepted)
	if err != nil {
		return err
	}
	check.UnknownMembers = count.unknown
	if err := request.decide(ctx, check, m.WithQuorum(count.quorum)); err != nil {
		return err
	}
	return refusal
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
