package apply

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// IsPVCGone reads a PVC from the API server, and reports whether it is known to be absent or terminating.
func (c *Client) IsPVCGone(ctx context.Context, k model.Key) (bool, error) {
	if c.Permissions.IsDenied(kubeapi.WatchPVCs, k.Namespace) {
		return false, nil
	}
	var pvcs struct{ Items []model.WirePVC }
	if err := c.list(ctx, kubeapi.PVCPath(k.Namespace), byName(k.Name), &pvcs); err != nil {
		return false, err
	}
	return len(pvcs.Items) == 0 || !pvcs.Items[0].Metadata.DeletionTimestamp.IsZero(), nil
}

// PodExists reads a pod from the API server.
func (c *Client) PodExists(ctx context.Context, k model.Key) (bool, error) {
	var pods struct{ Items []struct{} }
	err := c.list(ctx, kubeapi.PodPath(k.Namespace), byName(k.Name), &pods)
	return len(pods.Items) > 0, err
}
