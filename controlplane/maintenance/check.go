package maintenance

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Cluster is a snapshot of the hosting cluster.
type Cluster struct {
	Groups []*quorum.Group
	Nodes  quorum.Nodes
	Others Others
	// BarePods are those that the maintenance in question may not delete. Only [Cluster.Check] looks at them, because
	// other drain tools have rules of their own for such pods.
	BarePods BarePods
}

// Check returns what keeps a HostMaintenance from beginning a drain: the messages of [Cluster.Blockers], and bare pods.
func (c *Cluster) Check(hosts []string, allowDowntime bool) (reasons []string) {
	for _, host := range hosts {
		if names := c.BarePods[host]; len(names) > 0 {
			reasons = append(reasons, DescribeBarePods(names))
		}
	}
	return append(reasons, problem.Messages(slices.DeleteFunc(c.Blockers(hosts, allowDowntime), isExternal))...)
}

// isExternal is true for a member that another controller stops, which acts only once the eviction has been requested. So
// a maintenance must not wait for it, and has a warning instead.
func isExternal(p problem.Problem) bool { return p.Cause == problem.ExternalEviction }

// Blockers returns why the nodes cannot be drained together now. It assumes that members which share a node are evicted
// in turn, as by a HostMaintenance, the guard or a PDB. With allowDowntime, control planes that have a single member or no
// quorum to lose do not block.
func (c *Cluster) Blockers(hosts []string, allowDowntime bool) (all []problem.Problem) {
	for _, host := range hosts {
		if p := c.checkNode(host); p.Exists() {
			all = append(all, p)
		}
	}
	for _, g := range c.Groups {
		if p := checkPlane(g, hosts, allowDowntime); p.Exists() {
			all = append(all, p.Prefixed("in namespace "+g.Namespace+", "))
		}
	}
	return all
}

// checkPlane is the part of [Cluster.Blockers] that one control plane decides.
func checkPlane(g *quorum.Group, hosts []string, allowDowntime bool) problem.Problem {
	return cmp.Or(checkGroup(g, hosts, allowDowntime), checkOverridden(g, hosts), checkEvacuations(withDowntime(g, allowDowntime), hosts))
}

func (c *Cluster) checkNode(host string) problem.Problem {
	if c.Nodes[host] == nil {
		return problem.New(problem.NodeNotFound, "node "+host+" not found", "")
	}
	if !c.Nodes.Ready(host) {
		return problem.New(problem.NodeNotReady, host+" is not ready, so its pods cannot terminate", c.Nodes.FreeMembers(host))
	}
	return c.checkOtherOperator(host)
}

// checkGroup returns why a control plane cannot spare the nodes.
func checkGroup(g *quorum.Group, hosts []string, allowDowntime bool) problem.Problem {
	isAffected := func(m *quorum.Member) bool {
		return m.MayVote() && !m.Override.IsUnconditional() && slices.Contains(hosts, m.Node)
	}
	first := g.First(isAffected)
	if first == nil {
		return problem.None
	}
	if second := g.First(func(m *quorum.Member) bool { return isAffected(m) && m.Node != first.Node }); second != nil {
		detail := fmt.Sprintf("%s and %s of %s would be down at once", first.Name, second.Name, g.Name)
		return problem.New(problem.SeveralNodes, detail, "drain their nodes one at a time")
	}
	return cmp.Or(withDowntime(g, allowDowntime).CheckNode(first.Node), checkShutDown(g, first))
}

// checkEvacuations finds the refusals of KubeVirt that checkGroup misses: those of members with an override, and of members
// that could migrate only to another of the nodes.
func checkEvacuations(g *quorum.Group, hosts []string) problem.Problem {
	for _, host := range hosts {
		for _, m := range g.On(host) {
			if p := g.CheckEvacuation(m, hosts...); p.Exists() {
				return p
			}
		}
	}
	return problem.None
}

func withDowntime(g *quorum.Group, allowDowntime bool) *quorum.Group {
	waived := *g
	waived.AllowDowntime = g.AllowDowntime || allowDowntime
	return &waived
}

// checkMember returns why a member cannot be evicted now. It leaves the other control planes on the node to
// [Cluster.Blockers] before the drain, and to the guard during it.
func (c *Cluster) checkMember(g *quorum.Group, m *quorum.Member, allowDowntime bool) problem.Problem {
	own := quorum.Drains{Nodes: c.Nodes}.Check(withDowntime(g, allowDowntime), m)
	return cmp.Or(own, checkOverridden(g, []string{m.Node}), checkShutDown(g, m))
}

