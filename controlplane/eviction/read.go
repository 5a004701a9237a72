package eviction

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/internal/membership"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// liveMembers reads VMs, VMIs, pods, claims and single nodes from the API server and everything else from the cache.
type liveMembers struct {
	client.Reader
	live client.Reader
}

func (r liveMembers) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	switch o.(type) {
	case *corev1.Node, *corev1.PersistentVolumeClaim:
		return r.live.Get(ctx, key, o, options...)
	default:
		return r.Reader.Get(ctx, key, o, options...)
	}
}

func (r liveMembers) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	switch list.(type) {
	case *kubevirtv1.VirtualMachineList, *kubevirtv1.VirtualMachineInstanceList, *corev1.PodList:
		return r.live.List(ctx, list, options...)
	default:
		return r.Reader.List(ctx, list, options...)
	}
}

// othersOnCordonedNodes returns the cached control planes, except own, that have a VMI on a cordoned node.
func (g Gate) othersOnCordonedNodes(ctx context.Context, own client.ObjectKey, hosts quorum.Hosts) (groups []*quorum.Group, err error) {
	var vmis kubevirtv1.VirtualMachineInstanceList
	if err := g.Client.List(ctx, &vmis, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("failed to list VMIs: %w", err)
	}
	seen := map[client.ObjectKey]bool{own: true}
	for i := range vmis.Items {
		if !hosts.Cordoned(vmis.Items[i].Status.NodeName) {
			continue
		}
		key, err := membership.PlaneOf(ctx, g.Client, &vmis.Items[i])
		if err != nil {
			return nil, err
		}
		if seen[key] || key.Name == "" {
			continue
		}
		seen[key] = true
		objects, err := hosting.Read(ctx, g.Client, key)
		if err != nil {
			return nil, err
		}
		groups = append(groups, quorum.Observe(objects, g.Now()))
	}
	return groups, nil
}
