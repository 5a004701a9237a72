package quorum

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/nodedrain"
)

// Drains decides evictions across control planes. Groups must include those with a member on a cordoned node.
type Drains struct {
	Groups []*Group
	Hosts  Hosts
	// Now adds durations to messages. Leave it zero for stable texts.
	Now time.Time
}

// Blocker returns why the member may not be evicted now, or "".
//
// Drains take turns: a cordoned node loses no member while any of its control planes waits for a member elsewhere. An
// eviction therefore makes others wait only for a node that waits for nobody, and can never close a cycle.
func (d Drains) Blocker(g *Group, m *Member) string {
	if m.Override != nil || !m.MayVote() {
		return ""
	}
	reason := g.blockerAt(m, d.Now)
	if !d.Hosts.Cordoned(m.Host) || !m.Healthy() && d.Hosts.Spare(g, m) { // a restart elsewhere may be what others wait for
		return reason
	}
	if waits := d.waitsOf(m.Host); reason == "" && len(waits) > 0 {
		return "the drain of " + m.Host + " waits for its turn: in namespace " + waits[0].Group.Namespace + ", " + waits[0].At(d.Now)
	}
	return reason
}

// waitsOf returns the refusals of the node's members that only a change on another node can lift.
func (d Drains) waitsOf(host string) (all []*Refusal) {
	for _, g := range d.Groups {
		for _, m := range g.Members {
			if m.Host != host || m.Override != nil || !g.Guarded {
				continue
			}
			if r := g.Refusal(m); r != nil && r.Cause != nil && r.Cause.Host != host && !r.isWaived() {
				all = append(all, r)
			}
		}
	}
	return all
}

// Deadlock lists cordoned nodes of which each can be drained only after the next has been uncordoned. A node with
// the taint of a NodeMaintenance counts as cordoned.
type Deadlock []string

// Deadlock returns a cycle of drains, or nil. Evictions create none, but a member that fails on a cordoned node can.
func (d Drains) Deadlock() Deadlock {
	hosts := slices.DeleteFunc(slices.Sorted(maps.Keys(d.Hosts)), func(host string) bool { return !nodedrain.Closed(d.Hosts[host]) })
	awaited := map[string][]string{}
	for _, host := range hosts {
		for _, r := range d.waitsOf(host) {
			for _, other := range hosts {
				if r.Cause.Unschedulable && len(r.Group.On(other)) == 0 {
					awaited[host] = append(awaited[host], other)
				}
			}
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
		before, nodes = len(nodes), slices.DeleteFunc(slices.Clone(nodes), func(node string) bool { return next(node) < 0 })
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
		" and end any NodeMaintenance of it until its members are running, unless the controller resolves this within a minute"
}
