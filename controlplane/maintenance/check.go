package maintenance

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Cluster is a snapshot of the hosting cluster.
type Cluster struct {
	Groups []*quorum.Group
	Hosts  quorum.Hosts
	Others Others
}

// Check returns the reasons why the nodes cannot be drained together now, if any. With allowDowntime, control planes
// that have a single member or no quorum to lose do not block.
func (c *Cluster) Check(hosts []string, allowDowntime bool) (reasons []string) {
	for _, host := range hosts {
		switch holder := c.otherOperator(host); {
		case c.Hosts[host] == nil:
			reasons = append(reasons, "node "+host+" not found")
		case !c.Hosts.Ready(host):
			reasons = append(reasons, host+" is not ready, so its pods cannot terminate")
		case holder != "":
			reasons = append(reasons, holder+" is working on "+host)
		}
	}
	for _, g := range c.Groups {
		if reason := cmp.Or(groupBlocker(g, hosts, allowDowntime), overriddenBlocker(g, hosts)); reason != "" {
			reasons = append(reasons, "in namespace "+g.Namespace+", "+reason)
		}
	}
	return reasons
}

// groupBlocker returns why a control plane cannot spare the nodes. Members that share a node are evicted in turn, an
// unhealthy one first.
func groupBlocker(g *quorum.Group, hosts []string, allowDowntime bool) (reason string) {
	var first *quorum.Member
	for _, m := range g.Members {
		switch {
		case !m.MayVote() || m.Override != nil || !slices.Contains(hosts, m.Host):
		case first == nil:
			first, reason = m, memberBlocker(g, m, allowDowntime)
		case first.Host != m.Host:
			return fmt.Sprintf("%s and %s of %s would be down at once: drain their nodes one at a time", first.Name, m.Name, g.Name)
		case memberBlocker(g, m, allowDowntime) == "":
			reason = ""
		}
	}
	return reason
}

// memberBlocker returns why a member cannot be drained now, or "". It leaves out the turn among drains, which
// [Cluster.Check] covers by asking every control plane on the node, and the guard for each eviction.
func memberBlocker(g *quorum.Group, m *quorum.Member, allowDowntime bool) string {
	waived := *g
	waived.AllowDowntime = g.AllowDowntime || allowDowntime
	return cmp.Or(quorum.Drains{}.Blocker(&waived, m), tolerationBlocker(g, m), shutDownBlocker(g, m))
}

// needsShutDown reports whether the guard would deny an eviction that a maintenance with allowDowntime permits.
func needsShutDown(g *quorum.Group, m *quorum.Member) bool {
	return m.Override == nil && g.Blocker(m) != ""
}

// shutDownBlocker returns a reason if the controller would have to delete a VMI where it may not.
func shutDownBlocker(g *quorum.Group, m *quorum.Member) string {
	if !g.OutOfScope || !needsShutDown(g, m) {
		return ""
	}
	return "member " + m.Name + " of " + g.Name + " cannot be shut down, because the controller is limited to other namespaces; power it off"
}

// overriddenBlocker returns what blocks a member on the nodes in spite of its override, or "".
func overriddenBlocker(g *quorum.Group, hosts []string) (reason string) {
	for _, m := range g.Members {
		if m.Override != nil && slices.Contains(hosts, m.Host) {
			reason = cmp.Or(reason, tolerationBlocker(g, m))
		}
	}
	return reason
}

// tolerationBlocker returns a reason if evicting the member would not get it off its node.
func tolerationBlocker(g *quorum.Group, m *quorum.Member) string {
	if !m.MayVote() || m.Pod == nil || !toleratesCordon(m.Pod) || hasDeadlockMark(m.Pod) {
		return ""
	}
	return "member " + m.Name + " of " + g.Name + " tolerates a cordon and would be rescheduled to the same node; " +
		"remove that toleration and restart it, or power it off"
}

// Warnings returns what could make maintenance of these nodes slow or risky.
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
		if m := g.First(func(m *quorum.Member) bool { return slices.Contains(hosts, m.Host) }); m != nil {
			for _, risk := range c.risks(g, m) {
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

func (c *Cluster) risks(g *quorum.Group, m *quorum.Member) (all []string) {
	all = slices.DeleteFunc([]string{g.Obstacle, g.Unverified}, func(risk string) bool { return risk == "" })
	if len(g.Budgets) == 0 {
		all = append(all, "no PodDisruptionBudget protects it")
	}
	if !g.Guarded {
		all = append(all, "the eviction guard is not enabled; annotate its VMs with "+markers.Guard+"=true")
	}
	if shared := g.First(func(m *quorum.Member) bool { return len(g.On(m.Host)) > 1 }); shared != nil {
		all = append(all, "more than one member is on "+shared.Host)
	}
	if !c.Hosts.Spare(g, m) {
		all = append(all, "there is no spare node, so an evicted member waits for its node or shares another member's")
	}
	if g.Size() > 1 && m.VM != nil && m.VM.Annotations[markers.ResetProtection] != "Refuse" {
		all = append(all, "remediation in the target cluster can power off a second member; pause it during maintenance, or set resetProtection to Refuse")
	}
	return all
}
