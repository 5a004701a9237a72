package media

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// MediumFor returns the medium that the virtual CD must have after a change of the boot settings. That is the current
// one, possibly nil, unless the change concerns the target UefiHttp or enables the CD's boot option. It may probe the
// image, but writes nothing.
func (r *Reconciler) MediumFor(ctx context.Context, m *model.Machine, change redfish.Change, check *BootCheck) (*model.Medium, error) {
	current := m.Medium(redfish.MediaCd)
	if change.EnableDevice != nil { // no other drive is ever disabled
		enabled := *cmp.Or(m.Installation().CD, r.EmptyMedium(m))
		enabled.Enabled = true
		return &enabled, nil
	}
	step, err := plan.NextHTTPBootStep(m, change)
	if uri := change.HTTPBootURI; err == nil && uri != nil && *uri != "" && *uri != m.Override().HTTPURI {
		err = r.settingsFor(m).checkBootURI(*uri)
	}
	switch {
	case err != nil:
		return nil, err
	case step.Eject:
		return m.EjectedMedium(redfish.MediaCd, r.Now()), nil
	case step.Insert == "", current.Is(model.MediaImporting) && current.Image == step.Insert:
		return current, nil
	}
	in := &insertion{r: r, m: m, device: redfish.MediaCd, Medium: redfish.Medium{Image: step.Insert}, settings: r.settingsFor(m), bootCheck: check}
	return in.planHTTPBootImage(ctx, step)
}

// planHTTPBootImage returns a new medium for the image, or the current one if it has the image. An unusable URI that an
// earlier request has set is no error, since the next request may replace it. Its failed medium blocks a start instead.
func (in *insertion) planHTTPBootImage(ctx context.Context, step plan.HTTPBootStep) (*model.Medium, error) {
	found, err := in.checkHTTPBootImage(ctx)
	var failure remedy.Failure
	if refusal, ok := errors.AsType[*redfish.Refusal](err); ok && !step.SetsURI && errors.Is(err, redfish.ErrBootURI) {
		failure = refusal.Failure()
	} else if err != nil {
		return nil, err
	}
	volume, err := in.attachedVolume(ctx, in.m)
	switch {
	case err != nil:
		return nil, err
	case hasImage(volume, found, step.Rearmed):
		return in.m.Medium(in.device), nil
	case failure.Exists():
		in.describe(imagesource.Found{})
		return in.httpBootImage().AsFailed(failure, in.r.Now()), nil
	}
	if err := in.prepare(ctx, found); err != nil {
		return nil, err
	}
	return in.httpBootImage(), nil
}

// checkHTTPBootImage returns an error unless the image can be imported into the CD, and may boot with UEFI.
func (in *insertion) checkHTTPBootImage(ctx context.Context) (imagesource.Found, error) {
	if err := in.settings.checkBootURI(in.Image); err != nil { // it may come from the annotation
		return imagesource.Found{}, err
	}
	if err := in.r.CheckCanImport(in.m.Namespace); err != nil {
		return imagesource.Found{}, err
	}
	if reason := in.m.AttachBlocker(); reason != "" {
		return imagesource.Found{}, plan.Conflict(reason)
	}
	found, err := in.checkBootable(ctx, iso.UEFI)
	if refusal, ok := errors.AsType[*redfish.Refusal](err); ok {
		return found, redfish.Refuse(redfish.ErrBootURI, refusal.Failure())
	}
	return found, err
}

// hasImage reports whether the volume, which may be nil, has the image that was found. A new override needs proof of
// that, because Ironic publishes another image under the same URI for each boot.
func hasImage(v *model.Volume, found imagesource.Found, rearmed bool) bool {
	if rearmed {
		return v != nil && found.Identified() && v.Fingerprint == found.Fingerprint()
	}
	return v != nil && !imageChanged(v, found.Fingerprint())
}

func (in *insertion) httpBootImage() *model.Medium {
	next := in.numbered(in.m)
	next.HTTPBoot = true
	return &next
}

func invalidBootURI(reason string) error {
	return &redfish.Refusal{Kind: redfish.ErrBootURI, Reason: reason}
}

// checkBootURI rejects what is certain to fail without asking the image server.
func (s *Settings) checkBootURI(uri string) error {
	if reason := s.checkURL(uri); reason != "" {
		return invalidBootURI(reason)
	}
	if strings.HasSuffix(lowerPath(uri), ".efi") {
		return invalidBootURI("The URI names an EFI program. UefiHttp boots only ISO images.")
	}
	return nil
}

func lowerPath(uri string) string {
	u, err := url.Parse(uri)
	if err != nil {
		return ""
	}
	return strings.ToLower(u.Path)
}
