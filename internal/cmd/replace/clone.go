package replace

import (
	"context"
	"errors"
	"fmt"
	"slices"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/permission"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quota"
)

// findClaim fails unless the claim can be cloned into a disk of that size, once the old volumes are gone.
func (r *replacement) findClaim(ctx context.Context, key client.ObjectKey, size *resource.Quantity, old []client.Object) error {
	if slices.ContainsFunc(old, func(o client.Object) bool { return client.ObjectKeyFromObject(o) == key }) {
		return unusableImageError{errors.New("it is one of the disks that would be deleted")}
	}
	var claim corev1.PersistentVolumeClaim
	if err := r.client.Get(ctx, key, &claim); err != nil {
		return err
	}
	if claim.DeletionTimestamp != nil {
		return unusableImageError{errors.New("it is being deleted")}
	}
	if err := r.checkCloneAccess(ctx, key); err != nil {
		return err
	}
	// A request includes an overhead that depends on CDI's configuration, so only twice the size is certain not to fit.
	switch requested := claim.Spec.Resources.Requests.Storage(); {
	case requested.Value() >= 2*size.Value():
		return errTooLarge(size)
	case requested.Cmp(quota.Request(size, claim.Spec.VolumeMode)) > 0:
		return fmt.Errorf("it may need more than the %s of the new disk", size)
	default:
		return nil
	}
}

func (r *replacement) findSnapshot(ctx context.Context, key client.ObjectKey) error {
	var snapshot unstructured.Unstructured
	snapshot.SetGroupVersionKind(schema.GroupVersionKind{Group: "snapshot.storage.k8s.io", Version: "v1", Kind: "VolumeSnapshot"})
	if err := r.client.Get(ctx, key, &snapshot); err != nil {
		return err
	}
	if isReady, _, _ := unstructured.NestedBool(snapshot.Object, "status", "readyToUse"); !isReady || snapshot.GetDeletionTimestamp() != nil {
		return unusableImageError{errors.New("it is not ready to use")}
	}
	return r.checkCloneAccess(ctx, key)
}

// checkCloneAccess makes the review that CDI makes when the controller clones from another namespace.
func (r *replacement) checkCloneAccess(ctx context.Context, source client.ObjectKey) error {
	if source.Namespace == r.Member.Namespace {
		return nil
	}
	location, err := install.Locate(ctx, r.client)
	var controller *install.Workload
	if err == nil && location.Namespace != "" {
		controller, err = install.ReadWorkload(ctx, r.client, location.Namespace, install.ControllerName)
	}
	if controller == nil {
		return errors.Join(errors.New("failed to find the controller, which needs a permission to clone it"), err)
	}
	needed := permission.Permission{Verb: "create", Group: "cdi.kubevirt.io", Resource: "datavolumes/source", Name: source.Name}
	user, groups := install.Identity(controller.Namespace, controller.ServiceAccount())
	review := &authorizationv1.SubjectAccessReview{
		Spec: authorizationv1.SubjectAccessReviewSpec{User: user, Groups: groups, ResourceAttributes: needed.In(source.Namespace)},
	}
	if err := r.client.Create(ctx, review); err != nil {
		return fmt.Errorf("failed to review the controller's permission to clone it: %w", err)
	}
	if !review.Status.Allowed {
		return unusableImageError{fmt.Errorf("%s may not create datavolumes/source in namespace %s", user, source.Namespace)}
	}
	return nil
}
