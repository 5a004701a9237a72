package media

import (
	"context"
	"errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// RetryImports imports again, with the current configuration, the images that a start needs and the VM lacks. Ironic
// repeats a power-on but never an insertion, so nothing else would recover once the cause is fixed. It returns the
// updated machine, or a conflict with the cause that still prevents the start.
func (r *Reconciler) RetryImports(ctx context.Context, m *model.Machine) (*model.Machine, error) {
	if !r.Store.VolumesSynced(m.Namespace) {
		return m, nil // nothing can be imported, and a missing volume means nothing
	}
	uid := m.VM.UID
	for _, retry := range plan.ImportRetries(m) {
		err := r.retryImport(ctx, m, retry.Device, retry.Medium)
		if err != nil && retry.Required {
			return nil, asStartConflict(retry.Device, err)
		}
		if m = r.Store.Get(m.Key); !m.IsVM(uid) {
			return nil, redfish.ErrNotFound
		}
	}
	return m, nil
}

// asStartConflict turns the refusal of an image into that of a reset, whose own parameters are valid.
func asStartConflict(device redfish.MediaID, err error) error {
	refusal, ok := errors.AsType[*redfish.Refusal](err)
	if !ok || errors.Is(err, redfish.ErrUnavailable) || errors.Is(err, redfish.ErrForbidden) {
		return err
	}
	return plan.Conflict("The start needs the image in " + string(device) + ", which cannot be imported. " + refusal.Failure().String() +
		" To start without the image, eject it.")
}

// retryImport replaces the medium with a new insertion of its image, unless another request has replaced it meanwhile.
func (r *Reconciler) retryImport(ctx context.Context, m *model.Machine, device redfish.MediaID, old *model.Medium) error {
	request := redfish.Medium{Image: old.Image, Verify: old.RequestedVerify()}
	in := &insertion{r: r, m: m, device: device, Medium: request, settings: r.settingsFor(m), distrusted: old.WasDistrusted()}
	if volume, err := in.attachedVolume(ctx, m); volume != nil || err != nil {
		return err // the cache was behind
	}
	if err := in.prepareRetry(ctx, old); err != nil {
		return err
	}
	return r.Retry(ctx, m, func(m *model.Machine) error {
		if m.Medium(device).String() != old.String() {
			return nil
		}
		if err := plan.CheckMutable(m, device); err != nil {
			return err
		}
		next := in.numbered(m)
		next.HTTPBoot = old.HTTPBoot
		next.BootPermit = old.BootPermit
		return r.ClassifyError(plan.Call{}, r.SetMedium(ctx, m, device, &next))
	})
}

// prepareRetry applies the checks of the request that inserted the medium.
func (in *insertion) prepareRetry(ctx context.Context, old *model.Medium) error {
	if old.IsUpload() {
		return plan.Conflict("It was uploaded, so upload it again.")
	}
	if old.UserName != "" {
		const reason = "The password of its source was deleted with its volume, so insert it again."
		if old.Message != "" {
			return redfish.Refuse(redfish.ErrConflict, model.ImportFailed(old.Failure()).WithPrefix(reason+" "))
		}
		return plan.Conflict(reason)
	}
	check := in.checkImage
	if old.HTTPBoot {
		in.bootCheck = &BootCheck{}
		check = in.checkHTTPBootImage
	}
	found, err := check(ctx)
	if err != nil {
		return err
	}
	return in.prepare(ctx, found)
}

// checkImage is checkHTTPBootImage for a medium that a client has inserted. The probe applies the allow-list.
func (in *insertion) checkImage(ctx context.Context) (imagesource.Found, error) {
	if reason := in.m.AttachBlocker(); reason != "" {
		return imagesource.Found{}, plan.Conflict(reason)
	}
	return in.probe(ctx)
}
