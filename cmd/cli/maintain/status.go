package maintain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/guard"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Scope selects control planes. An empty field matches all.
type Scope struct{ Namespace, Name string }

func (s Scope) matches(namespace, name string) bool {
	return cmp.Or(s.Namespace, namespace) == namespace && cmp.Or(s.Name, name) == name
}

func (s Scope) filter(groups []*quorum.Group) []*quorum.Group {
	return slices.DeleteFunc(known(groups), func(g *quorum.Group) bool { return !s.matches(g.Namespace, g.Name) })
}

var errNotFound = errors.New("not found")

// Status reports on the control planes in scope, their nodes and active maintenance. Without permission to read the
// whole cluster it reports what the namespace shows.
func (c runner) Status(ctx context.Context, scope Scope) (*Report, error) {
	var r *Report
	var unfinished []string
	err := parallel.Do(
		func() (err error) {
			if r, err = c.clusterStatus(ctx, scope); apierrors.IsForbidden(err) {
				r, err = c.namespaceStatus(ctx, scope)
			}
			return err
		},
		func() (err error) { unfinished, err = c.describeUnfinishedChanges(ctx, scope); return err },
	)
	switch {
	case apierrors.IsForbidden(err) && scope.Namespace == "":
		return nil, fmt.Errorf("permission denied for all namespaces; name yours with --namespace: %w", firstStatusError(err))
	case err != nil:
		return nil, firstStatusError(err)
	case scope.Name != "" && len(r.ControlPlanes) == 0:
		return nil, fmt.Errorf("control plane %q %w in %s", scope.Name, errNotFound, cmp.Or(scope.Namespace, "any namespace"))
	}
	r.Warnings = append(known(r.Warnings), unfinished...)
	return r, nil
}

// firstStatusError leaves only the API server's message, which names the resource.
func firstStatusError(err error) error {
	if status, ok := errors.AsType[*apierrors.StatusError](err); ok {
		return status
	}
	return err
}

func (c runner) clusterStatus(ctx context.Context, scope Scope) (*Report, error) {
	cluster, err := c.readCluster(ctx, nil)
	if err != nil {
		return nil, err
	}
	selected := *cluster
	selected.Groups = scope.filter(cluster.Groups)
	var active []v1alpha1.HostMaintenance
	var guardReachable *bool
	err = parallel.Do(
		func() (err error) { active, err = c.listActive(ctx, cluster.Nodes); return err },
		func() error { guardReachable = c.probeGuard(ctx, &selected); return nil },
	)
	if err != nil && !meta.IsNoMatchError(err) {
		return nil, err
	}
	r := &Report{ControlPlanes: c.describePlanes(selected.Groups, guardReachable), Nodes: []Node{}, Maintenances: []Maintenance{}}
	nodes := slices.Sorted(maps.Keys(cluster.Nodes))
	for _, name := range nodes {
		if scope == (Scope{}) || slices.ContainsFunc(selected.Groups, func(g *quorum.Group) bool { return len(g.On(name)) > 0 }) {
			r.Nodes = append(r.Nodes, describeNode(cluster, name, drainBlockers(cluster, []string{name}, guardReachable)))
		}
	}
	for _, m := range active {
		message := cmp.Or(m.Status.Message, noStatusMessage)
		if m.Spec.Abort {
			message = "abort requested; " + message
		}
		r.Maintenances = append(r.Maintenances, Maintenance{m.Name, m.Status.Phase, m.Status.Progress, message})
	}
	r.Warnings = slices.Concat(c.describeMissingInstallation(ctx, cluster.Groups), selected.Warnings(nodes),
		describeLimitedConnections(selected.Groups), describeOutdated(selected.Groups))
	return r, nil
}

// describeMissingInstallation keeps the empty report on a wrong cluster from looking like good news. A report on control
// planes warns of the unreachable guard instead, which needs no permission beyond a maintainer's.
func (c runner) describeMissingInstallation(ctx context.Context, groups []*quorum.Group) (warnings []string) {
	if len(groups) > 0 {
		return nil
	}
	if !maintenance.Leaderless(ctx, c.Client, c.Now()) { // a controller can also run outside the cluster
		return nil
	}
	if location, err := install.Locate(ctx, c.Client); err == nil && location.IsAbsent {
		return []string{install.ErrNotInstalled.Error()}
	}
	return nil
}

const namespaceOnlyWarning = "without cluster-wide permissions, nodes, maintenance, the eviction guard and whether the controller runs are unknown; " +
	"node failures and target cluster health are as the controller last recorded them"

func (c runner) namespaceStatus(ctx context.Context, scope Scope) (*Report, error) {
	groups, err := hosting.GroupsIn(ctx, c.Client, scope.Namespace, c.Now())
	if err != nil {
		return nil, err
	}
	groups = scope.filter(groups)
	r := &Report{ControlPlanes: c.describePlanes(groups, nil), Warnings: []string{namespaceOnlyWarning}}
	r.Warnings = slices.Concat(r.Warnings, describeLimitedConnections(groups), describeOutdated(groups))
	for i := range r.ControlPlanes {
		if p := &r.ControlPlanes[i]; *p.DisruptionAllowed {
			p.DisruptionAllowed = nil // what is unknown may forbid it
		}
	}
	return r, nil
}

