package preflight

import (
	"context"
	"errors"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
)

// checkClone checks a source that is a PVC or a snapshot, or a DataSource that stands for one.
func (c *checker) checkClone(ctx context.Context, disk *cdiv1.DataVolume) (Result, error) {
	source := disk.Spec.Source
	if ref := disk.Spec.SourceRef; ref != nil {
		var err error
		source, err = hosting.ResolveDataSource(ctx, c.Reader, ref)
		if errors.Is(err, hosting.ErrUnusableDataSource) {
			return missing("%v.", err).WithFix(fixSource), nil
		}
		if err != nil {
			return reference{kind: "DataSource", key: client.ObjectKey{Namespace: ptr.Deref(ref.Namespace, ""), Name: ref.Name}, field: sourceField}.classify(err)
		}
	}
	if source.PVC != nil {
		return c.checkSourceClaim(ctx, client.ObjectKey{Namespace: source.PVC.Namespace, Name: source.PVC.Name}, disk)
	}
	return c.checkSourceSnapshot(ctx, client.ObjectKey{Namespace: source.Snapshot.Namespace, Name: source.Snapshot.Name})
}

func (c *checker) checkSourceClaim(ctx context.Context, key client.ObjectKey, disk *cdiv1.DataVolume) (Result, error) {
	var claim corev1.PersistentVolumeClaim
	source := reference{kind: "PersistentVolumeClaim", key: key, into: &claim, field: sourceField}
	if key.Namespace == c.plane.Namespace && c.isDeleted(key.Name) {
		return Failed.Because("The image %s is one of the disks that would be deleted.", source).WithFix(fixSource), nil
	}
	result, err := c.get(ctx, source)
	if err != nil || result.Status != Passed {
		return result, err
	}
	// A request includes an overhead that depends on CDI's configuration, so only twice the size is certain not to fit.
	requested := claim.Spec.Resources.Requests.Storage()
	switch {
	case claim.DeletionTimestamp != nil:
		return missing("The image %s is being deleted.", source).WithFix(fixSource), nil
	case requested.Value() >= 2*sizeOf(disk).Value():
		return tooLarge(disk), nil
	}
	result = c.checkCloneAccess(ctx, source)
	if result.Status == Passed && requested.Cmp(capacity.StorageRequest(sizeOf(disk), claim.Spec.VolumeMode)) > 0 {
		return doubtful("The image %s may need more than the %s of the new disk.", source, sizeOf(disk)).WithFix("raise rootDisk.size"), nil
	}
	return result, nil
}

func (c *checker) checkSourceSnapshot(ctx context.Context, key client.ObjectKey) (Result, error) {
	var snapshot unstructured.Unstructured
	snapshot.SetGroupVersionKind(schema.GroupVersionKind{Group: "snapshot.storage.k8s.io", Version: "v1", Kind: "VolumeSnapshot"})
	source := reference{kind: "VolumeSnapshot", key: key, into: &snapshot, field: sourceField}
	if result, err := c.get(ctx, source); err != nil || result.Status != Passed {
		return result, err
	}
	if isReady, _, _ := unstructured.NestedBool(snapshot.Object, "status", "readyToUse"); !isReady || snapshot.GetDeletionTimestamp() != nil {
		return missing("The image %s is not ready to use.", source).WithFix("wait until it is, or " + fixSource), nil
	}
	return c.checkCloneAccess(ctx, source), nil
}

// checkCloneAccess makes the review that CDI makes when the controller clones from another namespace.
func (c *checker) checkCloneAccess(ctx context.Context, source reference) Result {
	allowed := Passed.Because("The image %s can be cloned.", source)
	switch {
	case source.key.Namespace == c.plane.Namespace:
		return allowed
	case c.User == nil:
		return onlyInCommand("its own permission to clone the image")
	}
	user, groups, err := c.User.FindController(ctx, c.Reader)
	needed := permission.Permission{Verb: "create", Group: "cdi.kubevirt.io", Resource: "datavolumes/source", Name: source.key.Name}
	review := &authorizationv1.SubjectAccessReview{
		Spec: authorizationv1.SubjectAccessReviewSpec{User: user, Groups: groups, ResourceAttributes: needed.In(source.key.Namespace)},
	}
	if err == nil {
		err = c.User.Writer.Create(ctx, review)
	}
	switch {
	case err != nil:
		return NotChecked.Because("The controller's permission to clone the image was not checked: %s.", describe(err)).WithFix("ask a cluster administrator to run the command")
	case !review.Status.Allowed:
		return missing("The controller cannot clone the image: %s may not create datavolumes/source in namespace %s.", user, source.key.Namespace).
			WithFix("grant that permission with a Role and a RoleBinding in that namespace")
	default:
		return allowed
	}
}
