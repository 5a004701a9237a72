package media

import (
	"context"
	"errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
)

// forCDI returns the medium to create the volume from. CDI repeats a login after every redirect, so if the source redirects
// to another host, as to a signed URL in object storage, CDI gets that URL and no login.
//
// A source that only the importer can reach is imported as it is.
func (in *insertion) forCDI(ctx context.Context, medium *model.Medium) (*model.Medium, error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	target, err := in.settings.prober.ForeignRedirect(ctx, in.trustingSource(ctx))
	if unusable, ok := errors.AsType[*imagesource.Unusable](err); ok {
		return nil, plan.Invalid(unusable.Reason)
	}
	if target == "" {
		return medium, nil
	}
	redirected := *medium
	redirected.Image = target
	redirected.UserName = ""
	return &redirected, nil
}
