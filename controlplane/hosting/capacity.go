package hosting

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// ReadCapacity lists all Nodes and pods through live, because the cache has neither their resources nor other pods than
// those of VMs. It lists the PersistentVolumes through cached, which may be the same reader.
func ReadCapacity(ctx context.Context, live, cached client.Reader) (*capacity.Cluster, error) {
	cluster := capacity.NewCluster()
	if err := ForEach(ctx, live, &corev1.NodeList{}, cluster.AddNode); err != nil {
		return nil, fmt.Errorf("failed to list nodes: %w", err)
	}
	if err := ForEach(ctx, live, &corev1.PodList{}, cluster.AddPod); err != nil {
		return nil, fmt.Errorf("failed to list pods: %w", err)
	}
	var volumes corev1.PersistentVolumeList
	if err := cached.List(ctx, &volumes, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("failed to list volumes: %w", err)
	}
	for i := range volumes.Items {
		cluster.AddVolume(&volumes.Items[i])
	}
	return cluster, nil
}

// NextClaims returns the second argument of [capacity.Cluster.Failover] for these control planes.
func NextClaims(groups []*quorum.Group) func(capacity.Member) []string {
	byKey := make(map[client.ObjectKey]*quorum.Group, len(groups))
	for _, g := range groups {
		byKey[g.Key()] = g
	}
	return func(member capacity.Member) []string {
		if g := byKey[member.Plane]; g != nil {
			if m := g.Member(member.VM); m != nil && m.VM != nil {
				return capacity.NextClaims(m.VM, m.VMI)
			}
		}
		return nil
	}
}