// describeLimitedConnections names the control planes that need `connect` again.
func describeLimitedConnections(groups []*quorum.Group) (warnings []string) {
	isLimited := func(m *quorum.Member) bool { return quorum.VerdictOf(m.VM).Limited }
	for _, g := range groups {
		if g.First(isLimited) != nil {
			warnings = append(warnings, g.String()+": "+g.Unverified)
		}
	}
	return warnings
}

// noLeader begins a warning. Its consequence completes the sentence.
const noLeader = "no controller holds the leader Lease; unless one runs with --leader-elect=false, "

// readCluster fails if one of nodes does not exist.
func (c runner) readCluster(ctx context.Context, nodes []string) (cluster *maintenance.Cluster, err error) {
	cluster = &maintenance.Cluster{}
	now := c.Now()
	var isLeaderless bool
	err = parallel.Do(
		func() (err error) {
			cluster.Groups, cluster.Nodes, err = hosting.Groups(ctx, c.Client, now)
			return err
		},
		func() (err error) { cluster.Others, err = maintenance.ReadOthers(ctx, c.Client, now); return err },
		func() error { isLeaderless = maintenance.Leaderless(ctx, c.Client, now); return nil },
	)
	if err != nil {
		return nil, err
	}
	for _, name := range nodes {
		if cluster.Nodes[name] == nil {
			return nil, fmt.Errorf("node %q not found", name)
		}
	}
	cluster.Others.Warnings = append(cluster.Others.Warnings, c.describeOverrides(cluster.Nodes)...)
	if isLeaderless {
		cluster.Others.Warnings = append(cluster.Others.Warnings, noLeader+"maintenance is stalled and only PDBs protect control planes")
	}
	return cluster, nil
}

// probeGuard returns whether evictions reach the guard, or nil if that is unknown. It adds a warning unless they do.
func (c runner) probeGuard(ctx context.Context, cluster *maintenance.Cluster) *bool {
	// The guard also carries out the override of a control plane that it does not protect.
	needsGuard := func(g *quorum.Group) bool {
		return g.Guarded || g.First(func(m *quorum.Member) bool { return m.Override != nil }) != nil
	}
	if !slices.ContainsFunc(cluster.Groups, needsGuard) {
		return new(false)
	}
	err := guard.Probe(ctx, c.Client)
	if err != nil {
		cluster.Others.Warnings = append(cluster.Others.Warnings, err.Error())
	}
	if err != nil && !errors.Is(err, guard.ErrUnreachable) {
		return nil
	}
	return new(err == nil)
}

func (c runner) describePlanes(groups []*quorum.Group, guardReachable *bool) []ControlPlane {
	planes := []ControlPlane{}
	for _, g := range groups {
		_, blocker := g.CheckNodes()
		p := ControlPlane{
			Namespace: g.Namespace, Name: g.Name, State: g.State(), HealthyMembers: g.Count((*quorum.Member).Healthy), Size: g.Size(),
			PodDisruptionBudgets: known(g.PDBs), Guarded: new(false), DisruptionAllowed: new(!blocker.Exists()),
			DrainBlocker: blocker.String(), DrainCause: blocker.Cause, blocker: blocker, EtcdVerified: g.Unverified == "",
		}
		if g.IsProtectedByGuard() {
			p.Guarded = guardReachable
		}
		for _, m := range g.Members {
			p.Members = append(p.Members, c.describeMember(m))
		}
		planes = append(planes, p)
	}
	return planes
}

func (c runner) describeMember(m *quorum.Member) Member {
	described := Member{Name: m.Name, Node: m.Node, Phase: m.Phase, Since: m.Since.UTC(), Problem: m.HealthProblem.String(), Cause: m.Cause(), problem: m.HealthProblem}
	described.OutdatedKubeVirt = runsOutdatedKubeVirt(m)
	if c.wide {
		described.details = []string{string(m.Evidence.Data), yesNo(&m.Agent), strings.Join(addressesOf(m), ",")}
	}
	return described
}

// addressesOf returns the first address of each of the VM's interfaces. Those without a name are internal to the guest.
func addressesOf(m *quorum.Member) (addresses []string) {
	if m.VMIUID == "" {
		return nil
	}
	for _, nic := range m.VMI.Status.Interfaces {
		if nic.Name != "" && nic.IP != "" {
			addresses = append(addresses, text.Excerpt(nic.IP))
		}
	}
	return addresses
}

func describeNode(cluster *maintenance.Cluster, name string, blockers []problem.Problem) Node {
	n := Node{Name: name, Ready: cluster.Nodes.Ready(name), Members: []string{}, Blockers: known(problem.Messages(blockers)), blockers: blockers}
	n.SafeToDrain = len(n.Blockers) == 0
	n.DrainTaint = hostnode.DrainTaint(cluster.Nodes[name])
	n.Cordoned = n.DrainTaint != "" || hostnode.IsUnschedulable(cluster.Nodes[name])
	if n.Cordoned {
		n.CordonedBy = cluster.Nodes[name].Annotations[markers.CordonedBy]
	}
	for _, g := range cluster.Groups {
		for _, m := range g.On(name) {
			n.Members = append(n.Members, g.Namespace+"/"+m.Name)
		}
	}
	return n
}
