package maintenance

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Cluster is the hosting cluster at one time.
type Cluster struct {
	Groups []*quorum.Group
	Hosts  quorum.Hosts
	Others Others
}

// Check says why hosts cannot be drained now, all at once; nothing when they can. With allowDowntime control planes of one
// member are no reason.
func (c *Cluster) Check(hosts []string, allowDowntime bool) (reasons []string) {
	for _, host := range hosts {
		switch who := c.worker(host); {
		case c.Hosts[host] == nil:
			reasons = append(reasons, "there is no node "+host)
		case !c.Hosts.Ready(host):
			reasons = append(reasons, host+" is not ready, and its pods cannot end")
		case who != "":
			reasons = append(reasons, who+" is working on "+host)
		}
	}
	for _, g := range c.Groups {
		if why := needs(g, hosts, allowDowntime); why != "" {
			reasons = append(reasons, "in namespace "+g.Namespace+", "+why)
		}
	}
	return reasons
}

// needs says why a control plane cannot spare the hosts. Members that share one go one after the other, a sick one first.
func needs(g *quorum.Group, hosts []string, allowDowntime bool) (why string) {
	var first *quorum.Member
	for _, m := range g.Members {
		switch {
		case !m.MayVote() || !slices.Contains(hosts, m.Host):
		case first == nil:
			first, why = m, objection(g, m, allowDowntime)
		case first.Host != m.Host:
			return fmt.Sprintf("%s and %s of %s would be down at once: drain their hosts one after the other", first.Name, m.Name, g.Name)
		case objection(g, m, allowDowntime) == "":
			why = ""
		}
	}
	return why
}

// objection is why a member may not go now; empty when it may.
func objection(g *quorum.Group, m *quorum.Member, allowDowntime bool) string {
	switch refusal := g.Refusal(m); {
	case !m.MayVote():
		return ""
	case refusal != nil && (refusal.Cause != nil || !allowDowntime):
		return refusal.String()
	case m.Hindrance != "":
		return "member " + m.Name + " of " + g.Name + " is not restarted: " + m.Hindrance
	case m.Pod != nil && toleratesCordon(m.Pod):
		return "member " + m.Name + " of " + g.Name + " tolerates a cordon, and would come back to its host at once"
	case refusal != nil: // it is shut down, past any budget
		return ""
	default:
		return g.Obstacle
	}
}

// Warnings are about what makes the maintenance of these hosts slow or risky.
func (c *Cluster) Warnings(hosts []string) []string {
	all := slices.Clone(c.Others.Warnings)
	for _, name := range slices.Sorted(maps.Keys(c.Hosts)) {
		switch who := c.worker(name); {
		case who != "":
			all = append(all, who+" is working on "+name)
		case c.Hosts[name].Annotations[markers.CordonedBy] != "":
		case !c.Hosts.Ready(name):
			all = append(all, name+" is not ready; its members are started nowhere else until it is back or fenced")
		case c.Hosts.Cordoned(name):
			all = append(all, name+" is cordoned by somebody else, and stays so")
		}
	}
	return append(all, c.risksOn(hosts)...)
}

// risksOn has one line for each risk, with the control planes that have it.
func (c *Cluster) risksOn(hosts []string) (all []string) {
	having := map[string][]string{}
	for _, g := range c.Groups {
		if m := g.First(func(m *quorum.Member) bool { return slices.Contains(hosts, m.Host) }); m != nil {
			for _, risk := range c.risks(g, m) {
				if having[risk] = append(having[risk], g.String()); len(having[risk]) == 1 {
					all = append(all, risk)
				}
			}
		}
	}
	for i, risk := range all {
		all[i] = some(having[risk], ", ") + ": " + risk
	}
	return all
}

func (c *Cluster) risks(g *quorum.Group, m *quorum.Member) (all []string) {
	if g.Obstacle != "" {
		all = append(all, g.Obstacle)
	}
	if len(g.Budgets) == 0 {
		all = append(all, "no PodDisruptionBudget protects it")
	}
	if !g.Guarded {
		all = append(all, "drains by others do not wait for its guests; annotate its VMs "+markers.Guard+"=true")
	}
	if shared := g.First(func(m *quorum.Member) bool { return len(g.On(m.Host)) > 1 }); shared != nil {
		all = append(all, "more than one member is on "+shared.Host)
	}
	if !c.Hosts.Spare(g, m) {
		all = append(all, "there is no spare host, so a drained member waits for its own or joins another member")
	}
	if g.Size() > 1 && m.VM != nil && m.VM.Annotations[markers.ResetProtection] != "Refuse" {
		all = append(all, "remediation in the target can power off a second member; pause it during maintenance, or set resetProtection to Refuse")
	}
	return all
}
