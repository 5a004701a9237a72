package kubevirt

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/consent"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/media"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// InsertMedia implements [redfish.Machine].
func (s *system) InsertMedia(ctx context.Context, device redfish.MediaID, request redfish.Medium) (redfish.TaskID, error) {
	m, err := s.beginChange(ctx)
	if err != nil {
		return "", err
	}
	checkConsent := func(m *model.Machine) error { return s.backend.checkInsertion(ctx, m, device, request.Accepted) }
	return s.backend.media.Insert(ctx, m, device, media.InsertRequest{Medium: request, CheckConsent: checkConsent})
}

// BootImage begins a KubeVirt.BootImage. It returns the task, or "" for a dry run.
func (s *system) BootImage(ctx context.Context, medium redfish.Medium, resetType redfish.ResetType, options oem.BootImageOptions) (redfish.TaskID, oem.BootImageWarnings, error) {
	if err := s.authorize(ctx, resetAccess[resetType]...); err != nil {
		return "", oem.BootImageWarnings{}, err
	}
	m, err := s.beginChange(ctx)
	if err != nil {
		return "", oem.BootImageWarnings{}, err
	}
	options = options.WithOneConsent()
	reset := newBootRequest(resetType, options.Accepted, func(check consent.Check, m *model.Machine) error {
		return consent.Refusal(check.BootImage(m))
	})
	var warning string
	if reset.disruptsMember(m) { // for the repetition of a running request, which is not admitted again
		warning = render.DisruptionWarning(m, m.Quorum)
	}
	request := &bootActionRequest{BootRequest: media.BootRequest{BootImageOptions: options, Medium: medium}, Reset: resetType}
	request.Admit = func(m *model.Machine) error { // a refusal spares the import; the restart is admitted again
		admitted, err := s.admit(ctx, m, reset)
		warning = admitted.warning
		return err
	}
	task, err := s.backend.bootActions.Begin(ctx, m, request)
	return task, oem.BootImageWarnings{Disruption: warning, Unchecked: request.Check.Warning()}, err
}

// AuthorizeMedia returns redfish.ErrDenied if RBAC denies a Kubernetes user InsertMedia.
func (s *system) AuthorizeMedia(ctx context.Context) error { return s.authorize(ctx, updateVM) }

// EjectMedia implements [redfish.Machine].
func (s *system) EjectMedia(ctx context.Context, device redfish.MediaID, accepted risk.Accepted) error {
	m, err := s.beginChange(ctx)
	if err != nil {
		return err
	}
	b := s.backend
	err = b.client.Retry(ctx, m, func(m *model.Machine) error {
		patch := b.media.EjectPatch(ctx, m, device)
		if patch.IsEmpty() {
			return nil
		}
		if err := plan.CheckMutable(m, device); err != nil {
			return err
		}
		check := consent.Check{Accepted: accepted, Now: b.Now()} // no risk of an eject depends on a PVC
		if err := consent.Refusal(check.Eject(m, device)); err != nil {
			return err
		}
		return b.client.ClassifyError(plan.Call{}, b.client.PatchVM(ctx, m, patch))
	})
	if err == nil && device == redfish.MediaCd {
		b.awaitEffect(ctx, m, hasNothingToUndo) // a VMI that is starting keeps the image until then
	}
	return err
}

// VerifyMedia implements [redfish.Machine].
func (s *system) VerifyMedia(ctx context.Context, device redfish.MediaID, verify *bool) error {
	m, err := s.beginChange(ctx)
	if err != nil {
		return err
	}
	b := s.backend
	return b.client.Retry(ctx, m, func(m *model.Machine) error {
		if err := plan.CheckMutable(m, device); err != nil {
			return err
		}
		medium := m.Medium(device)
		if medium == nil {
			medium = b.media.EmptyMedium(m)
		}
		return b.client.ClassifyError(plan.Call{}, b.media.SetMedium(ctx, m, device, medium.WithVerifySetting(verify)))
	})
}

// SetMedia replaces the options for future imports.
func (b *Backend) SetMedia(opts MediaOptions) {
	b.media.SetOptions(opts)
	b.store.Invalidate()
	b.reconciler.queue.Add(profilesKey)
}
