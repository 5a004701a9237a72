package install

import (
	"context"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// IsSimulator reports whether the cluster is the simulator, which runs no installation.
// It needs both signs, because anyone can copy a storage class to a real cluster.
func IsSimulator(ctx context.Context, c client.Reader) bool {
	err := c.Get(ctx, client.ObjectKey{Namespace: ServerName, Name: ServerName}, &appsv1.Deployment{})
	var classes storagev1.StorageClassList
	if !meta.IsNoMatchError(err) || c.List(ctx, &classes) != nil {
		return false
	}
	return slices.ContainsFunc(classes.Items, func(class storagev1.StorageClass) bool {
		return strings.HasPrefix(class.Provisioner, "sim.kubevirt-redfish.io/")
	})
}
