package maintain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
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

	blockers []problem.Problem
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
	DrainBlocker string        `json:"drainBlocker,omitempty"`
	DrainCause   problem.Cause `json:"drainCause,omitempty"`
	// EtcdVerified is true if the members' health includes the target cluster's view of etcd.
	EtcdVerified bool     `json:"etcdVerified"`
	Members      []Member `json:"members"`

	blocker problem.Problem
}

func (p ControlPlane) String() string { return p.Namespace + "/" + p.Name }

// Member is the state of a [quorum.Member].
type Member struct {
	Name    string               `json:"name"`
	Node    string               `json:"node,omitempty"`
	Phase   v1alpha1.MemberPhase `json:"phase"`
	Since   time.Time            `json:"since,omitzero"`
	Problem string               `json:"problem,omitempty"`
	Cause   problem.Cause        `json:"cause,omitempty"`
	// OutdatedKubeVirt is true if it still runs the version of KubeVirt from before an upgrade.
	OutdatedKubeVirt bool `json:"outdatedKubeVirt,omitempty"`

	problem problem.Problem
	// details are the cells that -o wide adds. They are nil otherwise, so that --watch ignores changes that it would not show.
	details []string
}

// Node is a node of the hosting cluster.
type Node struct {
	Name  string `json:"name"`
	Ready bool   `json:"ready"`
	// Cordoned is also true if it has only DrainTaint, the taint of a tool that drains it.
	Cordoned   bool   `json:"cordoned"`
	DrainTaint string `json:"drainTaint,omitempty"`
	// CordonedBy is the HostMaintenance that cordoned it.
	CordonedBy string `json:"cordonedBy,omitempty"`
	// Members are NAMESPACE/NAME.
	Members     []string `json:"members"`
	SafeToDrain bool     `json:"safeToDrain"`
	Blockers    []string `json:"blockers"`

	blockers []problem.Problem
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
	c.printLines("problem: ", problems.lines())
	c.printLines("blocked: ", withoutRepetitions(r.blockers(), problems))
	c.printLines("warning: ", r.Warnings)
}

// withoutRepetitions returns the messages of the blockers. It leaves out the details and remedies that are already printed.
func withoutRepetitions(blockers []problem.Problem, printed *memberProblems) (lines []string) {
	isPrinted := map[string]bool{}
	for _, p := range printed.Keys() {
		isPrinted[": "+p.Detail] = true
		isPrinted[p.Remedy] = true
	}
	for _, b := range blockers {
		if isPrinted[b.Remedy] {
			b.Remedy = ""
		}
		for i := range b.Detail { // a blocker that names a member ends with that member's problem
			if isPrinted[b.Detail[i:]] {
				b.Detail = b.Detail[:i]
				break
			}
		}
		lines = append(lines, b.String())
	}
	return lines
}

// memberProblems holds the members that have each problem.
type memberProblems struct{ text.Grouped[problem.Problem] }

func (all *memberProblems) lines() (lines []string) {
	for _, p := range all.Keys() {
		lines = append(lines, strings.Join(all.Names(p), ", ")+": "+p.String())
	}
	return lines
}

// blockers returns each blocker once, with the nodes that it blocks. If nodes are unknown, it names the control planes.
func (r *Report) blockers() (distinct []problem.Problem) {
	var blocked text.Grouped[problem.Problem]
	for _, n := range r.Nodes {
		for _, b := range n.blockers {
			blocked.Add(n.Name, b)
		}
	}
	for _, p := range r.ControlPlanes {
		if r.Nodes == nil && p.blocker.Exists() {
			blocked.Add(p.String(), p.blocker)
		}
	}
	for _, b := range blocked.Keys() {
		distinct = append(distinct, b.Prefixed(strings.Join(blocked.Names(b), ", ")+": "))
	}
	return distinct
}

// PrintCheck prints the members, warnings and blockers of d.
func (c runner) PrintCheck(d *DrainCheck) {
	problems := c.printMembers(d.ControlPlanes)
	c.printLines("problem: ", problems.lines())
	c.printLines("warning: ", d.Warnings)
	c.printLines("blocked: ", withoutRepetitions(d.blockers, problems))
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
		pdb := yesNo(new(len(p.PodDisruptionBudgets) > 0))
		if c.wide {
			pdb = strings.Join(p.PodDisruptionBudgets, ",")
		}
		rows = append(rows, []string{p.String(), string(p.State), healthy, pdb,
			yesNo(p.Guarded), yesNo(p.DisruptionAllowed), yesNo(&p.EtcdVerified)})
	}
	c.printTable("CONTROL PLANE\tSTATE\tHEALTHY\tPDB\tGUARDED\tDRAINABLE\tETCD VERIFIED", rows)
}

// maxProblemCell keeps the table of members within the width of a terminal.
const maxProblemCell = 50

// printMembers returns the problems that are too long for the table.
func (c runner) printMembers(planes []ControlPlane) *memberProblems {
	long := &memberProblems{}
	var rows [][]string
	for _, p := range planes {
		for _, m := range p.Members {
			var age string
			if !m.Since.IsZero() {
				age = duration.HumanDuration(c.Now().Sub(m.Since))
			}
			cell := m.Problem
			if len(cell) > maxProblemCell {
				long.Add(p.Namespace+"/"+m.Name, m.problem)
				cell = "see below"
			}
			rows = append(rows, slices.Concat([]string{p.String(), m.Name, m.Node, string(m.Phase), age}, m.details, []string{cell}))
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
			cordonedBy = cmp.Or(n.CordonedBy, n.DrainTaint, "another client")
		}
		members := fmt.Sprint(len(n.Members))
		if c.wide {
			members = strings.Join(n.Members, ",")
		}
		rows = append(rows, []string{n.Name, yesNo(&n.Ready), cordonedBy, members, yesNo(&n.SafeToDrain)})
	}
	c.printTable("NODE\tREADY\tCORDONED BY\tMEMBERS\tDRAINABLE", rows)
}
