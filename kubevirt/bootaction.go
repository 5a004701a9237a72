package kubevirt

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/media"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// bootActions checks, stores and cancels requests for the action KubeVirt.BootImage. Package media then imports the image,
// and the rule [plan.BootActionRule] applies the [model.BootAction], and undoes it if no guest boots the image.
// All its fields are required.
type bootActions struct {
	*apply.Client
	Media *media.Reconciler
	// NewID returns the random part of a task ID.
	NewID func() string
	// DataReason says why the disks of a live machine may contain data.
	DataReason func(context.Context, *model.Machine) (record.DataReason, error)
}

// bootActionRequest is one request of KubeVirt.BootImage.
type bootActionRequest struct {
	media.BootRequest
	Reset redfish.ResetType
	// Admit returns an error if the live machine has a risk that the request has not accepted, or reset protection refuses it.
	Admit func(*model.Machine) error
}

// Begin checks a request against the live machine and stores it on the VM, from where the reconciler continues. It returns
// the task, or "" for a dry run.
func (r *bootActions) Begin(ctx context.Context, m *model.Machine, request *bootActionRequest) (task redfish.TaskID, err error) {
	err = r.Retry(ctx, m, func(m *model.Machine) (err error) {
		action := m.BootAction()
		if !request.repeats(action) {
			action, err = r.store(ctx, m, request)
		} else if request.DryRun { // the running action does not record whether its image was checked
			err = r.Media.CheckBootable(ctx, m, &request.BootRequest)
		}
		if err == nil && !request.DryRun {
			task = m.TaskID(action.ID)
		}
		return err
	})
	return task, err
}

// repeats reports whether the action runs for an equal request, whose response may have been lost.
func (request *bootActionRequest) repeats(a *model.BootAction) bool {
	if !a.IsRunning() || a.Is(model.ActionCancelling) {
		return false
	}
	sameSource := a.Medium.Image == request.Medium.Image && a.Medium.UserName == request.Medium.UserName
	sameUpload := request.UploadID == "" || request.UploadID == a.Medium.Fingerprint
	sameVerification := request.Medium.Verify == nil || *request.Medium.Verify != a.Medium.Unverified
	sameImage := sameSource && sameUpload && sameVerification
	sameConsent := a.OverwriteData == request.OverwriteData && a.Accepted.Equal(request.Accepted)
	return sameImage && sameConsent && a.Reset == request.Reset
}

// store replaces an action that is still importing, since that has changed nothing.
func (r *bootActions) store(ctx context.Context, m *model.Machine, request *bootActionRequest) (*model.BootAction, error) {
	image, err := r.check(ctx, m, request)
	if err != nil {
		return nil, err
	}
	action := model.NewBootAction(m, r.NewID(), image.Medium(m))
	action.Reset = request.Reset
	action.OverwriteData = request.OverwriteData
	action.Accepted = request.Accepted
	action.Blank = r.isBlank(ctx, m, request)
	if err := r.dryRunApply(ctx, m, action); err != nil || request.DryRun {
		return action, r.ClassifyError(plan.Call{}, err)
	}
	if err := image.StoreCredentials(ctx, m, action.Medium); err != nil {
		return nil, err
	}
	failed, err := r.Execute(ctx, m, []plan.Call{plan.BeginBootAction(m, action)})
	return action, r.ClassifyError(failed, err)
}

// check returns an error if the VM, its control plane or the image rule the action out.
func (r *bootActions) check(ctx context.Context, m *model.Machine, request *bootActionRequest) (media.StagedImage, error) {
	if m.BootAction().IsApplied() {
		return media.StagedImage{}, plan.Conflict("The VM is already starting from another image. Wait for that task, or cancel it.")
	}
	// This comes first, so that a client whose VM has started since it asked its user learns of the risk GuestRunning.
	if err := request.Admit(m); err != nil {
		return media.StagedImage{}, err
	}
	if rejection := plan.BootActionRejection(m, request.Reset); rejection.Exists() {
		return media.StagedImage{}, redfish.Refuse(redfish.ErrConflict, rejection)
	}
	if reason := plan.BootActionPostponement(m); reason != "" {
		return media.StagedImage{}, kubeapi.Postponed(reason, nil)
	}
	if err := r.CheckData(ctx, m, request.OverwriteData); err != nil {
		return media.StagedImage{}, err
	}
	return r.Media.CheckStaged(ctx, m, &request.BootRequest)
}

// CheckData refuses to boot a VM that may contain data without the client's consent.
func (r *bootActions) CheckData(ctx context.Context, m *model.Machine, consent bool) error {
	if consent {
		return nil
	}
	reason, err := r.DataReason(ctx, m)
	if err != nil || !reason.MayHoldData() {
		return err
	}
	const problem = "The VM's disks may contain data, which the ISO may overwrite: "
	return redfish.Refuse(redfish.ErrConflict, remedy.OverwriteData.For(problem+reason.String()+"."))
}

// isBlank is for a request that has passed CheckData. It is false for a member that the controller manages, which keeps its own record.
func (r *bootActions) isBlank(ctx context.Context, m *model.Machine, request *bootActionRequest) bool {
	if m.IsManagedMember() {
		return false
	}
	if !request.OverwriteData {
		return true
	}
	reason, err := r.DataReason(ctx, m)
	return err == nil && !reason.MayHoldData()
}

// dryRunApply asks the cluster whether it would admit the change that follows the import.
func (r *bootActions) dryRunApply(ctx context.Context, m *model.Machine, action *model.BootAction) error {
	caps, err := r.Capabilities(ctx, m)
	if err != nil {
		return err
	}
	_, err = r.DryRun(ctx, m, plan.PreviewBootAction(m, action, caps, r.Now()))
	return err
}

// Cancel ends the live machine's action or, if that has been applied, has the reconciler undo it.
func (r *bootActions) Cancel(ctx context.Context, m *model.Machine, id redfish.TaskID) error {
	return r.Retry(ctx, m, func(m *model.Machine) error {
		action := m.BootAction()
		if action == nil || m.TaskID(action.ID) != id {
			return plan.Conflict("Only a task of " + oem.BootImage + " can be cancelled. EjectMedia ends an import, and ForceOff a power-on.")
		}
		if !action.IsRunning() {
			return nil
		}
		patch := plan.StoreBootAction(m, action.AsCancelled("Cancelled by a client.", r.Now()))
		return r.ClassifyError(plan.Call{}, r.PatchVM(ctx, m, patch))
	})
}
