package hosting

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"k8s.io/utils/ptr"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// ErrUnusableDataSource means that the DataSource exists, but may not or cannot be cloned.
var ErrUnusableDataSource = errors.New("names no PVC or snapshot in its own namespace; wait until it does, or use rootDisk.source")

// ResolveDataSource finds the volume that a DataSource stands for, with one API call. ref must have a namespace.
//
// CDI would do that itself, but it then checks the permissions of the controller instead of the control plane's author.
// The author is checked for the DataSource's namespace, so the volume must be there too.
func ResolveDataSource(ctx context.Context, r client.Reader, ref *cdiv1.DataVolumeSourceRef) (*cdiv1.DataVolumeSource, error) {
	key := client.ObjectKey{Namespace: ptr.Deref(ref.Namespace, ""), Name: ref.Name}
	var object cdiv1.DataSource
	if err := r.Get(ctx, key, &object); err != nil {
		return nil, fmt.Errorf("failed to get DataSource %s: %w", key, err)
	}
	source := object.Spec.Source
	if source.DataSource != nil { // CDI writes what the other one names into the status
		source = object.Status.Source
	}
	isLocal := func(namespace string) bool { return cmp.Or(namespace, key.Namespace) == key.Namespace }
	switch {
	case source.PVC != nil && isLocal(source.PVC.Namespace):
		return &cdiv1.DataVolumeSource{PVC: &cdiv1.DataVolumeSourcePVC{Namespace: key.Namespace, Name: source.PVC.Name}}, nil
	case source.Snapshot != nil && isLocal(source.Snapshot.Namespace):
		return &cdiv1.DataVolumeSource{Snapshot: &cdiv1.DataVolumeSourceSnapshot{Namespace: key.Namespace, Name: source.Snapshot.Name}}, nil
	default:
		return nil, fmt.Errorf("DataSource %s %w", key, ErrUnusableDataSource)
	}
}