// needsShutDown reports whether the guard would deny an eviction that a maintenance with allowDowntime permits.
func needsShutDown(g *quorum.Group, m *quorum.Member) bool {
	return m.Override == nil && g.CheckRestart(m).Exists()
}

// checkShutDown finds a problem if the controller would have to delete a VMI where it may not.
func checkShutDown(g *quorum.Group, m *quorum.Member) problem.Problem {
	if !g.OutOfScope || !needsShutDown(g, m) || !g.CheckNode(m.Node).Exists() {
		return problem.None
	}
	detail := "member " + m.Name + " of " + g.Name + " cannot be shut down, because the controller is limited to other namespaces"
	return problem.New(problem.ShutdownOutOfScope, detail, "power it off")
}

// checkOverridden returns what blocks a member on the nodes in spite of its override. A maintenance drains until the node
// is empty, so it would evict such a member again and again.
func checkOverridden(g *quorum.Group, hosts []string) problem.Problem {
	for _, m := range g.Members {
		isOverridden := m.Override != nil && m.MayVote() && slices.Contains(hosts, m.Node)
		if !isOverridden {
			continue
		}
		if p := quorum.CheckTolerations(m.Pod); p.Exists() {
			return p.Prefixed("member " + m.Name + " of " + g.Name + " ")
		}
	}
	return problem.None
}

// Warnings returns what could make maintenance of these nodes slow or risky. A sound cluster has none, so that they are read.
func (c *Cluster) Warnings(hosts []string) []string {
	all := slices.Clone(c.Others.Warnings)
	if deadlock := (quorum.Drains{Groups: c.Groups, Nodes: c.Nodes}).Deadlock(); deadlock != nil {
		all = slices.Insert(all, 0, deadlock.String())
	}
	for _, name := range slices.Sorted(maps.Keys(c.Nodes)) {
		holder := c.otherOperator(name)
		taint := hostnode.DrainTaint(c.Nodes[name])
		switch {
		case holder != "":
			all = append(all, holder+" is working on "+name)
		case c.Nodes[name].Annotations[markers.CordonedBy] != "":
		case !c.Nodes.Ready(name):
			all = append(all, c.describeNotReady(name))
		case c.Nodes.OutOfService(name):
			all = append(all, name+" is ready, but still has the taint "+corev1.TaintNodeOutOfService+"; remove it, so that members can run there")
		case hostnode.IsEvacuating(c.Nodes[name]):
			all = append(all, name+" has the taint "+hostnode.EvacuationTaint+"; members that do not tolerate it are evicted as quorum allows")
		case taint != "":
			all = append(all, name+" has the taint "+taint+" of another drain tool, which no maintenance will remove")
		case hostnode.IsUnschedulable(c.Nodes[name]):
			all = append(all, name+" was cordoned by another client, such as kubectl, so no maintenance will uncordon it")
		}
	}
	return slices.Concat(all, c.describeOutOfScope(), c.risksOn(hosts))
}

// describeNotReady has no remedy if a member is on the node, because that member's problem has it.
func (c *Cluster) describeNotReady(host string) string {
	if slices.ContainsFunc(c.Groups, func(g *quorum.Group) bool { return len(g.On(host)) > 0 }) {
		return host + " is not ready"
	}
	return host + " is not ready; " + c.Nodes.FreeMembers(host)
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
	return []string{joinTruncated(planes, ", ") + ": guarded but not managed, because the controller is limited to other namespaces; see the chart value managedNamespaces"}
}

// risksOn returns one line per risk, naming the affected control planes.
func (c *Cluster) risksOn(hosts []string) (all []string) {
	planesByRisk := map[string][]string{}
	for _, g := range c.Groups {
		if g.First(func(m *quorum.Member) bool { return slices.Contains(hosts, m.Node) }) != nil {
			for _, risk := range risks(g, hosts) {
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

func risks(g *quorum.Group, hosts []string) (all []string) {
	if g.PDBProblem.Exists() {
		all = append(all, g.PDBProblem.String())
	}
	if g.OtherNodes.Warning.Exists() {
		all = append(all, g.OtherNodes.Warning.String())
	}
	for _, m := range g.Members {
		if p := g.CheckEvacuation(m); p.Cause == problem.ExternalEviction && slices.Contains(hosts, m.Node) {
			all = append(all, p.String())
		}
	}
	if len(g.PDBs) == 0 {
		all = append(all, "no PodDisruptionBudget protects it")
	}
	if !g.Guarded {
		all = append(all, "the eviction guard is not enabled; annotate its VMs with "+markers.Guard+"=true")
	}
	if shared := g.First(func(m *quorum.Member) bool { return len(g.On(m.Node)) > 1 }); shared != nil {
		all = append(all, "more than one member is on "+shared.Node)
	}
	return all
}
