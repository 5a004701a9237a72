package media

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// existsFunc reads an object from the API server.
type existsFunc func(context.Context, model.Key) (bool, error)

// detectDuplicate turns the rejection of a create into AlreadyExists if another replica has created the object.
// Admission runs before the API server notices that a name is taken: a quota already counts the first object, and CDI
// denies a DataVolume that has the name of the built-in importer's PVC. Any other err is returned unchanged.
func detectDuplicate(ctx context.Context, err error, object metav1.Object, exists existsFunc) error {
	if !kubeapi.IsPermanent(err) || kubeapi.IsRBACDenied(err) {
		return err
	}
	switch found, readErr := exists(ctx, model.Key{Namespace: object.GetNamespace(), Name: object.GetName()}); {
	case found:
		return apierrors.NewAlreadyExists(schema.GroupResource{}, object.GetName())
	case readErr != nil && !kubeapi.IsPermanent(readErr):
		return readErr // the step is retried
	default:
		return err
	}
}

func (r *Reconciler) volumeExists(ctx context.Context, k model.Key) (bool, error) {
	v, err := r.ReadVolume(ctx, k)
	return v != nil, err
}
