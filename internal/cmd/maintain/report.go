package maintain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Report is the output of status. Scripts read it as JSON, so fields may only be added. Nil means unknown.
type Report struct {
	ControlPlanes []ControlPlane `json:"controlPlanes"`
	Nodes         []Node         `json:"nodes"`
	Maintenances  []Maintenance  `json:"maintenances"`
	Warnings      []string       `json:"warnings"`
}

func (r *Report) names() (names []string) {
	for _, p := range r.ControlPlanes {
		names = append(names, p.Name)
	}
	return names
}

// DrainCheck is the output of check-drain, with the same rules as [Report].
type DrainCheck struct {
	Nodes         []string       `json:"nodes"`
	Safe          bool           `json:"safe"`
	Blockers      []string       `json:"blockers"`
	ControlPlanes []ControlPlane `json:"controlPlanes"`
	Warnings      []string       `json:"warnings"`
}

// ControlPlane is the state of a [quorum.Group].
type ControlPlane struct {
	Namespace            string       `json:"namespace"`
	Name                 string       `json:"name"`
	State                quorum.State `json:"state"`
	HealthyMembers       int          `json:"healthyMembers"`
	Size                 int          `json:"size"`
	PodDisruptionBudgets []string     `json:"podDisruptionBudgets"`
	Guarded              *bool        `json:"guarded"`
	DisruptionAllowed    *bool        `json:"disruptionAllowed"`
	// DrainBlocker is why DisruptionAllowed is false.
	DrainBlocker string `json:"drainBlocker,omitempty"`
	// EtcdVerified is true if the members' health includes the target cluster's view of etcd.
	EtcdVerified bool     `json:"etcdVerified"`
	Members      []Member `json:"members"`
}

func (p ControlPlane) String() string { return p.Namespace + "/" + p.Name }

// Member is the state of a [quorum.Member].
type Member struct {
	Name    string               `json:"name"`
	Node    string               `json:"node,omitempty"`
	Phase   v1alpha1.MemberPhase `json:"phase"`
	Since   time.Time            `json:"since,omitzero"`
	Problem string               `json:"problem,omitempty"`
	// details are the cells that -o wide adds. They are nil otherwise, so that --watch ignores changes that it would not show.
	details []string
}

// Node is a node of the hosting cluster.
type Node struct {
	Name     string `json:"name"`
	Ready    bool   `json:"ready"`
	Cordoned bool   `json:"cordoned"`
	// CordonedBy is the HostMaintenance that cordoned it.
	CordonedBy string `json:"cordonedBy,omitempty"`
	// Members are NAMESPACE/NAME.
	Members     []string `json:"members"`
	SafeToDrain bool     `json:"safeToDrain"`
	Blockers    []string `json:"blockers"`
}

// Maintenance is an active HostMaintenance.
type Maintenance struct {
	Name     string                    `json:"name"`
	Phase    v1alpha1.MaintenancePhase `json:"phase,omitempty"`
	Progress string                    `json:"progress,omitempty"`
	Message  string                    `json:"message"`
}

// known makes an empty list encode as [], since null means unknown.
func known[T any](list []T) []T { return append([]T{}, list...) }

// PrintReport prints r as tables.
func (c runner) PrintReport(r *Report) {
	c.printPlanes(r.ControlPlanes)
	problems := c.printMembers(r.ControlPlanes)
	c.printNodes(r.Nodes)
	var rows [][]string
	for _, m := range r.Maintenances {
		rows = append(rows, []string{m.Name, string(m.Phase), m.Progress, m.Message})
	}
	c.printTable("MAINTENANCE\tPHASE\tDONE\tMESSAGE", rows)
	c.printLines("problem: ", problems)
	c.printLines("blocked: ", withoutRemedies(r.blockers(), problems))
	c.printLines("warning: ", withoutRemedies(r.Warnings, problems))
}

// withoutRemedies shortens the lines that end with the remedy of a problem that is already printed. A remedy follows a
// semicolon.
func withoutRemedies(lines, problems []string) (shortened []string) {
	for _, line := range lines {
		for _, problem := range problems {
			if _, remedy, found := strings.Cut(problem, "; "); found {
				line = strings.TrimSuffix(line, "; "+remedy)
			}
		}
		shortened = append(shortened, line)
	}
	return shortened
}

