package maintenance

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/nodedrain"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Cluster is a snapshot of the hosting cluster.
type Cluster struct {
	Groups []*quorum.Group
	Hosts  quorum.Hosts
	Others Others
}

// Check returns the reasons why the nodes cannot be drained together now, if any. It assumes that members which share a
// node are evicted in turn, as by a HostMaintenance, the guard or a PDB. With allowDowntime, control planes that have a
// single member or no quorum to lose do not block.
func (c *Cluster) Check(hosts []string, allowDowntime bool) (reasons []string) {
	for _, host := range hosts {
		switch holder := c.otherOperator(host); {
		case c.Hosts[host] == nil:
			reasons = append(reasons, "node "+host+" not found")
		case !c.Hosts.Ready(host):
			reasons = append(reasons, host+" is not ready, so its pods cannot terminate; "+c.Hosts.FreeMembers(host))
		case holder != "":
			reasons = append(reasons, holder+" is working on "+host+"; wait until it has finished")
		}
	}
	for _, g := range c.Groups {
		if reason := cmp.Or(groupBlocker(g, hosts, allowDowntime), overriddenBlocker(g, hosts)); reason != "" {
			reasons = append(reasons, "in namespace "+g.Namespace+", "+reason)
		}
	}
	return reasons
}

// groupBlocker returns why a control plane cannot spare the nodes. It asks about one node only, because members on two
// would be down at once.
func groupBlocker(g *quorum.Group, hosts []string, allowDowntime bool) (reason string) {
	var first *quorum.Member
	for _, m := range g.Members {
		switch {
		case !m.MayVote() || m.Override.IsUnconditional() || !slices.Contains(hosts, m.Host):
		case first == nil:
			first, reason = m, cmp.Or(withDowntime(g, allowDowntime).NodeBlocker(m.Host), shutDownBlocker(g, m))
		case first.Host != m.Host:
			return fmt.Sprintf("%s and %s of %s would be down at once: drain their nodes one at a time", first.Name, m.Name, g.Name)
		}
	}
	return reason
}

func withDowntime(g *quorum.Group, allowDowntime bool) *quorum.Group {
	waived := *g
	waived.AllowDowntime = g.AllowDowntime || allowDowntime
	return &waived
}

// memberBlocker returns why a member cannot be evicted now, or "". It leaves the other control planes on the node to
// [Cluster.Check] before the drain, and to the guard during it.
func (c *Cluster) memberBlocker(g *quorum.Group, m *quorum.Member, allowDowntime bool) string {
	return cmp.Or(quorum.Drains{Hosts: c.Hosts}.Blocker(withDowntime(g, allowDowntime), m), overriddenBlocker(g, []string{m.Host}), shutDownBlocker(g, m))
}

// needsShutDown reports whether the guard would deny an eviction that a maintenance with allowDowntime permits.
func needsShutDown(g *quorum.Group, m *quorum.Member) bool {
	return m.Override == nil && g.Blocker(m) != ""
}

// shutDownBlocker returns a reason if the controller would have to delete a VMI where it may not.
func shutDownBlocker(g *quorum.Group, m *quorum.Member) string {
	if !g.OutOfScope || !needsShutDown(g, m) || g.NodeBlocker(m.Host) == "" {
		return ""
	}
	return "member " + m.Name + " of " + g.Name + " cannot be shut down, because the controller is limited to other namespaces; power it off"
}

// overriddenBlocker returns what blocks a member on the nodes in spite of its override, or "". A maintenance drains until
// the node is empty, so it would evict such a member again and again.
func overriddenBlocker(g *quorum.Group, hosts []string) string {
	m := g.First(func(m *quorum.Member) bool {
		return m.Override != nil && m.MayVote() && slices.Contains(hosts, m.Host) && nodedrain.IgnoresDrains(m.Pod)
	})
	if m == nil {
		return ""
	}
	return "member " + m.Name + " of " + g.Name + " " + nodedrain.IgnoresDrainsProblem
}

// Warnings returns what could make maintenance of these nodes slow or risky. A sound cluster has none, so that they are read.
func (c *Cluster) Warnings(hosts []string) []string {
	all := slices.Clone(c.Others.Warnings)
	if deadlock := (quorum.Drains{Groups: c.Groups, Hosts: c.Hosts}).Deadlock(); deadlock != nil {
		all = slices.Insert(all, 0, deadlock.String())
	}
	for _, name := range slices.Sorted(maps.Keys(c.Hosts)) {
		switch holder := c.otherOperator(name); {
		case holder != "":
			all = append(all, holder+" is working on "+name)
		case c.Hosts[name].Annotations[markers.CordonedBy] != "":
		case !c.Hosts.Ready(name):
			all = append(all, name+" is not ready; "+c.Hosts.FreeMembers(name))
		case c.Hosts.OutOfService(name):
			all = append(all, name+" is ready, but still has the taint "+corev1.TaintNodeOutOfService+"; remove it, so that members can run there")
		case nodedrain.IsEvacuating(c.Hosts[name]):
			all = append(all, name+" has the taint "+nodedrain.EvacuationTaint+"; members that do not tolerate it are evicted as quorum allows")
		case c.Hosts.Cordoned(name):
			all = append(all, name+" was cordoned externally and stays cordoned")
		}
	}
	return slices.Concat(all, c.describeOutOfScope(), c.risksOn(hosts))
}

// describeOutOfScope also names control planes that have no member on any node, because nothing creates their VMs.
func (c *Cluster) describeOutOfScope() []string {
	var planes []string
	for _, g := range c.Groups {
		if g.Managed && g.OutOfScope {
			planes = append(planes, g.String())
		}
	}
	if len(planes) == 0 {
		return nil
	}
	return []string{joinTruncated(planes, ", ") + ": guarded but not managed, because the controller is limited to other namespaces; see its --namespaces"}
}

// risksOn returns one line per risk, naming the affected control planes.
func (c *Cluster) risksOn(hosts []string) (all []string) {
	planesByRisk := map[string][]string{}
	for _, g := range c.Groups {
		if g.First(func(m *quorum.Member) bool { return slices.Contains(hosts, m.Host) }) != nil {
			for _, risk := range risks(g) {
				if planesByRisk[risk] = append(planesByRisk[risk], g.String()); len(planesByRisk[risk]) == 1 {
					all = append(all, risk)
				}
			}
		}
	}
	for i, risk := range all {
		all[i] = joinTruncated(planesByRisk[risk], ", ") + ": " + risk
	}
	return all
}

func risks(g *quorum.Group) (all []string) {
	if g.Obstacle != "" {
		all = append(all, g.Obstacle)
	}
	if len(g.Budgets) == 0 {
		all = append(all, "no PodDisruptionBudget protects it")
	}
	if !g.Guarded {
		all = append(all, "the eviction guard is not enabled; annotate its VMs with "+markers.Guard+"=true")
	}
	if shared := g.First(func(m *quorum.Member) bool { return len(g.On(m.Host)) > 1 }); shared != nil {
		all = append(all, "more than one member is on "+shared.Host)
	}
	return all
}
