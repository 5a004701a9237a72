package media

import (
	"context"
	"errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// BootCheck keeps the check of an image for the attempts of one request, which has no time to ask a distant server again
// after a conflict. The zero value is ready to use.
type BootCheck struct {
	image      string
	unverified bool
	result     probeResult
}

// Warning says why the check is incomplete, or is "".
func (c *BootCheck) Warning() string { return oem.UncheckedImage(c.result.doubt) }

// CheckBootable returns an error if the VM is certain not to boot the image. An upload is left to its client.
func (r *Reconciler) CheckBootable(ctx context.Context, m *model.Machine, request *BootRequest) error {
	if oem.IsUpload(request.Medium.Image) {
		return nil
	}
	_, err := r.stagedInsertion(m, request).checkBootable(ctx, m.NextFirmware())
	return err
}

// BootRequest is the part of a KubeVirt.BootImage that concerns the image.
type BootRequest struct {
	oem.BootImageOptions
	Medium redfish.Medium
	Check  BootCheck
}

// checkBootable is probe for an image that must boot with the firmware. One that cannot be read passes, since the importer
// may still reach it.
func (in *insertion) checkBootable(ctx context.Context, firmware iso.Firmware) (imagesource.Found, error) {
	isChecked := in.bootCheck.image == in.Image && in.bootCheck.unverified == in.skipsVerification()
	if !isChecked {
		*in.bootCheck = BootCheck{image: in.Image, unverified: in.skipsVerification(), result: in.probeISO(ctx)}
	}
	found, err := in.accept(in.bootCheck.result)
	if err != nil {
		return found, err
	}
	if defect, ok := errors.AsType[iso.Defect](in.probed.ISO.Check(firmware)); ok {
		return found, redfish.Refuse(redfish.ErrInvalid, remedy.Failure(defect))
	}
	return found, nil
}

func (in *insertion) probeISO(ctx context.Context) probeResult {
	probe := in.sourceProbe()
	probe.mustBoot = true
	if in.isDryRun {
		return probe.runShared(ctx, in.m.Name)
	}
	return probe.runPatiently(ctx)
}
