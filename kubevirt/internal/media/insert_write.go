package media

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// write stores the medium on the VM, from where the reconciler continues. Each attempt classifies the request again, because
// another one may have inserted the image meanwhile, and a second import would take the disc from the guest.
func (in *insertion) write(ctx context.Context, checkConsent func(*model.Machine) error) (task redfish.TaskID, err error) {
	err = in.r.Retry(ctx, in.m, func(m *model.Machine) error {
		if err := plan.CheckMutable(m, in.device); err != nil {
			return err
		}
		if reason := m.AttachBlocker(); reason != "" {
			return plan.Conflict(reason)
		}
		kind, volume, err := in.classify(ctx, m)
		if err != nil || in.isSatisfied(m, kind, volume) {
			return err
		}
		var done bool
		if task, done, err = in.earlyResult(m, kind); done {
			return err
		}
		if err := checkConsent(m); err != nil {
			return err
		}
		task, err = in.store(ctx, m)
		return err
	})
	return task, err
}

// store makes one attempt to write the prepared medium, and returns its task.
func (in *insertion) store(ctx context.Context, m *model.Machine) (redfish.TaskID, error) {
	next := in.numbered(m)
	if err := in.createVolumeEarly(ctx, m, &next); err != nil {
		return "", err
	}
	patch, err := in.r.mediumPatch(ctx, m, in.device, &next)
	if in.Accepted != nil { // the risks were worked out for a VM that was read before the probe
		patch = patch.TestingSpec(m)
	}
	if err == nil {
		err = in.r.PatchVM(ctx, m, patch)
	}
	if err != nil {
		return "", in.r.ClassifyError(plan.Call{}, err)
	}
	return m.TaskID(next.ID), nil
}

// createVolumeEarly creates the volume during the request if there are credentials, which go into a Secret that the
// volume owns.
func (in *insertion) createVolumeEarly(ctx context.Context, m *model.Machine, next *model.Medium) error {
	if in.UserName == "" {
		return nil
	}
	*next = *next.AsExclusive() // the shared volume may exist already
	created, err := in.r.createVolume(ctx, m, in.device, in.forCDI(next), next.Size)
	if err == nil {
		if err = in.r.createSecret(ctx, created, in.UserName, in.Password); err != nil {
			_ = in.r.releaseVolume(ctx, m, created) // it would count against the import limit until it is collected
		}
	}
	switch refusal := refusalOf(err); {
	case err == nil, refusal != nil:
		return refusal
	case kubeapi.IsTemporary(err):
		return kubeapi.Temporary(err)
	case errors.Is(err, errImportLimit):
		return kubeapi.Unavailable("The namespace has reached its limit of concurrent imports. Retry later.", nil)
	}
	failure := kubeapi.Unavailable("The image was not inserted: the Kubernetes API server did not create its volume.", err)
	if apierrors.IsAlreadyExists(err) || kubeapi.IsConflict(err) {
		return apply.Retryable(failure)
	}
	return failure
}
