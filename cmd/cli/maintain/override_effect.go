package maintain

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/guard"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// describeConsequences says what the guard will answer to a drain under the new override. node is "" for all nodes. It
// adds the override to the cluster's members.
func (c runner) describeConsequences(ctx context.Context, cluster *maintenance.Cluster, o *quorum.Override, node string) (all []string) {
	groups := slices.DeleteFunc(slices.Clone(cluster.Groups), func(g *quorum.Group) bool { return o.For(g) == nil })
	isOnNode := func(m *quorum.Member) bool { return node == "" || m.Node == node }
	for _, g := range groups {
		for _, m := range g.Members {
			// A node's own override goes further than one for all nodes.
			if isOnNode(m) && !m.Override.IsUnconditional() {
				m.Override = o
			}
		}
	}
	isGuardDown := errors.Is(guard.Probe(ctx, c.Client), guard.ErrUnreachable)
	for _, g := range groups {
		for _, m := range g.Members {
			if !isOnNode(m) {
				continue
			}
			if consequence := describeConsequence(cluster, g, m, isGuardDown); consequence != "" {
				all = append(all, consequence)
			}
		}
		if g.OutOfScope {
			all = append(all, "the controller may not delete the pods of "+g.String()+"; if its PodDisruptionBudget denies the eviction, delete the member's pod yourself")
		}
	}
	return all
}

// describeConsequence returns "" for a member that needs no override.
func describeConsequence(cluster *maintenance.Cluster, g *quorum.Group, m *quorum.Member, isGuardDown bool) string {
	drains := quorum.Drains{Groups: cluster.Groups, Nodes: withCordon(cluster.Nodes, m.Node)}
	if blocker := drains.Check(g, m); blocker.Exists() {
		return m.Name + " still waits: " + blocker.String()
	}
	// Only the guard gets a member past KubeVirt and its PDB, by deleting the pod.
	podIsKept := isGuardDown || g.OutOfScope
	refusal := g.KubeVirtRefusal(m)
	if podIsKept && refusal.Exists() {
		return m.Name + " still waits: " + refusal.String()
	}
	overridden := cmp.Or(g.CheckRestart(m), refusal)
	if !overridden.Exists() {
		return ""
	}
	if podIsKept && len(g.PDBs) > 0 {
		return m.Name + " may still be kept by its PodDisruptionBudget, which the eviction guard cannot bypass now: " + overridden.Detail
	}
	return m.Name + " can now be evicted although " + overridden.Detail
}

// withCordon returns the nodes as they are once a drain of one has begun.
func withCordon(hosts quorum.Nodes, name string) quorum.Nodes {
	if hosts[name] == nil {
		return hosts
	}
	hosts = maps.Clone(hosts)
	hosts[name] = hosts[name].DeepCopy()
	hosts[name].Spec.Unschedulable = true
	return hosts
}
