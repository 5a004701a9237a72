package media

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
)

// checkBootable returns an error if the probed image is certain not to boot with the firmware. One that cannot be read in
// time passes, since the importer may still reach it.
func (in *insertion) checkBootable(ctx context.Context, found imagesource.Found, firmware iso.Firmware) error {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	if defect := iso.Check(in.settings.prober.Reader(ctx, in.trustingSource(ctx)), found.Size, firmware); defect != nil {
		return plan.Invalid(defect.Error())
	}
	return nil
}
