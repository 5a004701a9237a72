package apply

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// launcherPod holds what shows whether a guest's pod has been evicted.
type launcherPod struct {
	Metadata metav1.ObjectMeta
	Spec     struct{ NodeName string }
	Status   struct{ Phase corev1.PodPhase }
}

// WithEvictions returns the members of a control plane with the evictions that their VMIs do not show yet. It makes one
// request. The permission to list pods is optional, so its denial is no error.
func (c *Client) WithEvictions(ctx context.Context, members []*model.Machine) ([]*model.Machine, error) {
	var pods struct{ Items []launcherPod }
	launchers := selector{"labelSelector", "kubevirt.io=virt-launcher," + markers.Cluster + "=" + members[0].ControlPlane()}
	if err := c.list(ctx, kubeapi.PodPath(members[0].Namespace), launchers, &pods); err != nil && !apierrors.IsForbidden(err) {
		return nil, err
	}
	members = slices.Clone(members)
	for _, pod := range pods.Items {
		if pod.Metadata.DeletionTimestamp == nil || pod.Status.Phase != corev1.PodRunning {
			continue
		}
		// The pod on another node belongs to a live migration.
		runsInPod := func(m *model.Machine) bool {
			return m.IsReady() && m.VMI.UID == pod.Metadata.Labels["kubevirt.io/created-by"] && m.VMI.Node == pod.Spec.NodeName
		}
		if i := slices.IndexFunc(members, runsInPod); i >= 0 {
			members[i] = members[i].AsEvicted(c.Now())
		}
	}
	return members, nil
}

// HasSpecChanged reports whether the VM of any member of a control plane has a newer spec by now. It makes one request.
func (c *Client) HasSpecChanged(ctx context.Context, members []*model.Machine) (bool, error) {
	var vms metav1.PartialObjectMetadataList
	if err := c.list(ctx, kubeapi.VMPath(members[0].Namespace), byControlPlane(members[0].ControlPlane()), &vms); err != nil {
		return false, err
	}
	return slices.ContainsFunc(vms.Items, func(vm metav1.PartialObjectMetadata) bool {
		return slices.ContainsFunc(members, func(m *model.Machine) bool { return m.IsVM(string(vm.UID)) && m.VM.Generation < vm.Generation })
	}), nil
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

// ReadPVCs makes one request for each name, and leaves out those that do not exist. The permission to read PVCs is optional,
// so its denial is no error. The map is then nil.
func (c *Client) ReadPVCs(ctx context.Context, namespace string, names []string) (map[model.Key]model.PVC, error) {
	pvcs := map[model.Key]model.PVC{}
	for _, name := range names {
		var list struct{ Items []model.WirePVC }
		err := c.list(ctx, kubeapi.PVCPath(namespace), byName(name), &list)
		if apierrors.IsForbidden(err) {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		for i := range list.Items {
			pvc, err := list.Items[i].Convert()
			if err != nil {
				return nil, kubeapi.Unavailable(kubeapi.ReadFailedReason, err)
			}
			pvcs[pvc.Key] = *pvc
		}
	}
	return pvcs, nil
}