// blockers returns each reason once, with the nodes that it blocks. If nodes are unknown, it names the control planes.
func (r *Report) blockers() (lines []string) {
	blocked := map[string][]string{}
	add := func(name, reason string) {
		if blocked[reason] = append(blocked[reason], name); len(blocked[reason]) == 1 {
			lines = append(lines, reason)
		}
	}
	for _, n := range r.Nodes {
		for _, reason := range n.Blockers {
			add(n.Name, reason)
		}
	}
	for _, p := range r.ControlPlanes {
		if r.Nodes == nil && p.DrainBlocker != "" {
			add(p.String(), p.DrainBlocker)
		}
	}
	for i, reason := range lines {
		lines[i] = strings.Join(blocked[reason], ", ") + ": " + reason
	}
	return lines
}

// PrintCheck prints the members, warnings and blockers of d.
func (c runner) PrintCheck(d *DrainCheck) {
	problems := c.printMembers(d.ControlPlanes)
	c.printLines("problem: ", problems)
	c.printLines("warning: ", withoutRemedies(d.Warnings, problems))
	c.printLines("blocked: ", withoutRemedies(d.Blockers, problems))
	if d.Safe {
		c.printf("%s can be drained now", strings.Join(d.Nodes, ", "))
	}
}

func yesNo(b *bool) string {
	switch {
	case b == nil:
		return "unknown"
	case *b:
		return "yes"
	default:
		return "no"
	}
}

func (c runner) printPlanes(planes []ControlPlane) {
	if len(planes) == 0 {
		c.printf("There is no VirtualizedControlPlane, and no VM with the label %s.\n", markers.Cluster)
	}
	var rows [][]string
	for _, p := range planes {
		healthy := fmt.Sprintf("%d/%d", p.HealthyMembers, p.Size)
		rows = append(rows, []string{p.String(), string(p.State), healthy, strings.Join(p.PodDisruptionBudgets, ","),
			yesNo(p.Guarded), yesNo(p.DisruptionAllowed), yesNo(&p.EtcdVerified)})
	}
	c.printTable("CONTROL PLANE\tSTATE\tHEALTHY\tBUDGET\tGUARDED\tDISRUPTION ALLOWED\tETCD VERIFIED", rows)
}

// maxProblemCell keeps the table of members within the width of a terminal.
const maxProblemCell = 50

// printMembers returns the problems that are too long for the table.
func (c runner) printMembers(planes []ControlPlane) (long []string) {
	var rows [][]string
	for _, p := range planes {
		for _, m := range p.Members {
			var age string
			if !m.Since.IsZero() {
				age = duration.HumanDuration(c.Now().Sub(m.Since))
			}
			problem := m.Problem
			if len(problem) > maxProblemCell {
				long, problem = append(long, p.Namespace+"/"+m.Name+": "+problem), "see below"
			}
			rows = append(rows, slices.Concat([]string{p.String(), m.Name, m.Node, string(m.Phase), age}, m.details, []string{problem}))
		}
	}
	header := "CONTROL PLANE\tMEMBER\tNODE\tPHASE\tFOR"
	if c.wide {
		header += "\tDATA\tAGENT\tADDRESSES"
	}
	c.printTable(header+"\tPROBLEM", rows)
	return long
}

func (c runner) printNodes(nodes []Node) {
	var rows [][]string
	for _, n := range nodes {
		var cordonedBy string
		if n.Cordoned {
			cordonedBy = cmp.Or(n.CordonedBy, "another client")
		}
		members := fmt.Sprint(len(n.Members))
		if c.wide {
			members = strings.Join(n.Members, ",")
		}
		rows = append(rows, []string{n.Name, yesNo(&n.Ready), cordonedBy, members, yesNo(&n.SafeToDrain)})
	}
	c.printTable("NODE\tREADY\tCORDONED BY\tMEMBERS\tSAFE TO DRAIN", rows)
}
