package maintain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Console is a person at a cluster, with the rights of manifests/rbac/maintainer.yaml.
type Console struct {
	Client client.WithWatch
	Out    io.Writer
	Now    func() time.Time
}

// ErrUnsafe is the answer of [Console.Check] when the hosts cannot be drained now.
var ErrUnsafe = errors.New("not safe to drain now")

// Check writes which members are on the hosts, and why these cannot all be drained now.
func (c Console) Check(ctx context.Context, hosts []string) error {
	cluster, err := c.read(ctx, hosts)
	if err != nil {
		return err
	}
	c.members(cluster, func(g *quorum.Group) bool {
		return g.First(func(m *quorum.Member) bool { return slices.Contains(hosts, m.Host) }) != nil
	})
	c.lines("warning: ", cluster.Warnings(hosts))
	if reasons := cluster.Check(hosts, false); len(reasons) > 0 {
		c.lines("blocked: ", reasons)
		return ErrUnsafe
	}
	c.say("%s can be drained now", strings.Join(hosts, ", "))
	return nil
}

// Status writes control planes, members, hosts, the maintenance that is not over, and warnings.
func (c Console) Status(ctx context.Context) error {
	cluster, err := c.read(ctx, nil)
	if err != nil {
		return err
	}
	open, err := c.open(ctx, cluster.Hosts)
	if err != nil && !meta.IsNoMatchError(err) {
		return err
	}
	hosts := slices.Sorted(maps.Keys(cluster.Hosts))
	c.planes(cluster)
	c.members(cluster, func(*quorum.Group) bool { return true })
	c.hosts(cluster, hosts)
	var rows [][]string
	for _, m := range open {
		rows = append(rows, []string{m.Name, string(m.Status.Phase), m.Status.Progress, cmp.Or(m.Status.Message, unseen)})
	}
	c.table("MAINTENANCE\tPHASE\tDONE\tMESSAGE", rows)
	c.lines("warning: ", cluster.Warnings(hosts))
	return nil
}

// read fails when one of the hosts is no node.
func (c Console) read(ctx context.Context, hosts []string) (cluster *maintenance.Cluster, err error) {
	cluster = &maintenance.Cluster{}
	if cluster.Groups, cluster.Hosts, err = hosting.Groups(ctx, c.Client, c.Now()); err != nil {
		return nil, err
	}
	for _, name := range hosts {
		if cluster.Hosts[name] == nil {
			return nil, fmt.Errorf("there is no node %q", name)
		}
	}
	cluster.Others, err = maintenance.ReadOthers(ctx, c.Client, c.Now())
	if maintenance.Leaderless(ctx, c.Client, c.Now()) {
		cluster.Others.Warnings = append(cluster.Others.Warnings, "no controller holds the leader's Lease; without one, budgets alone guard control planes and no maintenance goes on")
	}
	return cluster, err
}

var yesNo = map[bool]string{true: "yes", false: "no"}

func (c Console) planes(cluster *maintenance.Cluster) {
	if len(cluster.Groups) == 0 {
		c.say("There is no VirtualizedControlPlane, and no VM with the label %s.\n", markers.Cluster)
	}
	var rows [][]string
	for _, g := range cluster.Groups {
		healthy := fmt.Sprintf("%d/%d", g.Count((*quorum.Member).Healthy), g.Size())
		rows = append(rows, []string{g.String(), string(g.State()), healthy, strings.Join(g.Budgets, ","), yesNo[g.Guarded], yesNo[g.DisruptionAllowed()]})
	}
	c.table("CONTROL PLANE\tSTATE\tHEALTHY\tBUDGET\tGUARDED\tDISRUPTION ALLOWED", rows)
}

func (c Console) members(cluster *maintenance.Cluster, shown func(*quorum.Group) bool) {
	var rows [][]string
	for _, g := range cluster.Groups {
		for _, m := range g.Members {
			var age string
			if !m.Since.IsZero() {
				age = duration.HumanDuration(c.Now().Sub(m.Since))
			}
			if shown(g) {
				rows = append(rows, []string{g.String(), m.Name, m.Host, string(m.Phase), age, m.Problem})
			}
		}
	}
	c.table("CONTROL PLANE\tMEMBER\tHOST\tPHASE\tFOR\tPROBLEM", rows)
}

func (c Console) hosts(cluster *maintenance.Cluster, names []string) {
	var rows [][]string
	for _, name := range names {
		var members int
		for _, g := range cluster.Groups {
			members += len(g.On(name))
		}
		var by string
		if cluster.Hosts.Cordoned(name) {
			by = cmp.Or(cluster.Hosts[name].Annotations[markers.CordonedBy], "somebody else")
		}
		safe := "yes"
		if reasons := cluster.Check([]string{name}, false); len(reasons) > 0 {
			safe = "no: " + reasons[0]
		}
		rows = append(rows, []string{name, yesNo[cluster.Hosts.Ready(name)], by, fmt.Sprint(members), safe})
	}
	c.table("HOST\tREADY\tCORDONED BY\tMEMBERS\tSAFE TO DRAIN", rows)
}

// table writes nothing without rows.
func (c Console) table(header string, rows [][]string) {
	if len(rows) == 0 {
		return
	}
	w := tabwriter.NewWriter(c.Out, 0, 0, 3, ' ', 0)
	_, _ = fmt.Fprintln(w, header)
	for _, row := range rows {
		for i := range row {
			row[i] = cmp.Or(row[i], "-")
		}
		_, _ = fmt.Fprintln(w, strings.Join(row, "\t"))
	}
	_ = w.Flush()
	c.say("")
}

func (c Console) lines(prefix string, texts []string) {
	for _, text := range texts {
		c.say("%s%s", prefix, text)
	}
}

func (c Console) say(format string, args ...any) { _, _ = fmt.Fprintf(c.Out, format+"\n", args...) }
