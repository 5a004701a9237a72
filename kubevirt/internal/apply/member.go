package apply

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// ReadQuorum counts m as it is, and the other members of its control plane as [Client.ReadMembers] finds them.
func (c *Client) ReadQuorum(ctx context.Context, m *model.Machine) (model.Quorum, error) {
	members, err := c.ReadMembers(ctx, m.Namespace, m.ControlPlane())
	if err != nil {
		return model.Quorum{}, err
	}
	machines := []*model.Machine{m}
	for _, other := range members {
		if other.Key != m.Key {
			machines = append(machines, other.Machine)
		}
	}
	return model.CountQuorum(machines).For(m, machines), nil
}

// ReadClaimUID returns the UID of a PVC, or "" if there is none. The permission to read PVCs is optional, so its denial
// is no error.
func (c *Client) ReadClaimUID(ctx context.Context, k model.Key) (uid string, readable bool, err error) {
	var claims metav1.PartialObjectMetadataList
	err = c.list(ctx, kubeapi.PVCPath(k.Namespace), byName(k.Name), &claims)
	switch {
	case apierrors.IsForbidden(err):
		return "", false, nil
	case err != nil:
		return "", false, err
	case len(claims.Items) == 0:
		return "", true, nil
	default:
		return string(claims.Items[0].UID), true, nil
	}
}
