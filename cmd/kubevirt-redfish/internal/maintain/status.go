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

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/guard"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Console runs the commands. Client needs the RBAC permissions in manifests/rbac/maintainer.yaml.
type Console struct {
	Client client.WithWatch
	Out    io.Writer
	Now    func() time.Time
}

// ErrUnsafe is returned by [Console.Check] if the nodes cannot be drained now.
var ErrUnsafe = errors.New("not safe to drain now")

// Check prints the members on the nodes and anything that blocks draining them together.
func (c Console) Check(ctx context.Context, nodes []string) error {
	cluster, err := c.readCluster(ctx, nodes)
	if err != nil {
		return err
	}
	c.printMembers(cluster, func(g *quorum.Group) bool {
		return g.First(func(m *quorum.Member) bool { return slices.Contains(nodes, m.Host) }) != nil
	})
	c.probeGuard(ctx, cluster)
	c.printLines("warning: ", cluster.Warnings(nodes))
	if reasons := cluster.Check(nodes, false); len(reasons) > 0 {
		c.printLines("blocked: ", reasons)
		return ErrUnsafe
	}
	c.printf("%s can be drained now", strings.Join(nodes, ", "))
	return nil
}

// Status prints control planes, members, nodes, active maintenance and warnings.
func (c Console) Status(ctx context.Context) error {
	cluster, err := c.readCluster(ctx, nil)
	if err != nil {
		return err
	}
	active, err := c.listActive(ctx, cluster.Hosts)
	if err != nil && !meta.IsNoMatchError(err) {
		return err
	}
	nodes := slices.Sorted(maps.Keys(cluster.Hosts))
	c.printPlanes(cluster, c.probeGuard(ctx, cluster))
	c.printMembers(cluster, func(*quorum.Group) bool { return true })
	c.printNodes(cluster, nodes)
	var rows [][]string
	for _, m := range active {
		rows = append(rows, []string{m.Name, string(m.Status.Phase), m.Status.Progress, cmp.Or(m.Status.Message, noStatusMessage)})
	}
	c.printTable("MAINTENANCE\tPHASE\tDONE\tMESSAGE", rows)
	c.printLines("warning: ", cluster.Warnings(nodes))
	return c.printHeldChanges(ctx)
}

// printHeldChanges names the control planes whose rollout waits for their owner.
func (c Console) printHeldChanges(ctx context.Context) error {
	var planes v1alpha1.VirtualizedControlPlaneList
	if err := c.Client.List(ctx, &planes); err != nil && !meta.IsNoMatchError(err) {
		return err
	}
	held := []string{v1alpha1.ReasonConfirmationRequired, v1alpha1.ReasonAddressesLost, "Paused", "RestartRequired", "AwaitingEtcdRemoval", "InvalidSpec"}
	for _, p := range planes.Items {
		if progressing := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.Progressing); progressing != nil && slices.Contains(held, progressing.Reason) {
			c.printf("warning: %[1]s/%[2]s: changes are on hold (%[3]s); see `kubectl describe vcp -n %[1]s %[2]s`", p.Namespace, p.Name, progressing.Reason)
		}
	}
	return nil
}

// readCluster fails if one of nodes does not exist.
func (c Console) readCluster(ctx context.Context, nodes []string) (cluster *maintenance.Cluster, err error) {
	cluster = &maintenance.Cluster{}
	if cluster.Groups, cluster.Hosts, err = hosting.Groups(ctx, c.Client, c.Now()); err != nil {
		return nil, err
	}
	for _, name := range nodes {
		if cluster.Hosts[name] == nil {
			return nil, fmt.Errorf("node %q not found", name)
		}
	}
	cluster.Others, err = maintenance.ReadOthers(ctx, c.Client, c.Now())
	cluster.Others.Warnings = append(cluster.Others.Warnings, c.describeOverrides(cluster.Hosts)...)
	if maintenance.Leaderless(ctx, c.Client, c.Now()) {
		cluster.Others.Warnings = append(cluster.Others.Warnings, "no controller holds the leader Lease; maintenance is stalled and only PDBs protect control planes")
	}
	return cluster, err
}

var yesNo = map[bool]string{true: "yes", false: "no"}

// probeGuard returns whether evictions reach the guard: yes, no or unknown. It adds a warning unless they do.
func (c Console) probeGuard(ctx context.Context, cluster *maintenance.Cluster) string {
	if !slices.ContainsFunc(cluster.Groups, func(g *quorum.Group) bool { return g.Guarded }) {
		return yesNo[false]
	}
	err := guard.Probe(ctx, c.Client)
	if err != nil {
		cluster.Others.Warnings = append(cluster.Others.Warnings, err.Error())
	}
	if err != nil && !errors.Is(err, guard.ErrUnreachable) {
		return "unknown"
	}
	return yesNo[err == nil]
}

func (c Console) printPlanes(cluster *maintenance.Cluster, guardReachable string) {
	if len(cluster.Groups) == 0 {
		c.printf("There is no VirtualizedControlPlane, and no VM with the label %s.\n", markers.Cluster)
	}
	var rows [][]string
	for _, g := range cluster.Groups {
		healthy := fmt.Sprintf("%d/%d", g.Count((*quorum.Member).Healthy), g.Size())
		guarded := yesNo[false]
		if g.Guarded {
			guarded = guardReachable
		}
		rows = append(rows, []string{g.String(), string(g.State()), healthy, strings.Join(g.Budgets, ","), guarded, yesNo[g.DisruptionAllowed()]})
	}
	c.printTable("CONTROL PLANE\tSTATE\tHEALTHY\tBUDGET\tGUARDED\tDISRUPTION ALLOWED", rows)
}

func (c Console) printMembers(cluster *maintenance.Cluster, include func(*quorum.Group) bool) {
	var rows [][]string
	for _, g := range cluster.Groups {
		for _, m := range g.Members {
			var age string
			if !m.Since.IsZero() {
				age = duration.HumanDuration(c.Now().Sub(m.Since))
			}
			if include(g) {
				rows = append(rows, []string{g.String(), m.Name, m.Host, string(m.Phase), age, m.Problem})
			}
		}
	}
	c.printTable("CONTROL PLANE\tMEMBER\tHOST\tPHASE\tFOR\tPROBLEM", rows)
}

func (c Console) printNodes(cluster *maintenance.Cluster, names []string) {
	var rows [][]string
	for _, name := range names {
		var members int
		for _, g := range cluster.Groups {
			members += len(g.On(name))
		}
		var cordonedBy string
		if cluster.Hosts.Cordoned(name) {
			cordonedBy = cmp.Or(cluster.Hosts[name].Annotations[markers.CordonedBy], "another client")
		}
		safe := "yes"
		if reasons := cluster.Check([]string{name}, false); len(reasons) > 0 {
			safe = "no: " + reasons[0]
		}
		rows = append(rows, []string{name, yesNo[cluster.Hosts.Ready(name)], cordonedBy, fmt.Sprint(members), safe})
	}
	c.printTable("HOST\tREADY\tCORDONED BY\tMEMBERS\tSAFE TO DRAIN", rows)
}

func (c Console) printTable(header string, rows [][]string) {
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
	c.printf("")
}

func (c Console) printLines(prefix string, texts []string) {
	for _, text := range texts {
		c.printf("%s%s", prefix, text)
	}
}

func (c Console) printf(format string, args ...any) { _, _ = fmt.Fprintf(c.Out, format+"\n", args...) }
