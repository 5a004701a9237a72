package eviction

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// liveMembers reads the control plane, VMs, VMIs, pods, claims and single nodes from the API server, and everything else
// from the cache.
type liveMembers struct {
	client.Reader
	live client.Reader
}

func (r liveMembers) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	switch o.(type) {
	case *v1alpha1.VirtualizedControlPlane, *corev1.Node, *corev1.PersistentVolumeClaim:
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

// othersOnDrainedNodes returns the cached control planes, except own, that have a VMI on a node that is being drained.
func (g Gate) othersOnDrainedNodes(ctx context.Context, own client.ObjectKey, hosts quorum.Nodes) (groups []*quorum.Group, err error) {
	var vmis kubevirtv1.VirtualMachineInstanceList
	if err := g.Client.List(ctx, &vmis, skipOtherNodes(hosts), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("failed to list VMIs: %w", err)
	}
	var keys []client.ObjectKey
	seen := map[client.ObjectKey]bool{own: true}
	for i := range vmis.Items {
		if !hosts.Draining(vmis.Items[i].Status.NodeName) {
			continue
		}
		key, err := hosting.PlaneOf(ctx, g.Client, &vmis.Items[i])
		if err != nil {
			return nil, err
		}
		if seen[key] || key.Name == "" {
			continue
		}
		seen[key] = true
		keys = append(keys, key)
	}
	all, err := hosting.ReadEach(ctx, g.Client, keys...)
	for _, objects := range all {
		groups = append(groups, quorum.Observe(objects, g.Now()))
	}
	return groups, err
}

// skipOtherNodes leaves out the VMIs that KubeVirt has labelled with a node that is not being drained, because a list
// copies each item. A VMI without the label is listed.
func skipOtherNodes(hosts quorum.Nodes) client.ListOption {
	inService := slices.DeleteFunc(slices.Collect(maps.Keys(hosts)), hosts.Draining)
	elsewhere, err := labels.NewRequirement(kubevirtv1.NodeNameLabel, selection.NotIn, inService)
	if err != nil { // all nodes are being drained, or a name is too long for a label
		return client.MatchingLabelsSelector{Selector: labels.Everything()}
	}
	return client.MatchingLabelsSelector{Selector: labels.NewSelector().Add(*elsewhere)}
}
