package quorum

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
)

// Drains decides evictions across control planes. Groups must include those with a member on a node that is being drained.
type Drains struct {
	Groups []*Group
	Nodes  Nodes
	// Now adds durations to messages. Leave it zero for stable texts.
	Now time.Time
}

// Check returns why the member may not be evicted now.
//
// A drain takes no member from its node while any member on it is blocked. So a drain that cannot finish degrades no other
// control plane, and drains take turns: an eviction makes others wait only for a node that waits for nobody, and can never
// close a cycle.
func (d Drains) Check(g *Group, m *Member) problem.Problem {
	// Outside a drain, only the member's own control plane matters.
	if !d.Nodes.Draining(m.Node) {
		return g.evictionBlocker(m).explain(d.Now)
	}
	if !m.MayVote() {
		return problem.None
	}
	if b := g.drainBlocker(m); b != nil {
		return b.explain(d.Now)
	}
	// The recovery of this member may be what the others wait for.
	mayRecoverElsewhere := !m.Healthy() && d.Nodes.Spare(g, m)
	mayGoOutOfTurn := m.Override.IsUnconditional() || mayRecoverElsewhere
	if b := d.nodeBlocker(m.Node); b != nil && !mayGoOutOfTurn && !g.isLeftToKubeVirt(m, b) {
		other := b.explain(d.Now)
		detail := "the drain of " + m.Node + " waits for its turn: in namespace " + b.group.Namespace + ", " + other.Detail
		return problem.New(problem.AwaitingTurn, detail, other.Remedy)
	}
	return d.checkLatecomers(m)
}

// nodeBlocker returns what keeps the node's drain from finishing, preferably a lasting cause. Nothing would stop the
// evictions of a control plane that has neither the guard nor a PDB.
func (d Drains) nodeBlocker(host string) (first *blocker) {
	for _, g := range d.Groups {
		if !g.Guarded && len(g.PDBs) == 0 {
			continue
		}
		b := g.nodeBlocker(host)
		if b.isLasting() {
			return b
		}
		first = cmp.Or(first, b)
	}
	return first
}

// IsStuck reports whether the node's drain waits for something other than a member that is on its way back.
func (d Drains) IsStuck(host string) bool { return d.nodeBlocker(host).isLasting() }

// checkLatecomers keeps a drain from finishing before a member that the controller has let start on the node is gone
// again. The drain may have listed the pods before that. An override lifts this too, because a tenant can forge the mark.
func (d Drains) checkLatecomers(m *Member) problem.Problem {
	if hostnode.IsLatecomer(m.Pod) {
		return problem.None
	}
	for _, g := range d.Groups {
		for _, other := range g.On(m.Node) {
			if other.MayVote() && other.Override == nil && hostnode.IsLatecomer(other.Pod) {
				detail := "member " + other.Name + " of " + g.String() + " has started on " + m.Node + " during its drain, and must leave first"
				return problem.New(problem.StartedDuringDrain, detail, "wait until the controller has evicted it")
			}
		}
	}
	return problem.None
}

// waitsOf returns the blockers of the node's members that only a change on another node can lift.
func (d Drains) waitsOf(host string) (all []*blocker) {
	for _, g := range d.Groups {
		for _, m := range g.On(host) {
			b := g.evictionBlocker(m)
			waitsForAnotherNode := b != nil && b.awaited != nil && b.awaited.Node != host
			if g.Guarded && waitsForAnotherNode {
				all = append(all, b)
			}
		}
	}
	return all
}

// Deadlock lists nodes of which each can be drained only after the next is back in service.
type Deadlock []string

// Deadlock returns a cycle of drains, or nil. Evictions create none, but a member that fails during a drain can.
func (d Drains) Deadlock() Deadlock {
	hosts := slices.DeleteFunc(slices.Sorted(maps.Keys(d.Nodes)), func(host string) bool { return !hostnode.IsDraining(d.Nodes[host]) })
	awaited := map[string][]string{}
	for _, host := range hosts {
		for _, b := range d.waitsOf(host) {
			awaited[host] = append(awaited[host], d.Nodes.AwaitedNodes(b.group, b.awaited)...)
		}
	}
	return findCycle(hosts, awaited)
}

// findCycle drops the nodes that lead nowhere, and then follows the edges until one repeats.
func findCycle(nodes []string, edges map[string][]string) []string {
	next := func(node string) int {
		return slices.IndexFunc(nodes, func(to string) bool { return slices.Contains(edges[node], to) })
	}
	for before := 0; before != len(nodes); {
		before = len(nodes)
		nodes = slices.DeleteFunc(slices.Clone(nodes), func(node string) bool { return next(node) < 0 })
	}
	if len(nodes) == 0 {
		return nil
	}
	for path := []string{nodes[0]}; ; {
		node := nodes[next(path[len(path)-1])]
		if i := slices.Index(path, node); i >= 0 {
			return path[i:]
		}
		path = append(path, node)
	}
}

// String says how to end the deadlock if the controller cannot.
func (d Deadlock) String() string {
	return "the drains of " + strings.Join(d, " and ") + " wait for each other; uncordon " + d[0] +
		" and end any NodeMaintenance or other drain that has tainted it, until its members are running, " +
		"unless the controller resolves this within a minute; " +
		"OpenShift's machine-config operator cordons it again, so during an upgrade there, free another node for them, or risk quorum with an override of " + d[0]
}
